package dev.hedgerow.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.disk.Batch;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.log.StorageFormat;
import dev.hedgerow.store.storage.RocksStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stored format stays readable, and other formats are rejected. */
final class FormatTest {
    private static final StoreOptions FORGETFUL = StoreOptions.DEFAULT.withRetention(Duration.ZERO);
    private final Environment environment = Environment.system();

    @TempDir private Path folder;

    @Test
    void currentFormatIsReadable() {
        try (var store = Stores.open(folder, environment, FORGETFUL)) {
            FormatFixture.write(store);
            FormatFixture.writeGone(store);
            FormatFixture.check(store);
        }
        checkAll();
    }

    private void checkAll() {
        try (var store = Stores.open(folder, environment, FORGETFUL)) {
            FormatFixture.check(store);
            FormatFixture.checkGone(store);
        }
        try (var store = Stores.open(folder, environment, FORGETFUL)) {
            FormatFixture.check(store);
            FormatFixture.checkGoneAgain(store);
        }
    }

    /**
     * The resource has the data of {@link FormatFixture#write} and {@link FormatFixture#writeGone}.
     * Only the rows of higher layers have changed since, so it is readable once it is relabelled.
     */
    @Test
    void encodingsOfFormatSixAreUnchanged() throws IOException {
        unpack("store-format-6.zip");
        assertRefused(6);
        setFormat(DataFormat.CURRENT);
        Files.writeString(folder.resolve("FORMAT"), "hedgerow store " + DataFormat.CURRENT + "\n");
        try (var storage = new RocksStorage(folder, StoreOptions.Memory.DEFAULT.storage())) {
            assertThat(storage.read(StorageFormat.STRETCHES)).isPresent();
        }
        checkAll();
    }

    private void unpack(String name) throws IOException {
        try (var zip = new ZipInputStream(resource(name))) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Files.write(folder.resolve(entry.getName()), zip.readAllBytes());
            }
        }
    }

    private static java.io.InputStream resource(String name) {
        var resource = FormatTest.class.getResourceAsStream(name);
        if (resource == null) {
            throw new IllegalStateException("no resource " + name);
        }
        return resource;
    }

    private void setFormat(int format) {
        try (var storage = new RocksStorage(folder, StoreOptions.Memory.DEFAULT.storage())) {
            var batch = new Batch();
            batch.put(StorageFormat.FORMAT, bytes(format));
            storage.write(batch);
        }
    }

    private static byte[] bytes(int format) {
        return ByteBuffer.allocate(4).putInt(format).array();
    }

    @ParameterizedTest
    @ValueSource(ints = {DataFormat.CURRENT - 1, DataFormat.CURRENT + 1})
    void otherFormatIsRefusedAndNothingIsTouched(int format) throws IOException {
        Stores.open(folder, environment).close();
        setFormat(format);
        assertRefused(format);
        Files.writeString(folder.resolve("FORMAT"), "hedgerow store " + format + "\n");
        Files.delete(folder.resolve("CURRENT"));
        assertRefused(format);
        assertThat(folder.resolve("CURRENT")).doesNotExist();
    }

    private void assertRefused(int format) {
        assertThatThrownBy(() -> Stores.open(folder, environment))
                .hasMessageContaining(
                        "has format %d, but this release reads format 11".formatted(format))
                .isInstanceOfSatisfying(
                        HedgerowException.class,
                        e -> assertThat(e.failure()).isEqualTo(Failure.INVALID_CONFIGURATION));
    }
}
