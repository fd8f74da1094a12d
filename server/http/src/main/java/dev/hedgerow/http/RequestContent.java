package dev.hedgerow.http;

import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Form;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.DiskClaim;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.JsonSize;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.MultiPart;
import org.eclipse.jetty.http.MultiPartConfig;
import org.eclipse.jetty.http.MultiPartFormData;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/** Reads the body of a Jetty request within the limits. */
final class RequestContent implements HttpCall.Content {
    private static final int PARTS_MAX = 1000;
    private static final int FIELD_BYTES_MAX = 16 << 10;
    private static final int PART = 64 << 10;

    private final Request request;
    private final JsonBodies json;
    private final HttpServer.Settings settings;
    private final Reservation reservation;
    private final ActiveCall active;
    private final Clock clock;
    private byte @Nullable [] read;

    RequestContent(
            Request request,
            JsonBodies json,
            HttpServer.Settings settings,
            Reservation reservation,
            ActiveCall active,
            Clock clock) {
        this.request = request;
        this.json = json;
        this.settings = settings;
        this.reservation = reservation;
        this.active = active;
        this.clock = clock;
        if (!present()) {
            active.markBodyReceived();
        }
    }

    @Override
    public boolean present() {
        return request.getLength() > 0
                || request.getHeaders().contains(HttpHeader.TRANSFER_ENCODING);
    }

    @Override
    public void chargeTo(Quota quota, String owner) {
        reservation.join(quota, owner);
        active.setOwnerIfAbsent(owner);
    }

    @Override
    public void reserve(int bytes) {
        reservation.takeBase(bytes);
    }

    @Override
    public <T> T json(Class<T> type) {
        return json.read(bytes(), type);
    }

    @Override
    public byte[] bytes() {
        if (read != null) {
            return read;
        }
        Limits.Bodies limits = settings.limits().bodies();
        byte[] body = whole(limits.jsonBytesMax());
        int values = JsonSize.values(body);
        if (values > limits.valuesMax()) {
            throw HedgerowException.of(
                    Failure.REQUEST_TOO_LARGE,
                    "The request body has more than %,d values: split it into several requests"
                            .formatted(limits.valuesMax()),
                    Map.of("valuesMax", limits.valuesMax()));
        }
        reservation.take(JsonSize.memory(values));
        read = body;
        return body;
    }

    @Override
    public byte[] whole(long bytesMax) {
        var minimumRate =
                new Body.MinimumRate(Long.MAX_VALUE, settings.limits().timeouts().transfer());
        var body = new ByteArrayOutputStream();
        try (InputStream in = limited(bytesMax, minimumRate)) {
            int size =
                    request.getLength() < 0 ? PART : (int) Math.min(PART, request.getLength() + 1);
            byte[] part;
            do {
                // A part of the known length and one more byte finds the end without a large
                // buffer.
                part = in.readNBytes(size);
                // the buffer grows by copying
                reservation.take(2L * part.length);
                body.write(part);
            } while (part.length == size);
            active.markBodyReceived();
            return body.toByteArray();
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_REQUEST,
                    "The request body was cut off: send the request again");
        }
    }

    @Override
    public InputStream stream() {
        Limits limits = settings.limits();
        return limited(
                limits.bodies().uploadBytesMax(),
                new Body.MinimumRate(PART, limits.timeouts().transfer()));
    }

    private InputStream limited(long bytesMax, Body.MinimumRate minimumRate) {
        if (request.getLength() > bytesMax) {
            throw Body.tooLarge(bytesMax);
        }
        return new Body(Content.Source.asInputStream(request), bytesMax, minimumRate, clock);
    }

    @Override
    public Form form(String filePart) {
        long bytesMax = settings.limits().bodies().uploadBytesMax();

        String type = String.valueOf(request.getHeaders().get(HttpHeader.CONTENT_TYPE));
        MultiPartConfig config =
                new MultiPartConfig.Builder()
                        .location(settings.folder())
                        .maxParts(PARTS_MAX)
                        .maxSize(bytesMax)
                        .maxPartSize(bytesMax)
                        .maxMemoryPartSize(FIELD_BYTES_MAX)
                        .useFilesForPartsWithoutFileName(false)
                        .build();
        var claim = DiskClaim.of(active.owner().orElse(""), settings.folder());
        try {
            Content.Source body = Content.Source.from(charged(stream(), type, claim));
            return form(MultiPartFormData.getParts(body, request, type, config), filePart, claim);
        } catch (RuntimeException e) {
            claim.close();
            // otherwise Jetty requests the form again after the call, and fails
            request.removeAttribute(MultiPartFormData.class.getName());
            throw unreadable(e);
        }
    }

    /**
     * Jetty stores the parts of a form itself, so they are charged as it reads them: all bytes to
     * the disk, and the beginning of each part, which it may keep, to memory.
     */
    private InputStream charged(InputStream body, String type, DiskClaim claim) {
        byte[] delimiter =
                ("\n--" + MultiPart.extractBoundary(type)).getBytes(StandardCharsets.US_ASCII);
        return new FilterInputStream(body) {
            private int matched;
            private long ofPart;

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                // Jetty keeps a whole buffer for each read, however little it holds.
                int count = in.readNBytes(bytes, offset, length);
                int kept = 0;
                for (int i = offset; i < offset + count; i++) {
                    // Beyond the size of a field, only a delimiter matters.
                    if (matched == 0 && ofPart >= FIELD_BYTES_MAX) {
                        while (i + 1 < offset + count && bytes[i] != '\n') {
                            i++;
                        }
                    }
                    kept += ofPart++ < FIELD_BYTES_MAX ? 1 : 0;
                    matched =
                            bytes[i] == delimiter[matched] ? matched + 1 : bytes[i] == '\n' ? 1 : 0;
                    if (matched == delimiter.length) {
                        matched = 0;
                        ofPart = 0;
                    }
                }
                reservation.take(kept);
                try {
                    claim.add(count);
                } catch (IOException e) {
                    throw HedgerowException.ofFile(e, "Cannot store the uploaded files");
                }
                return count == 0 && length > 0 ? -1 : count;
            }
        };
    }

    /** The file of a part. A small part is in memory, and gets a copy. */
    private Path onDisk(MultiPart.Part part, List<Path> copies) {
        if (part instanceof MultiPart.PathPart stored) {
            return stored.getPath();
        }
        try (InputStream content = Content.Source.asInputStream(part.createContentSource())) {
            copies.add(Files.createTempFile(settings.folder(), "part", ".tmp"));
            return Files.write(copies.getLast(), content.readAllBytes());
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e, "Cannot store the uploaded file %s".formatted(part.getFileName()));
        }
    }

    private Form form(MultiPartFormData.Parts parts, String filePart, DiskClaim claim) {
        var copies = new ArrayList<Path>();
        var form =
                new Form(() -> {
                    try (claim;
                            parts) {
                        copies.forEach(DurableFiles::delete);
                    }
                });
        try {
            for (MultiPart.Part part : parts) {
                String name = part.getName();
                String file = part.getFileName();
                if (filePart.equals(name)) {
                    if (file == null || file.isEmpty()) {
                        throw Call.invalid(
                                "The form part '%s' must have a file name".formatted(name));
                    }
                    form.add(
                            new Form.File(
                                    file,
                                    part.getLength(),
                                    () -> Content.Source.asInputStream(part.createContentSource()),
                                    () -> onDisk(part, copies)));
                } else if (name != null) {
                    form.add(name, part.getContentAsString(StandardCharsets.UTF_8));
                }
            }
            return form;
        } catch (RuntimeException e) {
            form.close();
            throw e;
        }
    }

    /** The error of a body that cannot be read. Jetty wraps the errors of the limits. */
    private static HedgerowException unreadable(RuntimeException e) {
        Throwable cause = e;
        while (!(cause instanceof HedgerowException) && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause instanceof HedgerowException refused
                ? refused
                : HedgerowException.causedBy(
                        e,
                        Failure.INVALID_REQUEST,
                        "Cannot read the multipart form: %s".formatted(cause.getMessage()));
    }
}
