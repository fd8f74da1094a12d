package dev.hedgerow.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.store.sort.RunFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ExternalSorterTest {
    @TempDir private Path folder;
    private final long seed = Seeds.next();

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static List<List<String>> texts(Iterator<KeyedBytes> records) {
        var texts = new ArrayList<List<String>>();
        records.forEachRemaining(r -> texts.add(List.of(text(r.key()), text(r.value()))));
        return texts;
    }

    /** The last case merges runs before the records are read. */
    @ParameterizedTest
    @CsvSource({"0, 4000", "1, 4000", "50, 1000000", "5000, 4000", "5000, 1000000", "5000, 500"})
    void recordsAreOrderedByKeyAndThoseWithOneKeyStayInOrder(int count, int bufferBytes)
            throws Exception {
        var random = new Random(seed);
        var expected = new ArrayList<List<String>>();
        var last = new TreeMap<String, String>();
        var storage = new RunFiles(folder);
        try (var all = new ExternalSorter(folder, bufferBytes);
                var lastOnly = new ExternalSorter(storage, Runnable::run, bufferBytes)) {
            for (int i = 0; i < count; i++) {
                var key = new byte[random.nextInt(4)];
                random.nextBytes(key);
                byte[] value = ("v" + i).getBytes(StandardCharsets.ISO_8859_1);
                all.add(key, value);
                lastOnly.add(key, value);
                expected.add(List.of(text(key), "v" + i));
                last.put(text(key), "v" + i);
            }
            expected.sort(Comparator.comparing(List::getFirst));
            assertThat(texts(all.sorted())).as("-Dseed=%d", seed).isEqualTo(expected);
            assertThat(texts(lastOnly.sorted()))
                    .as("-Dseed=%d", seed)
                    .isEqualTo(
                            last.entrySet().stream()
                                    .map(each -> List.of(each.getKey(), each.getValue()))
                                    .toList());
            assertThat(all.count()).isEqualTo(count);
            try (var files = Files.list(folder)) {
                assertThat(files).as("files that a crash would leave").isEmpty();
            }
        }
    }
}
