package dev.hedgerow.sources.clone;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.route.Progress;
import dev.hedgerow.egress.AllowedHosts;
import dev.hedgerow.egress.AllowedLocations;
import dev.hedgerow.egress.Location;
import dev.hedgerow.egress.OutboundCall;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.DiskClaim;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.ResourceAccount;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The bounded downloads of one pull, with their temporary files. One thread uses it. */
final class Downloads implements AutoCloseable {
    /** The size of one page of the feed. */
    static final int PAGE_BYTES_MAX = 64 << 20;

    /** The heap that a byte of JSON needs as text, as a tree and as rows. */
    private static final int JSON_FACTOR = 6;

    /**
     * The heap of an object or array that becomes a row, and of any further value, however short.
     */
    private static final int CONTAINER_BYTES = 400;

    private static final int VALUE_BYTES = 48;

    private static final int STEP_BYTES = 64 << 10;

    /** For each step, so that an origin cannot hold a pull with single bytes. */
    private static final Duration SILENCE_MAX = Duration.ofMinutes(1);

    private final Core core;
    private final boolean isOfOperator;
    private final Progress progress;
    private final ResourceAccount account = ResourceAccount.current();
    private final Clock clock;
    private final Path folder;
    private final DiskClaim claim;
    private Deadline deadline;
    private long bytes;
    private long reserved;
    private int files;

    /**
     * @param isOfOperator whether the operator has named the address, so that no setting has to
     *     allow it
     */
    Downloads(Core core, boolean isOfOperator, Progress progress) {
        this.core = core;
        this.isOfOperator = isOfOperator;
        this.progress = progress;
        clock = core.environment().clock();
        deadline = clock.deadline(SILENCE_MAX);
        folder =
                core.graphs()
                        .temporaryFolder()
                        .resolve("pull-" + new Ids(core.environment()).body());
        claim = DiskClaim.of(account.owner(), folder);
    }

    long bytes() {
        return bytes;
    }

    Location location(String address) {
        AllowedLocations allowed = core.egress().sourceLocations();
        return (isOfOperator ? allowed.only(address) : allowed).open(address);
    }

    /** Enforces the deadline, and lets the caller cancel, while a call waits. */
    private final class Patience implements ResourceAccount {
        private Deadline report = clock.deadline(Duration.ofSeconds(1));

        @Override
        public void reserve(long more) {
            account.reserve(more);
        }

        @Override
        public void release(long less) {
            account.release(less);
        }

        @Override
        public <T extends @Nullable Object> T offCpu(Supplier<T> work) {
            return account.offCpu(work);
        }

        @Override
        public void checkpoint() {
            if (deadline.passed(clock)) {
                throw unreachable(new IOException("the download is too slow"));
            }
            if (report.passed(clock)) {
                report = clock.deadline(Duration.ofSeconds(1));
                progress.report(bytes, 0, "bytes", "downloaded");
            }
        }
    }

    /**
     * Opens the body of a successful GET. Redirects are not followed.
     *
     * @throws HedgerowException COMMIT_NOT_FOUND and HISTORY_GONE as the origin says; FORBIDDEN;
     *     INPUT_OUTPUT
     */
    InputStream get(URI url, Optional<String> token) throws IOException {
        OutboundCall call = call(url, SILENCE_MAX);
        try {
            int status =
                    call.send(
                            "GET",
                            url,
                            token.map(each -> Map.of("Authorization", "Bearer " + each))
                                    .orElse(Map.of()),
                            new byte[0]);
            if (status == 200) {
                return call.body();
            }
            boolean isProblem =
                    call.header("Content-Type").orElse("").startsWith("application/problem+json");
            throw refusal(status, isProblem ? json(call.body()).get("code").text(40) : "");
        } catch (ConnectException e) {
            call.close();
            throw HedgerowException.causedBy(
                    e,
                    Failure.INPUT_OUTPUT,
                    "Cannot connect to the origin at %s: try again when it is reachable"
                            .formatted(url.getAuthority()));
        } catch (IOException | RuntimeException e) {
            call.close();
            throw e;
        }
    }

    /** A call whose response must begin within a time. */
    OutboundCall call(URI url, Duration patience) throws IOException {
        AllowedHosts allowed = core.egress().databases().hosts();
        deadline = clock.deadline(patience);
        return new OutboundCall(isOfOperator ? allowed.only(url) : allowed, new Patience());
    }

    /** Only the code is passed on, because another host's text could be anything. */
    private static HedgerowException refusal(int status, String code) {
        String answer =
                "it responded with %d %s".formatted(status, code.replaceAll("[^a-z_]", "")).strip();
        return switch (code) {
            case "commit_not_found" -> HedgerowException.of(Failure.COMMIT_NOT_FOUND);
            case "history_gone" -> HedgerowException.of(Failure.HISTORY_GONE);
            case "unauthenticated", "forbidden" ->
                    HedgerowException.of(
                            Failure.FORBIDDEN,
                            "Cannot read the origin: %s. Put a token that can read the graph into HEDGEROW_SOURCE_PASSWORD, or sign in there"
                                    .formatted(answer));
            default ->
                    switch (status / 100) {
                        case 3 ->
                                Untrusted.unreadable(
                                        "it redirects, which is not followed",
                                        "Use the address that it redirects to");
                        case 5 -> Untrusted.unreadable(answer, "Try again later");
                        default ->
                                status == 429
                                        ? Untrusted.unreadable(answer, "Try again later")
                                        : Untrusted.foreign(answer);
                    };
        };
    }

    static HedgerowException unreachable(IOException e) {
        return Untrusted.unreadable(
                Objects.requireNonNullElse(e.getMessage(), "its data ends too early"),
                "Check that it is reachable from this server, and try again");
    }

    /**
     * Reserves the memory for parsing so much JSON. Only the largest text counts, because one is
     * held at a time.
     */
    void reserve(long jsonBytes) {
        if (jsonBytes > PAGE_BYTES_MAX) {
            throw Untrusted.unreadable(
                    "it sent too much JSON at once, and this server accepts at most %d MiB"
                            .formatted(PAGE_BYTES_MAX >> 20),
                    "The limit is fixed, so report this to the origin's owner");
        }
        hold(JSON_FACTOR * jsonBytes);
    }

    /** Reserves so much memory for what is parsed, unless an earlier text has needed more. */
    void hold(long heapBytes) {
        long more = Math.max(0, heapBytes - reserved);
        account.reserve(more);
        reserved += more;
        account.checkpoint();
    }

    byte[] read(InputStream in) throws IOException {
        var out = new ByteArrayOutputStream();
        copy(in, out, this::reserve);
        return out.toByteArray();
    }

    Untrusted json(InputStream in) throws IOException {
        byte[] json = read(in);
        hold(heapBytes(json));
        return Untrusted.parse(json);
    }

    /** What parsing needs. Many tiny values need far more than their bytes suggest. */
    static long heapBytes(byte[] json) {
        long values = 0;
        boolean isInString = false;
        boolean isEscaped = false;
        for (byte each : json) {
            if (each == '"' && !isEscaped) {
                isInString = !isInString;
            } else if (!isInString) {
                values +=
                        each == '{' || each == '['
                                ? CONTAINER_BYTES
                                : each == ',' ? VALUE_BYTES : 0;
            }
            isEscaped = each == '\\' && !isEscaped;
        }
        return Math.max((long) JSON_FACTOR * json.length, 3L * json.length + values);
    }

    /** Copies a stream to a temporary file, whose name the origin does not choose. */
    Path save(InputStream in, long bytesMax) throws IOException {
        Path file = Files.createDirectories(folder).resolve(Integer.toString(files++));
        try (OutputStream out = claim.bind(() -> create(file))) {
            copy(
                    in,
                    out,
                    size -> {
                        if (size > bytesMax) {
                            throw Untrusted.damaged("a file is larger than its manifest says");
                        }
                        if (size % (16L * STEP_BYTES) == 0) {
                            progress.report(bytes, 0, "bytes", "downloaded");
                        }
                    });
        }
        return file;
    }

    private static OutputStream create(Path file) {
        try {
            return DiskClaim.create(file);
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e, "Cannot write a download from the origin to the server's disk");
        }
    }

    private void copy(InputStream in, OutputStream out, LongConsumer check) throws IOException {
        long size = 0;
        byte[] step;
        do {
            deadline = clock.deadline(SILENCE_MAX);
            step = in.readNBytes(STEP_BYTES);
            size += step.length;
            bytes += step.length;
            check.accept(size);
            out.write(step);
        } while (step.length == STEP_BYTES);
    }

    @Override
    public void close() {
        account.release(reserved);
        try (claim) {
            if (files > 0) {
                DurableFiles.discard(folder);
            }
        }
    }
}
