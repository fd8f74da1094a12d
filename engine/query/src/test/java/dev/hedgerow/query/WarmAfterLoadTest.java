package dev.hedgerow.query;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.columns.VersionStatistics;
import dev.hedgerow.files.Csv;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.operations.Operations;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WarmAfterLoadTest {
    private static final int LARGE = 10_000;

    private final QueryFixture fixture = new QueryFixture();
    private long next;

    @AfterEach
    void close() {
        fixture.close();
    }

    /** Only the number of rows decides, so the graph can be small. */
    private Optional<String> loaded(Queries queries, String branch, long rows) {
        var counts = new Counts(Map.of("Mark", new Counts.OfType(rows, 0, 0)));
        return queries.warmAfterLoad(
                fixture.graph,
                branch,
                new WriteOutcome.Committed(fixture.mark("main", next++), counts, false),
                () -> {});
    }

    private long scans() {
        return fixture.queries.versionStatistics().scanned();
    }

    @Test
    void firstQueryAfterALargeLoadNeedsNoScan() {
        loaded(fixture.queries, "main", LARGE);
        assertThat(scans()).isOne();
        assertThat(fixture.seen()).isEqualTo("[[0]]");
        assertThat(scans()).isOne();
    }

    @Test
    void firstLoadOfACloneBuildsItsColumnsBeforeItIsListed(@TempDir Path folder) {
        var graphs =
                new Graphs(
                        fixture.store,
                        fixture.environment,
                        new LoadRequest.Limits(folder, -1, 1 << 20, 2));
        var queries =
                new Queries(
                        fixture.store,
                        graphs,
                        new Operations(fixture.store, fixture.environment),
                        QueryFixture.SETTINGS,
                        fixture.environment);
        Graph clone =
                graphs.createUnlisted(
                        TRUSTED,
                        "default",
                        "clone",
                        "ann",
                        fixture.graph.schema("main"),
                        Optional.empty());
        String csv =
                IntStream.range(0, LARGE)
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining("\n", "number\n", "\n"));
        RowSource rows =
                Csv.of(
                        CsvLayout.node("Mark=f.csv"),
                        new ByteArrayInputStream(csv.getBytes(UTF_8)),
                        OptionalLong.empty());

        var _ = clone.load(TRUSTED, LoadRequest.of("main", List.of(rows), "ann")).orThrow();

        assertThat(queries.versionStatistics().cached()).isOne();
    }

    @Test
    void smallLoadReadsNothing() {
        loaded(fixture.queries, "main", LARGE - 1);
        assertThat(scans()).isZero();
    }

    @Test
    void seriesOfLoadsScansFewTimesItsRows() {
        long scanned = 0;
        for (long rows = LARGE; rows <= 500L * LARGE; rows += LARGE) {
            scanned += Warm.isDue(LARGE, rows) ? rows : 0;
        }
        assertThat(scanned).isEqualTo(10L * LARGE);
    }

    @Test
    void headBehindAReleaseIsNotRead() {
        var _ = fixture.promote("main", Optional.empty());
        VersionStatistics before = fixture.queries.versionStatistics();
        loaded(fixture.queries, "main", LARGE);
        assertThat(fixture.queries.versionStatistics()).isEqualTo(before);
    }

    @Test
    void loadSucceedsWithAWarningIfItsGraphCannotBeRead() {
        var settings = new Queries.Settings(1, Optional.empty(), 1 << 20, 1, Duration.ofDays(1));
        var small =
                new Queries(
                        fixture.store,
                        fixture.graphs,
                        new Operations(fixture.store, fixture.environment),
                        settings,
                        fixture.environment);
        for (long rows : new long[] {1, LARGE}) {
            assertThat(loaded(small, "main", rows).orElseThrow())
                    .contains("too large to query", "after a restart", "lower bound")
                    .containsPattern("HEDGEROW_HEAP to [0-9]+[mg]");
        }
        assertThat(loaded(small, "deleted", LARGE)).isEmpty();
        assertThat(loaded(fixture.queries, "main", 1)).isEmpty();
        assertThat(small.versionStatistics().cached()).isZero();
    }
}
