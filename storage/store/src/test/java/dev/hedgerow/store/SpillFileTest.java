package dev.hedgerow.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.kernel.DiskBudget;
import dev.hedgerow.store.SpillFile.Section;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SpillFileTest {
    @TempDir private Path folder;

    private static List<Integer> sizes(Iterator<KeyedBytes> records) {
        var sizes = new ArrayList<Integer>();
        records.forEachRemaining(each -> sizes.add(each.value().length));
        return sizes;
    }

    private static Section write(SpillFile file, int... sizes) {
        for (int size : sizes) {
            file.add(new byte[] {1}, new byte[size]);
        }
        return file.endSection();
    }

    @Test
    void sectionsAreReadRepeatedlyInAnyOrder() {
        try (var file = new SpillFile(folder)) {
            Section first = write(file, 3, 200_000, 0);
            Section empty = write(file);
            Section last = write(file, 65_536, 1);
            for (int round = 0; round < 2; round++) {
                assertThat(sizes(file.read(last))).containsExactly(65_536, 1);
                assertThat(sizes(file.read(empty))).isEmpty();
                assertThat(sizes(file.read(first))).containsExactly(3, 200_000, 0);
            }
        }
    }

    @Test
    void damagedSectionIsRefused() {
        try (var file = new SpillFile(folder)) {
            Section good = write(file, 5, 6);
            List.of(
                            new Section(good.from(), good.to(), good.checksum() + 1),
                            new Section(good.from() + 1, good.to(), good.checksum()),
                            new Section(good.from(), good.to() - 1, good.checksum()))
                    .forEach(damaged ->
                            assertThatThrownBy(() -> sizes(file.read(damaged)))
                                    .hasMessageContaining("damaged"));
        }
    }

    @Test
    void fileStopsAtTheShareOfItsAccountAndReturnsItWhenClosed() {
        try (var _ = DiskBudget.open(folder, () -> DiskBudget.FLOOR + (1 << 20))) {
            var record = new byte[1 << 20];
            try (var file = new SpillFile(folder, "a/1")) {
                assertThatThrownBy(
                                () -> {
                                    for (int i = 0; i < 4; i++) {
                                        file.add(new byte[0], record);
                                    }
                                })
                        .hasMessageContaining("temporary files of the server");
            }
            try (var file = new SpillFile(folder, "a/2")) {
                file.add(new byte[0], new byte[400 << 10]);
            }
        }
    }
}
