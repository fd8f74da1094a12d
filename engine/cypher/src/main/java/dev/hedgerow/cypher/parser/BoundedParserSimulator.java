package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.value.Budget;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.atn.ATN;
import org.antlr.v4.runtime.atn.ATNConfig;
import org.antlr.v4.runtime.atn.ATNConfigSet;
import org.antlr.v4.runtime.atn.ParserATNSimulator;
import org.antlr.v4.runtime.atn.PredictionContextCache;
import org.antlr.v4.runtime.dfa.DFA;
import org.antlr.v4.runtime.dfa.DFAState;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser;

/**
 * ANTLR's prediction of grammar alternatives, with limits for time and memory. In contrast to its
 * base class, it checks the deadline, because a text can need very many steps, and it forgets what
 * it has learnt before that fills the memory.
 */
final class BoundedParserSimulator extends ParserATNSimulator {
    private static final int STATES_MAX = 200_000;
    private static final AtomicReference<Tables> TABLES = new AtomicReference<>(Tables.empty());

    private final Tables tables;
    private final Budget budget;

    /** What all parsers have learnt about the grammar. */
    private record Tables(DFA[] decisions, PredictionContextCache contexts, AtomicInteger states) {
        static Tables empty() {
            ATN grammar = Cypher25Parser._ATN;
            var decisions = new DFA[grammar.getNumberOfDecisions()];
            for (int i = 0; i < decisions.length; i++) {
                decisions[i] = new DFA(grammar.getDecisionState(i), i);
            }
            return new Tables(decisions, new PredictionContextCache(), new AtomicInteger());
        }
    }

    private BoundedParserSimulator(Parser parser, Tables tables, Budget budget) {
        super(parser, Cypher25Parser._ATN, tables.decisions(), tables.contexts());
        this.tables = tables;
        this.budget = budget;
    }

    static BoundedParserSimulator of(Parser parser, Budget budget) {
        Tables tables = TABLES.get();
        if (tables.states().get() > STATES_MAX) {
            TABLES.compareAndSet(tables, Tables.empty());
        }
        return new BoundedParserSimulator(parser, TABLES.get(), budget);
    }

    @Override
    protected void closure_(
            ATNConfig config,
            ATNConfigSet configs,
            Set<ATNConfig> busy,
            boolean collectPredicates,
            boolean fullContext,
            int depth,
            boolean treatEofAsEpsilon) {
        budget.step();
        super.closure_(
                config, configs, busy, collectPredicates, fullContext, depth, treatEofAsEpsilon);
    }

    @Override
    protected DFAState addDFAState(DFA decision, DFAState state) {
        tables.states().incrementAndGet();
        return super.addDFAState(decision, state);
    }
}
