package dev.hedgerow.client.http;

import dev.hedgerow.api.ArchiveEndpoints;
import dev.hedgerow.api.ArchiveEndpoints.ExportRequest;
import dev.hedgerow.api.Problem;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.kernel.Failure;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Unpacks the archive of an export while it arrives. */
public final class ExportArchive {
    private static final Pattern NAME =
            Pattern.compile("((nodes|edges)/[\\w-]+/)?[\\w-]+\\.[a-z]+");

    private ExportArchive() {}

    /** Returns the commit. The manifest comes last, so a directory without one is incomplete. */
    public static String download(
            Transport transport, ExportRequest request, Path folder, LongConsumer progress) {
        String[] existing = folder.toFile().list();
        if (Files.exists(folder) && (existing == null || existing.length > 0)) {
            throw ClientException.local(
                    Failure.ALREADY_EXISTS,
                    "%s is not an empty directory: export to a new one".formatted(folder));
        }
        HttpResponse<InputStream> response =
                transport.stream(
                        transport
                                .request(ArchiveEndpoints.EXPORT, request)
                                .header("Accept", "application/zip"));
        try (var archive = new ZipInputStream(response.body())) {
            long bytes = 0;
            for (ZipEntry entry = archive.getNextEntry();
                    entry != null && NAME.matcher(entry.getName()).matches();
                    entry = archive.getNextEntry()) {
                if (entry.getName().equals("problem.json")) {
                    throw ClientException.of(
                            200, Json.MAPPER.readValue(archive.readAllBytes(), Problem.class));
                }
                Path file = folder.toAbsolutePath().resolve(entry.getName());
                Files.createDirectories(Objects.requireNonNull(file.getParent()));
                bytes += Files.copy(archive, file);
                progress.accept(bytes);
                if (entry.getName().equals("manifest.json")) {
                    response.body().transferTo(OutputStream.nullOutputStream());
                    return Transport.header(response, "Hedgerow-Commit").orElse("");
                }
            }
            throw new EOFException("the response has no manifest");
        } catch (IOException e) {
            throw ClientException.local(
                    Failure.INPUT_OUTPUT,
                    "The export in %s is incomplete (%s): delete it and export again"
                            .formatted(folder, e.getMessage()),
                    e);
        }
    }
}
