package dev.hedgerow.cli.session;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ShellWords;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The way of a user's credential for an origin through the server of a clone, which can then act as
 * that user in the origin. Like agent forwarding in OpenSSH, it is off until the user confirms it.
 * The confirmed ones are the lines {@code SERVER ORIGIN} of a file that the Python client reads
 * too.
 *
 * @param server its URLs, separated by commas
 * @param origin the scheme, host and port of the origin's server
 */
public record ForwardedCredential(String server, String origin) {
    private static final Pattern ORIGIN = Pattern.compile("(?s)(https?://[\\w.:\\[\\]-]+)(/.*)?");

    /** The forwarding of an address through the server of a command. */
    public static ForwardedCredential of(Session session, String address) {
        Matcher origin = ORIGIN.matcher(address);
        if (!origin.matches() || session.opensDirectory()) {
            throw UsageErrors.of(
                    session.opensDirectory()
                            ? "The server of --open gets your credentials without a confirmation: name another server with --url"
                            : "The origin must be https://SERVER or https://SERVER/GRAPH, without credentials");
        }
        return new ForwardedCredential(
                session.address().urls().stream()
                        .map(URI::toString)
                        .collect(Collectors.joining(",")),
                origin.group(1).toLowerCase(Locale.ROOT));
    }

    private static Path file(Session session) {
        return session.home().resolve(".hedgerow/forwarding");
    }

    private static List<String> confirmed(Path file) {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot read " + file);
        }
    }

    /** Records or withdraws the user's confirmation. */
    public void confirm(Session session, boolean isAllowed) {
        Path file = file(session);
        var lines = new TreeSet<>(confirmed(file));
        var _ = isAllowed ? lines.add(line()) : lines.remove(line());
        try {
            Files.createDirectories(Objects.requireNonNull(file.getParent()));
            Files.write(file, lines);
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot write " + file);
        }
    }

    void require(Session session, String credential) {
        if (!confirmed(file(session)).contains(line())) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The server %s would get %s for the origin %s, and could act as you there. If you trust it with that, run %s once"
                            .formatted(
                                    server,
                                    credential,
                                    origin,
                                    ShellWords.cited(
                                            "hedgerow auth forward", origin, "--url", server)));
        }
    }

    private String line() {
        return server + " " + origin;
    }
}
