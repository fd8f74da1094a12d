package dev.hedgerow.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends requests alternately to the blocking and the non-blocking interface, and expects equal
 * responses.
 */
public final class SyncAndAsyncTables {
    private final AtomicInteger turn = new AtomicInteger();
    private final AtomicInteger answered = new AtomicInteger();

    public ApiResponse ask(Tables tables, String operation, byte[] body, Permission permission) {
        return tables.canRunNonBlocking(operation) && turn.getAndIncrement() % 2 == 0
                ? begun(tables, operation, body, permission)
                        .orElseGet(() -> tables.answer(operation, body, permission))
                : tables.answer(operation, body, permission);
    }

    /** The number of requests that were answered without blocking. */
    public int answeredAtOnce() {
        return answered.get();
    }

    private Optional<ApiResponse> begun(
            Tables tables, String operation, byte[] body, Permission permission) {
        var outcome = new CompletableFuture<Optional<ApiResponse>>();
        tables.answerNonBlocking(
                operation,
                body,
                permission,
                new ResponseCallback() {
                    @Override
                    public void answered(ApiResponse apiResponse) {
                        answered.incrementAndGet();
                        assertThat(outcome.complete(Optional.of(apiResponse))).isTrue();
                    }

                    @Override
                    public void mustWait() {
                        assertThat(outcome.complete(Optional.empty())).isTrue();
                    }
                });
        return outcome.join();
    }
}
