package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.value.ValueFormat;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reciprocal rank fusion (Cormack, Clarke and Büttcher, SIGIR 2009), with weights. */
final class RankFusion {
    static final Procedure PROCEDURE =
            Procedure.reading(
                    "hedgerow.search.fuse(rankings: LIST, options?: MAP) YIELD entity: ANY, score: FLOAT, rank: INTEGER",
                    "Combines lists of entities, each best first: a score is the sum of weight / (k + rank). Options: `k` (60), `weights`, `limit`.",
                    RankFusion::fuse);

    private static final long K = 60;
    private static final int ENTRY_BYTES = 160;

    private RankFusion() {}

    private record Fused(Object entity, String id, double score) {}

    private static void fuse(Call call) {
        List<?> rankings = call.list(0);
        Call.Options options = call.options(1, "k", "weights", "limit");
        double k = nonNegative(call, "k", options.get(Number.class, "k", K));
        List<?> weights =
                options.get(List.class, "weights", rankings.stream().map(_ -> 1L).toList());
        if (weights.size() != rankings.size()) {
            throw call.failure(
                    "Expected one weight for each of the %d rankings, got %d."
                            .formatted(rankings.size(), weights.size()));
        }
        Map<Object, Fused> fused = new HashMap<>();
        for (int arm = 0; arm < rankings.size(); arm++) {
            double weight =
                    nonNegative(
                            call, "weights", call.typed(Number.class, "weights", weights.get(arm)));
            var seen = new HashSet<Object>();
            for (Object entity : call.typed(List.class, "rankings", rankings.get(arm))) {
                if (seen.add(entity)) {
                    call.reserve(ENTRY_BYTES);
                    fused.merge(
                            entity,
                            new Fused(entity, id(call, entity), weight / (k + seen.size())),
                            (old, more) -> new Fused(entity, old.id(), old.score() + more.score()));
                }
            }
        }
        List<Fused> best =
                fused.values().stream()
                        .sorted(
                                Comparator.comparingDouble(Fused::score)
                                        .reversed()
                                        .thenComparing(Fused::id))
                        .limit(
                                SearchProcedures.count(
                                        call,
                                        "limit",
                                        options.get(
                                                Object.class, "limit", (long) Integer.MAX_VALUE)))
                        .toList();
        for (int rank = 0; rank < best.size(); rank++) {
            call.emit(best.get(rank).entity(), best.get(rank).score(), rank + 1L);
        }
    }

    private static String id(Call call, @Nullable Object entity) {
        return switch (entity) {
            case NodeValue node -> node.id();
            case RelationshipValue relationship -> relationship.id();
            case null, default ->
                    throw call.failure(
                            "A ranking must contain only nodes or relationships, got %s."
                                    .formatted(ValueFormat.described(entity)));
        };
    }

    private static double nonNegative(Call call, String name, Number number) {
        if (!Double.isFinite(number.doubleValue()) || number.doubleValue() < 0) {
            throw call.failure(
                    "'%s' must be finite and non-negative, got %s.".formatted(name, number));
        }
        return number.doubleValue();
    }
}
