package dev.hedgerow.core.route;

import dev.hedgerow.core.access.Principal;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * What a handler knows of a request besides its record. The methods for the body are for endpoints
 * with uploads; a stream or a form can be read once.
 */
public interface Call {
    /** Only the console sends this header. */
    String SESSION_HEADER = "hedgerow-session";

    /** The caller when the request began. An endpoint without a token has none. */
    Principal principal();

    /**
     * Authenticates the caller of a long call again.
     *
     * @throws HedgerowException UNAUTHENTICATED if the token was revoked or has expired meanwhile;
     *     FORBIDDEN if the caller has lost a grant
     */
    Principal reauthenticate();

    /** Says later, also after the call, whether its token or session is still valid. */
    BooleanSupplier validity();

    /** The idempotency key. A key that is too long or has invalid characters is rejected. */
    Optional<String> key();

    /** Whether the header {@code Accept} contains the media type. */
    boolean accepts(String mediaType);

    /** Whether the answer is for the console, and so needs {@link PlainMessages}. */
    default boolean isFromConsole() {
        return false;
    }

    /** Whether the body has the media type. */
    boolean sends(String mediaType);

    /** Parses a JSON body whose record is not in {@code api}. */
    <T> T body(Class<T> type);

    /** The bytes of a JSON body. */
    byte[] bytes();

    /** The body as a stream, within the limit for uploads. */
    InputStream stream();

    /** Reads the body as a form, whose files are the parts with this name. The caller closes it. */
    Form form(String filePart);

    /** Creates the error for an invalid request. */
    static HedgerowException invalid(String sentence) {
        return HedgerowException.of(Failure.INVALID_REQUEST, sentence);
    }
}
