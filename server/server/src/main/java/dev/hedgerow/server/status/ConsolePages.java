package dev.hedgerow.server.status;

import dev.hedgerow.console.ConsoleFiles;
import dev.hedgerow.console.ConsoleFiles.ConsoleFile;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.http.HttpCall;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Serves the console. All of its views are one page, which asks for a token before it shows data.
 *
 * <p>The policy allows only scripts and styles of this server. A nonce, new for each response,
 * allows the styles that the editor creates.
 */
final class ConsolePages {

    private static final String FOR_EVER = "public, max-age=31536000, immutable";
    private static final int NONCE_BYTES = 16;

    /** Read at the first request, because most starts need no console. */
    private static final class Console {
        static final ConsoleFiles FILES = new ConsoleFiles();
    }

    private final RandomGenerator random;

    ConsolePages(RandomGenerator random) {
        this.random = random;
    }

    Reply page(HttpCall call) {
        var bytes = new byte[NONCE_BYTES];
        random.nextBytes(bytes);
        String nonce = HexFormat.of().formatHex(bytes);
        return Reply.text("text/html; charset=utf-8", Console.FILES.page(nonce))
                .with("Content-Security-Policy", policy(nonce))
                .with("Cross-Origin-Opener-Policy", "same-origin")
                .with("Referrer-Policy", "no-referrer");
    }

    private static String policy(String nonce) {
        return "default-src 'none'; script-src 'self'; worker-src 'self'; connect-src 'self';"
                + " font-src 'self'; img-src 'self' blob: data:; style-src 'self' 'nonce-"
                + nonce
                + "'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
                + " require-trusted-types-for 'script'";
    }

    Reply file(HttpCall call) {
        String name = call.parameter("file");
        ConsoleFile file =
                Console.FILES
                        .file(call.parameter("version"), name)
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.NOT_FOUND,
                                        "This version of the console has no file '%s': reload the page"
                                                .formatted(name)));
        Optional<byte[]> compressed = file.compressed().filter(_ -> accepts(call, "gzip"));
        Reply reply =
                new Reply.Bytes(
                                200,
                                compressed.orElse(file.content()),
                                file.type(),
                                Map.of("Cache-Control", FOR_EVER))
                        .with("Vary", "Accept-Encoding");
        return compressed.isPresent() ? reply.with("Content-Encoding", "gzip") : reply;
    }

    private static boolean accepts(HttpCall call, String encoding) {
        return call.header("accept-encoding").filter(text -> text.contains(encoding)).isPresent();
    }
}
