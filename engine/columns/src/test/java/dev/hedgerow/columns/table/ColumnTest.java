package dev.hedgerow.columns.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.ChunkCache;
import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.chunk.ChunkLedger;
import dev.hedgerow.columns.chunk.ColumnPatch;
import dev.hedgerow.columns.chunk.TextChunk;
import dev.hedgerow.harness.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class ColumnTest {
    /** One for each encoding. */
    private static final List<Function<Random, Object>> KINDS =
            List.of(
                    random -> (long) random.nextInt(),
                    Random::nextLong,
                    Random::nextDouble,
                    random -> "kind " + random.nextInt(5),
                    random -> "é".repeat(random.nextInt(20)) + random.nextInt(),
                    random -> "é".repeat(120 + random.nextInt(20)),
                    Random::nextBoolean);

    private final long seed = Seeds.next();
    private final Random random = new Random(seed);

    private record Version(Column column, TreeMap<Integer, @Nullable Object> values) {}

    @Test
    void versionsKeepTheirValuesWhileOthersGrowFromThem(@TempDir Path folder) {
        var file = ChunkFile.create(folder.resolve("graph"), new ChunkCache(1 << 20)).orElseThrow();
        for (Function<Random, Object> usual : KINDS) {
            var all = new ArrayList<>(List.of(new Version(Column.sparse(), new TreeMap<>())));
            for (int step = 0; step < 150; step++) {
                Version old = all.get(Math.max(0, all.size() - 1 - random.nextInt(3)));
                all.add(
                        random.nextInt(50) == 0
                                ? new Version(old.column().in(file), old.values())
                                : changed(old, usual));
            }
            all.forEach(this::check);
            check(new Version(all.getLast().column().in(file).inMemory(), all.getLast().values()));
        }
        file.discard();
    }

    /** Mostly appends, with gaps and nulls, and rarely a value for another encoding. */
    private Version changed(Version old, Function<Random, Object> usual) {
        var values = new TreeMap<Integer, @Nullable Object>(old.values());
        var patch = new ColumnPatch();
        boolean appends = random.nextInt(4) > 0;
        for (int left = 1 + random.nextInt(random.nextInt(20) == 0 ? 800 : 4); left > 0; left--) {
            int end = values.isEmpty() ? 0 : values.lastKey() + 1;
            int row = appends ? end + random.nextInt(5) / 4 : random.nextInt(end + 2);
            var kind = random.nextInt(1_000) == 0 ? KINDS.get(random.nextInt(KINDS.size())) : usual;
            Object value = random.nextInt(8) == 0 ? null : kind.apply(random);
            values.put(row, value);
            patch.put(row, value);
        }
        return new Version(old.column().with(patch, () -> {}), values);
    }

    private void check(Version version) {
        var found = new ArrayList<@Nullable Object>();
        var expected = new ArrayList<@Nullable Object>();
        for (int row = 0; row < version.column().rows() + Chunk.ROWS; row++) {
            found.add(version.column().stored(row));
            expected.add(version.values().get(row));
        }
        assertThat(found).as("-Dseed=%d", seed).isEqualTo(expected);
    }

    @Test
    @Timeout(60)
    void threadsThatAppendToOneVersionGetTheirOwnTexts() throws Exception {
        var start = new CyclicBarrier(2);
        try (var threads = Executors.newFixedThreadPool(2)) {
            Column newest = texts(400);
            for (int row = 400; row < Chunk.ROWS; row++) {
                Column base = newest;
                var next = new ArrayList<Future<Column>>();
                for (String text : List.of("one", "another")) {
                    next.add(
                            threads.submit(() -> {
                                start.await();
                                return appended(base, text);
                            }));
                }
                List<Column> both = List.of(next.get(0).get(), next.get(1).get());
                assertThat(both.get(0).get(row)).isEqualTo("one");
                assertThat(both.get(1).get(row)).isEqualTo("another");
                newest = both.get(random.nextInt(2));
            }
        }
    }

    @Test
    void appendedTextsAreNeitherCopiedNorCountedAgain() {
        Column column = appended(texts(500), "first");
        var ledger = new ChunkLedger();
        var _ = ledger.add(column::measure);
        long before = ledger.bytes();

        Column next = appended(column, "second");
        var _ = ledger.add(next::measure);

        assertThat(before).isGreaterThan(500 * 200);
        assertThat(ledger.bytes() - before).isBetween(500L * Integer.BYTES, 3_000L);
    }

    @Test
    void fullChunkHasNoRoom() {
        Column column = appended(appended(texts(Chunk.ROWS - 2), "first"), "last");

        var full = (TextChunk) column.chunk(0);
        assertThat(full.utf8()).hasSize(full.to(Chunk.MASK));
    }

    @Test
    void rowsWithoutAValueCanGetOne() {
        var patch = new ColumnPatch();
        patch.put(1, 1L);
        Column withGap = Column.sparse().with(patch, () -> {});
        patch.put(0, 0L);

        assertThat(withGap.with(patch, () -> {}).chunk(0).hasNulls()).isFalse();
        assertThat(withGap.chunk(0).hasNulls()).isTrue();
    }

    /** Distinct texts of 200 bytes. */
    private static Column texts(int rows) {
        var patch = new ColumnPatch();
        for (int row = 0; row < rows; row++) {
            patch.put(row, "%200d".formatted(row));
        }
        return Column.sparse().with(patch, () -> {});
    }

    private static Column appended(Column column, String text) {
        var patch = new ColumnPatch();
        patch.put(column.rows(), text);
        return column.with(patch, () -> {});
    }
}
