package dev.hedgerow.cypher.parser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cypher.MemoryGraph;
import dev.hedgerow.cypher.TestEngine;
import dev.hedgerow.cypher.neo4j.RecordedAnswers;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.atn.ATNState;
import org.antlr.v4.runtime.atn.RuleTransition;
import org.antlr.v4.runtime.atn.Transition;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.junit.jupiter.api.Test;
import org.neo4j.cypher.internal.parser.v25.Cypher25Lexer;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser;

/**
 * No part of the grammar is parsed and ignored. Each token and subrule of each rule for queries
 * occurs in a query whose answer is compared with Neo4j's, or the rule is rejected as a whole. A
 * new version of the grammar fails here until its new parts have such a query.
 */
final class GrammarCoverageTest {
    /** Rules whose content does not matter, each with a query that shows its rejection. */
    private static final Map<String, String> REJECTED =
            Map.ofEntries(
                    Map.entry("localDefinition", "DEFINE FUNCTION f() = 1 RETURN 1"),
                    Map.entry("terminateCommand", "TERMINATE TRANSACTION 'a'"),
                    Map.entry("showCurrentUser", "SHOW CURRENT USER"),
                    Map.entry("showTransactions", "SHOW TRANSACTIONS"),
                    Map.entry("showDatabase", "SHOW DATABASES"),
                    Map.entry("useClause", "USE graph.byName('a') RETURN 1"),
                    Map.entry(
                            "subqueryInTransactionsDisjointByParameters",
                            "CALL () { CREATE () } IN CONCURRENT TRANSACTIONS DISJOINT BY AUTO"),
                    Map.entry("showCurrentGraphTypeCommand", "SHOW CURRENT GRAPH TYPE"),
                    Map.entry("showSettings", "SHOW SETTINGS"),
                    Map.entry("mapComprehension", "RETURN {k: v IN {a: 1} | k: v}"),
                    Map.entry("chronologicalOperator", "RETURN date() IS BEFORE date()"),
                    Map.entry(
                            "combinedSpecificationClause",
                            "MATCH (n) SEARCH n IN (COMBINE (VECTOR INDEX v FOR [1] LIMIT 1, FULLTEXT INDEX t FOR 'a' LIMIT 1) USING WRRF LIMIT 1) RETURN n"),
                    Map.entry("obfuscatedLiteral", "RETURN ******"),
                    Map.entry("allReduceExpressionInvalidArguments", "RETURN allReduce(1, 2)"));

    /** Its content does not matter either: every hint is answered with a warning. */
    private static final String HINT = "hint";

    /** A list of keywords that are also names. */
    private static final String NAMES = "unescapedSymbolicNameString";

    @Test
    void rejectedRulesAreRejected() {
        REJECTED.forEach((rule, query) -> {
            assertThat(parts(query)).as(query).anyMatch(each -> each.endsWith(": " + rule));
            assertThatThrownBy(() -> TestEngine.rows(new MemoryGraph(), query))
                    .as(query)
                    .hasMessageMatching("(?s).*not (supported|allowed here).*");
        });
    }

    @Test
    void everyOtherPartOccursInAComparedQuery() {
        var missing = new TreeSet<String>();
        addParts(Cypher25Parser.RULE_queryWithLocalDefinitions, new HashSet<>(), missing);
        assertThat(missing).hasSizeGreaterThan(400).contains("pathMode: ACYCLIC");
        Stream.of(
                        RecordedAnswers.ofNeo4j().keySet(),
                        RecordedAnswers.ofSearches().keySet(),
                        REJECTED.values())
                .flatMap(Collection::stream)
                .forEach(query -> missing.removeAll(parts(query)));
        assertThat(missing).isEmpty();
    }

    /** Adds what a rule and its subrules can contain, from the grammar's transition network. */
    private static void addParts(int rule, Set<Integer> visited, Set<String> parts) {
        String name = Cypher25Parser.ruleNames[rule];
        if (!visited.add(rule)
                || REJECTED.containsKey(name)
                || name.startsWith(NAMES)
                || name.equals(HINT)) {
            return;
        }
        for (ATNState state : Cypher25Parser._ATN.states) {
            if (state == null || state.ruleIndex != rule) {
                continue;
            }
            for (Transition transition : state.getTransitions()) {
                if (transition instanceof RuleTransition call) {
                    parts.add(name + ": " + Cypher25Parser.ruleNames[call.ruleIndex]);
                    addParts(call.ruleIndex, visited, parts);
                } else if (transition.label() != null) {
                    transition
                            .label()
                            .toList()
                            .forEach(token ->
                                    parts.add(
                                            name
                                                    + ": "
                                                    + Cypher25Parser.VOCABULARY.getSymbolicName(
                                                            token)));
                }
            }
        }
    }

    /** What a query contains; nothing if it has a syntax error. */
    private static Set<String> parts(String query) {
        var parser =
                new Cypher25Parser(
                        new CommonTokenStream(new Cypher25Lexer(CharStreams.fromString(query))));
        parser.removeErrorListeners();
        ParserRuleContext tree = parser.statements();
        var parts = new HashSet<String>();
        if (parser.getNumberOfSyntaxErrors() == 0) {
            addParts(tree, parts);
        }
        return parts;
    }

    private static void addParts(ParserRuleContext context, Set<String> parts) {
        String name = Cypher25Parser.ruleNames[context.getRuleIndex()];
        for (int i = 0; i < context.getChildCount(); i++) {
            if (context.getChild(i) instanceof ParserRuleContext inner) {
                parts.add(name + ": " + Cypher25Parser.ruleNames[inner.getRuleIndex()]);
                addParts(inner, parts);
            } else if (context.getChild(i) instanceof TerminalNode token) {
                parts.add(
                        name
                                + ": "
                                + Cypher25Parser.VOCABULARY.getSymbolicName(
                                        token.getSymbol().getType()));
            }
        }
    }
}
