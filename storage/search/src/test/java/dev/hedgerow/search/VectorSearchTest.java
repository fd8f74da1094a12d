package dev.hedgerow.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.Notes.Note;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Exact and approximate neighbours. */
final class VectorSearchTest {
    @AutoClose
    private final SearchIndexes indexes =
            new SearchIndexes(
                    new SearchIndexes.Settings(64 << 20, Optional.empty(), 2 << 20),
                    Environment.system().clock(),
                    SearchIndexes.Workers.CALLER);

    private Searcher searcher(int dimensions, Metric metric, boolean isDeclared, Notes notes) {
        var content = new IndexDefinition.Vectors(dimensions, metric, 8, 24);
        return indexes.of("graph", 0)
                .searcher(
                        new IndexDefinition(
                                true, List.of("Note"), List.of("vector"), content, isDeclared),
                        notes,
                        ResourceAccount.UNLIMITED);
    }

    @ParameterizedTest
    @CsvSource({"COSINE, 0, 1", "L2, 1, 0.5", "DOT, 2, 2"})
    void metricDecidesWhichVectorIsNearest(Metric metric, long entity, float score) {
        Notes notes = Notes.of(Note.at(2.5f, 0), Note.at(1, 1), Note.at(3, 4));

        assertThat(searcher(2, metric, true, notes).nearest(new float[] {1, 0}, 1, null, false))
                .isEqualTo(new Searcher.Neighbours(List.of(new Hit(entity, score)), true));
    }

    @Test
    void valuesWithoutADirectionOrOfAnotherDimensionAreLeftOut() {
        Notes notes =
                Notes.of(
                        Note.at(0, 0),
                        Note.at(1, 0, 0),
                        Note.at(Float.NaN, 1),
                        Note.of("no vector"),
                        Note.at(-1, 0));

        for (boolean isDeclared : List.of(true, false)) {
            assertThat(
                            searcher(2, Metric.COSINE, isDeclared, notes)
                                    .nearest(new float[] {1, 0}, 5, null, false)
                                    .hits())
                    .containsExactly(new Hit(4, 0));
        }
    }

    @Test
    void approximateSearchKeepsItsRecallWithFiltersAndReplacedVectors() {
        var random = new SplittableRandom(Seeds.next());
        int count = Searcher.EXACT_MAX * 3 / 2;
        Notes notes = Notes.of(count, _ -> Note.at(vector(random)));
        searcher(4, Metric.L2, true, notes).await(Duration.ofMinutes(5));
        for (int i = 0; i < count; i += 7) {
            notes = notes.with(i, Note.at(vector(random)));
        }
        Searcher indexed = searcher(4, Metric.L2, true, notes);
        Searcher scanning = searcher(4, Metric.L2, false, notes);
        var most = new Population();
        LongStream.range(0, count).filter(i -> i % 10 != 0).forEach(most::add);
        var few = new Population();
        LongStream.range(0, count).filter(i -> i % 10 == 0).forEach(few::add);

        long found = 0;
        for (int i = 0; i < 20; i++) {
            float[] target = vector(random);
            Population among = i % 2 == 0 ? null : most;
            Searcher.Neighbours exact = scanning.nearest(target, 10, among, true);
            Searcher.Neighbours approximate = indexed.nearest(target, 10, among, false);

            assertThat(approximate.isExact()).isFalse();
            assertThat(indexed.nearest(target, 10, among, true)).isEqualTo(exact);
            assertThat(indexed.nearest(target, 10, few, false))
                    .isEqualTo(scanning.nearest(target, 10, few, true));
            found += approximate.hits().stream().filter(exact.hits()::contains).count();
        }
        assertThat(found).as("of 200").isGreaterThanOrEqualTo(190);
    }

    private static float[] vector(SplittableRandom random) {
        return new float[] {
            random.nextFloat(), random.nextFloat(), random.nextFloat(), random.nextFloat()
        };
    }
}
