package dev.hedgerow.columns.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.store.Store;
import dev.hedgerow.testsupport.Mutant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Mutation tests: each breaks a condition of a rewrite, and {@link RewritesTest} must notice. */
class RewriteMutantsTest {
    static final List<Mutant> MUTANTS =
            List.of(
                    new Mutant(
                            "cypher.optimizer.PredicatePushdown",
                            "projection.skip() != null || projection.limit() != null",
                            "false"),
                    new Mutant(
                            "cypher.optimizer.PredicatePushdown",
                            "operator == UnaryOperator.IS_NOT_NULL &&",
                            ""),
                    new Mutant("cypher.optimizer.PredicatePushdown", "&& before.lacks(name)", ""),
                    new Mutant(
                            "cypher.optimizer.MatchGroup", "usesDropped || usesPath", "usesPath"),
                    new Mutant("cypher.optimizer.MatchGroup", "!projection.distinct() &&", ""),
                    new Mutant("cypher.optimizer.QueryGraph", "clause == other.clause &&", ""),
                    new Mutant(
                            "cypher.optimizer.Bound",
                            "kind(operators.get(i).swapped())",
                            "kind(operators.get(i))"),
                    new Mutant(
                            "cypher.operator.EntityScan",
                            "ranges.isSingle() ? null : new ValueIds(memory)",
                            "null"),
                    new Mutant(
                            "cypher.optimizer.Bound", "either(each.unless, unless)", "each.unless"),
                    new Mutant("cypher.optimizer.Bound", "&& isNeverTrue(arguments.getLast())", ""),
                    new Mutant(
                            "cypher.optimizer.AccessPaths",
                            "earlier = Bound.either(earlier, part);",
                            ""),
                    new Mutant("cypher.operator.Sort", "&& isBeyond(batch, (int) most)", ""),
                    new Mutant(
                            "cypher.operator.CountNeighbours",
                            "Math.multiplyExact(number, weights[row])",
                            "number"),
                    new Mutant(
                            "cypher.operator.CountNeighbours",
                            "degree * others - same",
                            "degree * others"),
                    new Mutant(
                            "cypher.operator.CountNeighbours",
                            "(others == null || others.contains(end(relationship, !outgoing)))",
                            "true"),
                    new Mutant("cypher.plan.EagerAggregation", "&& !counts &&", "&&"),
                    new Mutant(
                            "cypher.plan.EagerAggregation",
                            "countRows(after)), weight, true",
                            "countRows(after)), null, true"),
                    new Mutant("cypher.plan.AggregationPlanner", "nodes.isKey(names)", "true"),
                    new Mutant(
                            "cypher.plan.AggregationPlanner", "&& isMatched(counted, steps)", ""),
                    new Mutant(
                            "cypher.plan.MatchPlanner",
                            "new QueryPlan(parts, distinct,",
                            "new QueryPlan(parts, false,"),
                    new Mutant("cypher.plan.MatchPlanner", "if (!used.isEmpty())", "if (false)"),
                    new Mutant(
                            "cypher.plan.ParallelPlanner",
                            "counts ? \"sum\" : call.name()",
                            "call.name()"),
                    new Mutant(
                            "cypher.join.Intersect", "!(areDifferent && listed == found) &&", ""),
                    new Mutant(
                            "cypher.join.Connections",
                            "wanted = searched == source ? to : from",
                            "wanted = to"),
                    new Mutant("cypher.path.ReachableNodes", "if (!needsCycle)", "if (true)"),
                    new Mutant("cypher.path.ReachableNodes", "min() <= 1", "min() <= 2"),
                    new Mutant(
                            "cypher.predicate.ListMembership",
                            "members.find(wanted) >= 0",
                            "members.find(wanted) > 0"));

    /** Always the same seed: a new one could miss the query that exposes a mutant. */
    void searchForAWrongAnswer() {
        try (Store store = RewritesTest.store()) {
            RewritesTest.compare(store, 0, 30, 150, 6);
            RewritesTest.compare(store, 0, 3, 150, 200);
            RewritesTest.compare(store, 30, 300, 150, 5);
        }
    }

    @ParameterizedTest
    @FieldSource("MUTANTS")
    void mutantFitsTheSource(Mutant mutant) throws IOException {
        assertThat(mutant.source()).contains(mutant.after());
    }

    @LongTier
    @ParameterizedTest
    @FieldSource("MUTANTS")
    void mutantIsKilled(Mutant mutant, @TempDir Path folder) throws Exception {
        assertThat(
                        mutant.run(RewriteMutantsTest.class, "searchForAWrongAnswer", folder)
                                .map(Throwable::toString)
                                .orElse("the test passes"))
                .contains("rows of");
    }
}
