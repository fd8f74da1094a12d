package dev.hedgerow.bolt.session;

import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.SignIns;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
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
 * @param address of the client
 */
public record Login(
        String user, String token, boolean hidesWarnings, boolean isLegacy, String address) {
    /**
     * @param anonymous gives the token of a client without a password, if there may be one
     * @throws HedgerowException UNAUTHENTICATED without a token
     */
    static Login of(
            Options authentication,
            Optional<Supplier<String>> anonymous,
            boolean hidesWarnings,
            boolean isLegacy,
            String address) {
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
                                "Missing access token. Send one as the password, for example the one in the file 'token' in the server's data directory.")),
                hidesWarnings,
                isLegacy,
                address);
    }

    /**
     * What the secret is, unless it is a token. Then the user name is {@code NAME} or {@code
     * NAME:DATABASE}.
     */
    Optional<SignIns.Password> password() {
        return AccessTokens.isBearer(token)
                ? Optional.empty()
                : Optional.of(new SignIns.Password(user.split(":", 2)[0], token, address));
    }

    /** The same with the session for its {@link #password}. */
    Login inSession(SignIns signIns) {
        String secret;
        try {
            secret = signIns.shared(password().orElseThrow());
        } catch (HedgerowException e) {
            // only here does one field take both
            throw e.has(Reason.WRONG_PASSWORD)
                    ? HedgerowException.of(
                            e.failure(), e.getMessage() + ". An access token begins with hg_")
                    : e;
        }
        return new Login(
                user.contains(":") ? user.substring(user.indexOf(':') + 1) : "",
                secret,
                hidesWarnings,
                isLegacy,
                address);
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
