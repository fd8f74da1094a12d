package dev.hedgerow.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.DiskBudget;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.Notes.Note;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Segments that versions share: their files, their memory and their end. */
final class SharedSegmentsTest {
    private static final int COUNT = 600;
    private static final Notes KITES = Notes.of(COUNT, i -> Note.of("kite " + i));

    @TempDir Path folder;

    private SearchIndexes open(long bytes) {
        return new SearchIndexes(
                new SearchIndexes.Settings(bytes, Optional.of(folder), 16 << 10),
                Environment.system().clock(),
                SearchIndexes.Workers.CALLER);
    }

    private SearchIndexes open() {
        return open(32 << 20);
    }

    private static List<Hit> search(SearchIndexes.OfGraph graph, Notes notes, String query) {
        return graph.searcher(Notes.TEXTS, notes, ResourceAccount.UNLIMITED)
                .text(Notes.lucene(query), COUNT, null);
    }

    private List<Path> segments() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".cfs")).sorted().toList();
        }
    }

    @Test
    void everyVersionHasTheHitsAndScoresOfAFreshIndex() {
        var random = new SplittableRandom(Seeds.next());
        var versions = new ArrayList<>(List.of(Notes.of(200, _ -> randomNote(random))));
        try (SearchIndexes shared = open()) {
            for (int round = 0; round < Scale.of(300); round++) {
                Notes next = versions.get(random.nextInt(versions.size()));
                for (int changes = 1 << random.nextInt(8); changes > 0; changes--) {
                    next =
                            next.with(
                                    random.nextInt(300),
                                    random.nextInt(4) == 0 ? null : randomNote(random));
                }
                versions.add(next);
                String query = "w%d w%d".formatted(random.nextInt(20), random.nextInt(20));
                for (Notes notes : List.of(next, versions.get(random.nextInt(versions.size())))) {
                    try (var fresh =
                            SearchIndexes.inMemory(32 << 20, Environment.system().clock())) {
                        assertThat(search(shared.of("a", 0), notes, query))
                                .isNotEmpty()
                                .isEqualTo(search(fresh.of("a", 0), notes, query));
                    }
                }
            }
        }
    }

    private static Note randomNote(SplittableRandom random) {
        return Note.of(
                random.ints(random.nextInt(1, 8), 0, 20)
                        .mapToObj(word -> "w" + word)
                        .collect(Collectors.joining(" ")));
    }

    @Test
    void versionsAndRestartsIndexOnlyWhatHasChanged() {
        try (SearchIndexes indexes = open()) {
            assertThat(search(indexes.of("a", 0), KITES, "kite")).hasSize(COUNT);
            assertThat(search(indexes.of("a", 0), KITES.with(7, Note.of("wren")), "kite"))
                    .hasSize(COUNT - 1);
            assertThat(search(indexes.of("a", 0), KITES, "wren")).isEmpty();
            assertThat(indexes.statistics().indexed()).isEqualTo(COUNT + 1);
        }
        try (SearchIndexes indexes = open()) {
            assertThat(search(indexes.of("a", 0), KITES, "kite")).hasSize(COUNT);
            assertThat(indexes.statistics().indexed()).isZero();
        }
    }

    @Test
    void damagedSegmentIsBuiltAgain() throws IOException {
        List<Hit> before;
        try (SearchIndexes indexes = open()) {
            before = search(indexes.of("a", 0), KITES, "kite");
        }
        Path segment = segments().getFirst();
        byte[] bytes = Files.readAllBytes(segment);
        bytes[bytes.length / 2] ^= 1;
        Files.write(segment, bytes);

        try (SearchIndexes indexes = open()) {
            assertThat(search(indexes.of("a", 0), KITES, "kite")).isEqualTo(before);
            assertThat(indexes.statistics().indexed()).isBetween(1L, COUNT - 1L);
            assertThat(segment).doesNotExist();
        }
    }

    @Test
    void replacedSegmentsAreMergedAndDeleted() throws IOException {
        Notes notes = Notes.of(375, _ -> Note.of("kite"));
        try (SearchIndexes indexes = open()) {
            for (int round = 0; round < 60; round++) {
                for (int i = round % 5; i < 375; i += 5) {
                    notes = notes.with(i, Note.of("kite " + round));
                }
                assertThat(search(indexes.of("a", 0), notes, "kite")).hasSize(375);
            }
            assertThat(segments()).as("of more than 60").hasSizeBetween(1, 40);
        }
    }

    @Test
    void purgedEpochCanBeSearchedButGetsNoFiles() throws IOException {
        try (SearchIndexes indexes = open()) {
            var _ = search(indexes.of("a", 0), KITES, "kite");

            assertThat(indexes.purge("a", 1)).isTrue();

            assertThat(indexes.bytes()).isZero();
            assertThat(search(indexes.of("a", 0), KITES, "kite")).hasSize(COUNT);
            assertThat(folder).isEmptyDirectory();
            var _ = search(indexes.of("a", 1), KITES, "kite");
            assertThat(segments()).isNotEmpty();
        }
    }

    @Test
    void sweepDeletesOnlyTheFilesOfMissingGraphs() {
        try (SearchIndexes indexes = open()) {
            var _ = search(indexes.of("kept", 0), KITES, "kite");
            var _ = search(indexes.of("gone", 0), KITES, "kite");
        }
        try (SearchIndexes indexes = open()) {
            indexes.sweep("kept"::equals);
        }

        assertThat(folder.resolve("kept")).isNotEmptyDirectory();
        assertThat(folder.resolve("gone")).doesNotExist();
    }

    @Test
    void indexesShareTheirMemoryAndOneThatIsTooLargeIsRejected() {
        long one;
        try (SearchIndexes indexes = open()) {
            var _ = search(indexes.of("a", 0), KITES, "kite");
            one = indexes.bytes();
        }
        try (SearchIndexes indexes = open(one * 5 / 2)) {
            for (String graph : List.of("b", "c", "d", "e", "b")) {
                assertThat(search(indexes.of(graph, 0), KITES, "kite")).hasSize(COUNT);
                assertThat(indexes.bytes()).isBetween(1L, one * 5 / 2);
            }
        }
        try (SearchIndexes indexes = open(one / 2)) {
            assertThatThrownBy(() -> search(indexes.of("a", 0), KITES, "kite"))
                    .hasMessageContaining("Note(title, body) needs more than");
            assertThat(indexes.bytes()).isZero();
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void indexWithoutFilesThatOutgrowsTheMemoryWhileItIsBuiltIsRejected() {
        long one;
        try (SearchIndexes indexes = inMemory(32 << 20)) {
            var _ = search(indexes.of("a", 0), KITES, "kite");
            one = indexes.bytes();
        }
        try (SearchIndexes indexes = inMemory(one * 3 / 4)) {
            assertThatThrownBy(() -> search(indexes.of("a", 0), KITES, "kite"))
                    .hasMessageContaining("Note(title, body) needs more than");
        }
    }

    private static SearchIndexes inMemory(long bytes) {
        return new SearchIndexes(
                new SearchIndexes.Settings(bytes, Optional.empty(), 16 << 10),
                Environment.system().clock(),
                SearchIndexes.Workers.CALLER);
    }

    @Test
    void segmentsYieldToTheStoreAndSearchesContinue() throws IOException {
        var free = new AtomicLong(1L << 30);
        try (var budget = DiskBudget.open(folder, free::get);
                SearchIndexes indexes = open()) {
            assertThat(search(indexes.of("a", 0), KITES, "kite")).hasSize(COUNT);
            assertThat(segments()).isNotEmpty();
            free.set(DiskBudget.RESERVE - 1);

            assertThat(budget.admitsStore(free::get)).isFalse();
            assertThat(search(indexes.of("a", 0), KITES, "kite")).hasSize(COUNT);
            assertThat(segments()).isEmpty();
        }
    }

    @Test
    void unfinishedSegmentIsDeletedAtTheStart() throws IOException {
        try (SearchIndexes indexes = open()) {
            assertThat(search(indexes.of("a", 0), KITES, "kite")).hasSize(COUNT);
        }
        List<Path> all = segments();
        Files.delete(all.getFirst().resolveSibling("segments_1"));

        open().close();

        assertThat(segments()).isEqualTo(all.subList(1, all.size()));
    }
}
