package dev.hedgerow.bolt.session;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Who has logged on, and what the client has asked for in its {@code HELLO}.
 *
 * @param user the address of the home database
 * @param token an access token, which is checked again for each statement
 * @param hidesWarnings whether the client wants no notifications about unknown names
 * @param isLegacy whether it speaks Bolt 4.4
 */
public record Login(String user, String token, boolean hidesWarnings, boolean isLegacy) {
    /**
     * @param anonymous gives the token of a client without a password, if there may be one
     * @throws HedgerowException UNAUTHENTICATED without a token
     */
    static Login of(
            Options authentication,
            Optional<Supplier<String>> anonymous,
            boolean hidesWarnings,
            boolean isLegacy) {
        Optional<String> token =
                authentication
                        .string("scheme")
                        .filter(Set.of("basic", "bearer")::contains)
                        .flatMap(_ -> authentication.string("credentials"))
                        .or(() ->
                                anonymous
                                        .filter(_ -> authentication.string("credentials").isEmpty())
                                        .map(Supplier::get));
        return new Login(
                authentication.string("principal").orElse(""),
                token.orElseThrow(() ->
                        HedgerowException.of(
                                Failure.UNAUTHENTICATED,
                                "The connection has no access token. Send one as the password, for example that in the file 'token' of the node's data directory.")),
                hidesWarnings,
                isLegacy);
    }

    /**
     * Whether the options of a request filter out warnings of the category {@code UNRECOGNIZED},
     * the only notifications that there are.
     */
    static boolean hidesWarnings(Options options, boolean otherwise) {
        Optional<String> severity = options.string("notifications_minimum_severity");
        Optional<List<String>> disabled = options.strings("notifications_disabled_categories");
        if (severity.isEmpty() && disabled.isEmpty()) {
            return otherwise;
        }
        return severity.equals(Optional.of("OFF"))
                || disabled.orElse(List.of()).contains("UNRECOGNIZED");
    }

    /** Without the token, so that it is in no message or log. */
    @Override
    public String toString() {
        return "Login[%s]".formatted(user);
    }
}
