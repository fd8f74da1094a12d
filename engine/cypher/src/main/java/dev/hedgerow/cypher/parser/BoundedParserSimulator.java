package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.kernel.CacheBudget;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.atn.ATN;
import org.antlr.v4.runtime.atn.ATNConfig;
import org.antlr.v4.runtime.atn.ATNConfigSet;
import org.antlr.v4.runtime.atn.ParserATNSimulator;
import org.antlr.v4.runtime.atn.PredictionContext;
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
    private static final ATN GRAMMAR = Cypher25Parser._ATN;
    private static final long BYTES_MAX = CacheBudget.GRAMMAR.bytes();
    private static final int STATE_BYTES = 200;
    private static final int CONFIG_BYTES = 60;
    private static final int CONTEXT_BYTES = 100;

    /** What all parsers have learnt. It is cleared in place, so that no running parser keeps it. */
    private static final DFA[] DECISIONS =
            IntStream.range(0, GRAMMAR.getNumberOfDecisions())
                    .mapToObj(i -> new DFA(GRAMMAR.getDecisionState(i), i))
                    .toArray(DFA[]::new);

    private static final Contexts CONTEXTS = new Contexts();
    private static final AtomicLong BYTES = new AtomicLong();

    private final Budget budget;

    /** The interned call stacks of the states. ANTLR holds its monitor while it adds one. */
    private static final class Contexts extends PredictionContextCache {
        private volatile boolean isObsolete;

        @Override
        public PredictionContext add(PredictionContext context) {
            if (isObsolete) {
                isObsolete = false;
                cache.clear();
            }
            BYTES.addAndGet(CONTEXT_BYTES);
            return super.add(context);
        }
    }

    private BoundedParserSimulator(Parser parser, Budget budget) {
        super(parser, GRAMMAR, DECISIONS, CONTEXTS);
        this.budget = budget;
    }

    static BoundedParserSimulator of(Parser parser, Budget budget) {
        return new BoundedParserSimulator(parser, budget);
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
    protected DFAState addDFAEdge(DFA decision, DFAState from, int token, DFAState to) {
        if (!decision.equals(DECISIONS[decision.decision])) {
            // One prediction can read the whole text, and must not extend a table that was cleared.
            return to;
        }
        if (from.edges == null) {
            BYTES.addAndGet((long) Integer.BYTES * GRAMMAR.maxTokenType);
        }
        return super.addDFAEdge(decision, from, token, to);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // an equal state was known before
    protected DFAState addDFAState(DFA decision, DFAState state) {
        DFAState known = super.addDFAState(decision, state);
        if (known == state
                && BYTES.addAndGet(STATE_BYTES + (long) CONFIG_BYTES * state.configs.size())
                        > BYTES_MAX) {
            BYTES.set(0);
            CONTEXTS.isObsolete = true;
            clearDFA();
        }
        return known;
    }
}
