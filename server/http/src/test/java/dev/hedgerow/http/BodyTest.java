package dev.hedgerow.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.ResourceAccount;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class BodyTest {
    private record Account(AtomicInteger checkpoints) implements ResourceAccount {
        @Override
        public void reserve(long bytes) {}

        @Override
        public void release(long bytes) {}

        @Override
        public void checkpoint() {
            checkpoints.incrementAndGet();
        }
    }

    @Test
    void readerTakesATurnAfterEachMebibyte() {
        var sent = new byte[3 << 20];
        var rate = new Body.MinimumRate(1, Duration.ofMinutes(1));
        var body =
                new Body(
                        new ByteArrayInputStream(sent),
                        sent.length,
                        rate,
                        Environment.system().clock());
        var account = new Account(new AtomicInteger());

        byte[] received =
                account.bind(() -> {
                    try {
                        return body.readAllBytes();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });

        assertThat(received).hasSameSizeAs(sent);
        assertThat(account.checkpoints()).hasValue(3);
    }
}
