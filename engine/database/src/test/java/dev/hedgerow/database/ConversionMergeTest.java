package dev.hedgerow.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Merges across conversions whose expressions need the query engine. */
@Timeout(120)
final class ConversionMergeTest {
    private static final String ORDER = "node Order { id: I64 @key  paid: Bool  packed: Bool %s }";

    @TempDir Path folder;

    @Test
    void correctionOfAValueComputedFromTwoMergeBasesSurvives() {
        try (var db = Database.open(folder)) {
            Session main = db.createGraph("shop", ORDER.formatted(""));
            main.run("CREATE (:Order {id: 1, paid: false, packed: false})");
            Session staging = main.createBranch("staging");
            List<String> features = List.of("paid", "packed");
            for (String each : features) {
                main.createBranch(each).run("MATCH (o:Order) SET o.%s = true".formatted(each));
            }
            for (String each : features) {
                var _ = List.of(staging.merge(each), main.merge(each));
            }
            main.applySchema(ORDER.formatted("ship: Bool? @convert(\"paid AND packed\")"));
            main.run("MATCH (o:Order) SET o.ship = false");
            staging.run("CREATE (:Order {id: 2, paid: true, packed: true})");

            assertThat(main.merge("staging")).isInstanceOf(MergeOutcome.Merged.class);

            assertThat(main.run("MATCH (o:Order) RETURN o.ship AS ship ORDER BY o.id"))
                    .map(row -> row.get("ship", Boolean.class))
                    .containsExactly(false, true);
        }
    }
}
