package dev.hedgerow.embeddings;

import dev.hedgerow.kernel.Failure;
import org.jspecify.annotations.Nullable;

/**
 * A failure of a provider, as opposed to the deadline or cancellation of its caller. {@link Model}
 * adds its name. Every tenant can see the message, so it has no key and no URL.
 */
public final class ProviderFailure extends RuntimeException {
    private final Failure failure;

    public ProviderFailure(Failure failure, String reason) {
        this(failure, reason, null);
    }

    public ProviderFailure(Failure failure, String reason, @Nullable Throwable cause) {
        super(reason, cause);
        this.failure = failure;
    }

    Failure failure() {
        return failure;
    }
}
