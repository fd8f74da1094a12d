package dev.hedgerow.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Stores with damaged, shortened and missing files. Each is refused, or opens with every
 * acknowledged write except the last: a damaged last record cannot be distinguished from an
 * incomplete one.
 */
@Timeout(300)
@SystemTier
final class DamagedStoreTest {
    private static final Subspace SPACE = new Subspace(100, "test");
    private static final int COMMITS = 240;
    private static final int TRIES = 12;
    private static final Environment ENVIRONMENT = Environment.system();

    /** The files of a killed process: a flushed table, a manifest, and a log with the rest. */
    @TempDir private static Path killed;

    @TempDir private Path folder;

    /** A change of a file. */
    enum Damage {
        BIT {
            @Override
            byte[] apply(byte[] bytes, Random random) {
                bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
                return bytes;
            }
        },
        ZEROS {
            @Override
            byte[] apply(byte[] bytes, Random random) {
                int from = random.nextInt(bytes.length);
                Arrays.fill(bytes, from, Math.min(bytes.length, from + 4_096), (byte) 0);
                return bytes;
            }
        },
        NOISE_AT_END {
            @Override
            byte[] apply(byte[] bytes, Random random) {
                var noise = new byte[1 + random.nextInt(300)];
                random.nextBytes(noise);
                int at = Math.max(0, bytes.length - noise.length);
                System.arraycopy(noise, 0, bytes, at, bytes.length - at);
                return bytes;
            }
        },
        CUT_END {
            @Override
            byte[] apply(byte[] bytes, Random random) {
                return Arrays.copyOf(bytes, Math.max(0, bytes.length - 1 - random.nextInt(300)));
            }
        },
        CUT {
            @Override
            byte[] apply(byte[] bytes, Random random) {
                return Arrays.copyOf(bytes, random.nextInt(bytes.length));
            }
        },
        HOLE {
            @Override
            byte[] apply(byte[] bytes, Random random) {
                int from = random.nextInt(bytes.length);
                int to = Math.min(bytes.length, from + 1 + random.nextInt(4_096));
                byte[] left = Arrays.copyOf(bytes, bytes.length - (to - from));
                System.arraycopy(bytes, to, left, from, bytes.length - to);
                return left;
            }
        },
        MISSING {
            @Override
            byte[] apply(byte[] bytes, Random random) {
                return new byte[0];
            }
        };

        abstract byte[] apply(byte[] bytes, Random random);
    }

    @BeforeAll
    static void writeAndKill(@TempDir Path live) throws IOException {
        try (var store = Stores.open(live, ENVIRONMENT)) {
            // equal ends of records would let a hole remove exactly one of them
            var random = new Random(1);
            for (int i = 0; i < COMMITS; i++) {
                var value = new byte[200];
                random.nextBytes(value);
                Key key = SPACE.key(i);
                store.transact(tx -> {
                    tx.put(key, value);
                    return true;
                });
                if (i == COMMITS / 2) {
                    store.compact();
                }
            }
            for (Path file : files(live)) {
                Files.copy(file, killed.resolve(file.getFileName()));
            }
        }
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static Path copy(Path to) throws IOException {
        Files.createDirectories(to);
        for (Path file : files(killed)) {
            Files.copy(file, to.resolve(file.getFileName()));
        }
        return to;
    }

    /** The number of commits without a gap. Fails if there is one after a gap. */
    private static int prefix(Path store) {
        try (var open = Stores.open(store, ENVIRONMENT);
                var now = open.snapshot()) {
            int found = 0;
            while (found < COMMITS && now.get(SPACE.key(found)).isPresent()) {
                found++;
            }
            for (int i = found; i < COMMITS; i++) {
                assertThat(now.get(SPACE.key(i))).as("commit %d after a hole", i).isEmpty();
            }
            return found;
        }
    }

    @ParameterizedTest
    @EnumSource
    void damagedFileIsRefusedOrCostsTheLastRecordAtMost(Damage damage) throws IOException {
        long seed = Seeds.next();
        var random = new Random(seed);
        var targets =
                files(killed).stream()
                        .map(file -> file.getFileName().toString())
                        .filter(name -> name.matches("(MANIFEST|CURRENT).*|.*\\.(log|sst)"))
                        .toList();
        // there is only one way to delete a file
        int tries = damage == Damage.MISSING ? 1 : TRIES;
        for (String target : targets) {
            for (int i = 0; i < tries; i++) {
                Path store = copy(folder.resolve(target + i));
                Path file = store.resolve(target);
                byte[] before = Files.readAllBytes(file);
                if (damage == Damage.MISSING) {
                    Files.delete(file);
                } else {
                    Files.write(file, damage.apply(before.clone(), random));
                }
                String what = "%s of %s, try %d of seed %d".formatted(damage, target, i, seed);
                try {
                    assertThat(prefix(store))
                            .as(what)
                            .isGreaterThanOrEqualTo(least(damage, target));
                } catch (HedgerowException e) {
                    assertThat(e.failure()).as(what + ": " + e).isEqualTo(Failure.CORRUPT);
                }
            }
        }
    }

    private static int least(Damage damage, String target) {
        // the end of the shortened log can be between two records
        return target.endsWith(".log") && damage != Damage.MISSING ? COMMITS / 2 : COMMITS;
    }

    /** Each remaining record is valid. Only the sequence numbers show that one is missing. */
    @Test
    void logWithoutItsFirstRecordIsRefused() throws IOException {
        Path store = copy(folder.resolve("store"));
        Path log = log(store);
        byte[] block = Arrays.copyOf(Files.readAllBytes(log), 32_768);
        int first = 7 + Byte.toUnsignedInt(block[4]) + (Byte.toUnsignedInt(block[5]) << 8);
        int end = first;
        for (int at = first; at + 7 <= block.length; ) {
            end = at;
            at += 7 + Byte.toUnsignedInt(block[at + 4]) + (Byte.toUnsignedInt(block[at + 5]) << 8);
        }
        Files.write(log, Arrays.copyOfRange(block, first, end));

        assertThatThrownBy(() -> Stores.open(store, ENVIRONMENT))
                .hasMessageContaining("Writes before the log %s are missing", log);
    }

    @Test
    void undamagedStoreOfAKilledProcessIsComplete() throws IOException {
        assertThat(prefix(copy(folder.resolve("store")))).isEqualTo(COMMITS);
    }

    /** RocksDB reads a record of this type forever. */
    @Test
    void recordOfAWrongTypeIsRefusedWithItsPlace() throws IOException {
        Path store = copy(folder.resolve("store"));
        Path log = log(store);
        byte[] bytes = Files.readAllBytes(log);
        var records = new ArrayList<Integer>();
        for (int at = 0; at + 7 <= bytes.length; ) {
            int left = 32_768 - at % 32_768;
            if (left < 7) {
                at += left;
                continue;
            }
            if (bytes[at + 6] == 1) {
                records.add(at);
            }
            at += 7 + Byte.toUnsignedInt(bytes[at + 4]) + (Byte.toUnsignedInt(bytes[at + 5]) << 8);
        }
        int third = records.get(records.size() - 3);
        bytes[third + 6] = 5;
        Files.write(log, bytes);
        assertThatThrownBy(() -> Stores.open(store, ENVIRONMENT))
                .hasMessageContaining("%s at byte %d", log, third);
        bytes[third + 6] = 1;
        bytes[records.getLast() + 6] = 5;
        Files.write(log, bytes);
        assertThat(prefix(store)).isEqualTo(COMMITS - 1);
        assertThat(log.resolveSibling(log.getFileName() + ".cut-" + records.getLast())).exists();
    }

    /** RocksDB waits forever for the end of an edit of a wrong type. */
    @Test
    void editOfAWrongTypeIsRefusedOrRemovedIfItIsTheUnfinishedEnd() throws IOException {
        Path store = copy(folder.resolve("store"));
        Path manifest =
                files(store).stream()
                        .filter(file -> file.getFileName().toString().startsWith("MANIFEST"))
                        .findFirst()
                        .orElseThrow();
        byte[] bytes = Files.readAllBytes(manifest);
        byte[] unfinished = Arrays.copyOf(bytes, bytes.length + 40);
        unfinished[bytes.length + 5] = 6;
        unfinished[bytes.length + 6] = 6;
        Files.write(manifest, unfinished);
        assertThat(prefix(store)).isEqualTo(COMMITS);
        assertThat(manifest.resolveSibling(manifest.getFileName() + ".cut-" + bytes.length))
                .exists();

        Path other = copy(folder.resolve("other"));
        bytes[6] = 5;
        Files.write(other.resolve(manifest.getFileName()), bytes);
        assertThatThrownBy(() -> Stores.open(other, ENVIRONMENT))
                .hasMessageContaining("%s at byte 0", other.resolve(manifest.getFileName()));
    }

    private static Path log(Path store) throws IOException {
        return files(store).stream()
                .filter(file -> file.toString().endsWith(".log"))
                .reduce((_, last) -> last)
                .orElseThrow();
    }

    @Test
    void secondStoreOnAFolderIsRefusedBeforeItDeletesAnything() throws IOException {
        Path data = folder.resolve("store");
        try (var store = Stores.open(data, ENVIRONMENT);
                var load = store.bulkLoad(List.of(KeyRange.prefix(SPACE, Tuple.of("loaded"))))) {
            load.put(SPACE.key("loaded", 1), new byte[1]);
            Path staged = Files.createDirectories(data.resolve("staged/other"));
            assertThatThrownBy(() -> Stores.open(data, ENVIRONMENT))
                    .isInstanceOfSatisfying(
                            HedgerowException.class,
                            e -> assertThat(e.failure()).isEqualTo(Failure.LOCKED));
            assertThat(staged).exists();
        }
    }

    @Test
    void fileThatCannotBeOpenedIsNoDamage() throws IOException {
        Stores.open(folder, ENVIRONMENT).close();
        Files.delete(folder.resolve("LOCK"));
        Files.createDirectory(folder.resolve("LOCK"));

        assertThat(
                        catchThrowableOfType(
                                        HedgerowException.class,
                                        () -> Stores.open(folder, ENVIRONMENT))
                                .failure())
                .isEqualTo(Failure.INPUT_OUTPUT);
    }
}
