package dev.hedgerow.onnx;

import dev.hedgerow.embeddings.Futures;
import dev.hedgerow.embeddings.ModelSettings;
import dev.hedgerow.embeddings.ProviderFailure;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.DiskClaim;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.ResourceAccount;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One download of a model, by the {@code /resolve/} URLs of the Hugging Face Hub. All files come
 * from one commit of its repository. Their directory gets its final name when it is complete, and
 * is never downloaded again.
 */
final class ModelHub {
    private static final System.Logger LOG = System.getLogger(ModelHub.class.getName());
    private static final long FILE_BYTES_MAX = 8L << 30;
    private static final Duration STALL_MAX = Duration.ofMinutes(5);

    private final URI hub;
    private final ModelSettings settings;
    private final Clock clock;
    private final Consumer<String> status;
    private String revision;

    /** Of the current file; 0 if unknown. */
    private volatile long expectedBytes;

    private long receivedBytes;
    private Deadline stalled;

    /**
     * @param status can end the download with an exception
     */
    ModelHub(URI hub, ModelSettings settings, Clock clock, Consumer<String> status) {
        this.hub = hub;
        this.settings = settings;
        this.clock = clock;
        this.status = status;
        this.revision = settings.option("revision").orElse("main");
        this.stalled = clock.deadline(STALL_MAX);
    }

    /** Returns the directory of the model below the given one. */
    Path download(Path parent) throws IOException {
        String network = settings.option("file").orElse(EncoderFiles.NETWORK);
        Path target =
                parent.resolve(
                        String.join("+", settings.location(), revision, network).replace('/', '+'));
        if (Files.isDirectory(target)) {
            return target;
        }
        // two models can have the same files, and different names
        Path partial =
                parent.resolve(
                        "partial-" + URLEncoder.encode(settings.name(), StandardCharsets.UTF_8));
        DurableFiles.delete(partial);
        LOG.log(
                Level.INFO,
                "Downloading the embedding model {0} from {1}",
                settings.location(),
                hub);
        HttpClient client =
                HttpClient.newBuilder()
                        .followRedirects(HttpClient.Redirect.NORMAL)
                        .connectTimeout(Duration.ofSeconds(10))
                        .build();
        try {
            fetch(client, EncoderFiles.TOKENIZER, partial, true);
            for (String name : EncoderFiles.SETTINGS) {
                fetch(client, name, partial, false);
            }
            fetch(client, network, partial, true);
            // the weights of a network above 2 GiB
            fetch(client, network + "_data", partial, false);
            if (!Files.isDirectory(target)) {
                Platform.rename(partial, target);
            }
            return target;
        } finally {
            client.shutdownNow();
            DurableFiles.delete(partial);
        }
    }

    private void fetch(HttpClient client, String name, Path directory, boolean isRequired)
            throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        HttpRequest request =
                HttpRequest.newBuilder(
                                URI.create(
                                        "%s/%s/resolve/%s/%s"
                                                .formatted(
                                                        hub, settings.location(), revision, name)))
                        .header("User-Agent", "Hedgerow")
                        .build();
        expectedBytes = 0;
        HttpResponse<Path> response =
                Futures.response(
                        client.sendAsync(request, head -> body(head, file)),
                        "the model hub",
                        clock,
                        ResourceAccount.UNLIMITED,
                        () -> watch(name, file));
        int code = response.statusCode();
        if (code == 200) {
            HttpHeaders original = originalHeaders(response);
            original.firstValue("x-repo-commit")
                    .filter(id -> id.matches("[0-9a-f]{40}"))
                    .ifPresent(id -> revision = id);
            verify(name, file, original);
        } else if (isRequired || code != 404) {
            throw new ProviderFailure(
                    Set.of(401, 403, 404).contains(code)
                            ? Failure.WRONG_STATE
                            : Failure.UNAVAILABLE,
                    "the model hub answered with the status %d for %s of %s. The model must be public, and have an ONNX export."
                            .formatted(code, name, settings.location()));
        }
    }

    private HttpResponse.BodySubscriber<Path> body(HttpResponse.ResponseInfo head, Path file) {
        expectedBytes = head.headers().firstValueAsLong("content-length").orElse(0);
        return BodySubscribers.limiting(
                head.statusCode() == 200
                        ? BodySubscribers.ofFile(file)
                        : BodySubscribers.replacing(file),
                FILE_BYTES_MAX);
    }

    private void watch(String name, Path file) {
        long bytes = file.toFile().length();
        if (bytes != receivedBytes) {
            receivedBytes = bytes;
            stalled = clock.deadline(STALL_MAX);
        } else if (stalled.passed(clock)) {
            throw new ProviderFailure(
                    Failure.UNAVAILABLE,
                    "the model hub has stopped sending " + name + ". Try again.");
        }
        long total = expectedBytes;
        try (var claim = DiskClaim.shared(file)) {
            claim.add(Math.max(1, total - bytes));
        } catch (IOException e) {
            throw new ProviderFailure(
                    Failure.DISK_FULL, "%s cannot be stored. %s".formatted(name, e.getMessage()));
        }
        status.accept(
                "downloading %s, %d%s MiB"
                        .formatted(name, bytes >> 20, total == 0 ? "" : " of " + (total >> 20)));
    }

    /** Those of the hub itself, before it redirected to a content delivery network. */
    private static HttpHeaders originalHeaders(HttpResponse<Path> response) {
        return response.previousResponse()
                .map(ModelHub::originalHeaders)
                .orElseGet(response::headers);
    }

    /** The entity tag of a large file is its SHA-256. */
    private static void verify(String name, Path file, HttpHeaders headers) throws IOException {
        String tag =
                headers.firstValue("x-linked-etag")
                        .or(() -> headers.firstValue("etag"))
                        .orElse("")
                        .replace("\"", "");
        try (var content =
                        new DigestInputStream(
                                Files.newInputStream(file), MessageDigest.getInstance("SHA-256"));
                FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            content.transferTo(OutputStream.nullOutputStream());
            if (tag.matches("[0-9a-f]{64}")
                    && !tag.equals(HexFormat.of().formatHex(content.getMessageDigest().digest()))) {
                throw new ProviderFailure(
                        Failure.UNAVAILABLE,
                        "the download of %s has a wrong checksum. Try again.".formatted(name));
            }
            channel.force(true);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
