package dev.hedgerow.egress;

import static java.net.HttpURLConnection.HTTP_CONFLICT;
import static java.net.HttpURLConnection.HTTP_PRECON_FAILED;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * @param prefix empty, or with a slash at its end
 */
record BucketLocation(String bucket, String prefix, S3Service s3) implements Location {
    private static final Pattern ADDRESS =
            Pattern.compile("s3://([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])(?:/(.+?))?/?");
    private static final int CONDITIONAL_WRITES_MAX = 3;

    static BucketLocation parse(String address, S3Service s3) {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches()) {
            // the address is not quoted, because people put keys into it
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Expected s3://BUCKET/PREFIX with a valid bucket name, and without credentials");
        }
        return new BucketLocation(
                parts.group(1),
                parts.group(2) == null ? "" : AllowedLocations.relative(parts.group(2)) + "/",
                s3);
    }

    boolean contains(BucketLocation other) {
        return bucket.equals(other.bucket) && other.prefix.startsWith(prefix);
    }

    @Override
    public List<Location.File> list() {
        return call(
                "list " + this,
                client -> {
                    var objects =
                            client.listObjectsV2Paginator(
                                            request -> request.bucket(bucket).prefix(prefix))
                                    .contents();
                    return AllowedLocations.listed(
                            this,
                            objects.stream()
                                    .filter(object -> !object.key().endsWith("/"))
                                    .map(this::describe));
                });
    }

    private Location.File describe(S3Object object) {
        return new Location.File(
                object.key().substring(prefix.length()), object.size(), object.eTag());
    }

    @Override
    public InputStream read(String name) {
        String key = prefix + AllowedLocations.relative(name);
        return call(
                "read %s/%s".formatted(this, name),
                client -> client.getObject(request -> request.bucket(bucket).key(key)));
    }

    @Override
    public void write(String name, byte[] content) {
        String key = prefix + AllowedLocations.relative(name);
        var body =
                RequestBody.fromContentProvider(
                        () -> new ByteArrayInputStream(content),
                        content.length,
                        "application/octet-stream");
        var _ =
                call(
                        "write %s/%s".formatted(this, name),
                        client ->
                                client.putObject(request -> request.bucket(bucket).key(key), body));
    }

    /** The messages of a server can quote the access key, so callers see only its error code. */
    private <T> T call(String action, Function<S3Client, T> request) {
        try {
            return request.apply(s3.client());
        } catch (AwsServiceException e) {
            throw HedgerowException.of(
                    e.statusCode() >= 500 || e.isThrottlingException()
                            ? Failure.UNAVAILABLE
                            : Failure.INPUT_OUTPUT,
                    "Cannot %s: S3 answered %d %s. Check the bucket, and the server's s3 settings"
                            .formatted(action, e.statusCode(), e.awsErrorDetails().errorCode()));
        } catch (SdkException | UncheckedIOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.UNAVAILABLE,
                    "Cannot %s: S3 does not answer, or the server has no credentials. Check the server's s3 settings"
                            .formatted(action));
        }
    }

    @Override
    public String toString() {
        return ("s3://" + bucket + "/" + prefix).replaceFirst("/$", "");
    }

    @Override
    public void delete(String name) {
        String key = prefix + AllowedLocations.relative(name);
        var _ =
                call(
                        "delete %s/%s".formatted(this, name),
                        client -> client.deleteObject(request -> request.bucket(bucket).key(key)));
    }

    @SuppressWarnings("ArrayRecordComponent")
    private record Tagged(byte[] content, String tag) {}

    private Optional<Tagged> tagged(String name, int bytesMax) {
        String key = prefix + AllowedLocations.relative(name);
        return call(
                "read %s/%s".formatted(this, name),
                client -> {
                    try (var object =
                            client.getObject(request -> request.bucket(bucket).key(key))) {
                        return Optional.of(
                                new Tagged(object.readNBytes(bytesMax), object.response().eTag()));
                    } catch (NoSuchKeyException _) {
                        return Optional.empty();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
    }

    @Override
    public Optional<byte[]> find(String name, int bytesMax) {
        return tagged(name, bytesMax).map(Tagged::content);
    }

    @Override
    public boolean purge(Predicate<String> names) {
        return call("purge " + this, client -> new VersionPurge(this, client, names).run());
    }

    /**
     * A failed condition does not prove that another writer has won: the SDK repeats a write whose
     * response it has not received, and S3 answers 409 to a write that overlaps another. So the
     * content decides.
     */
    @Override
    public boolean compareAndSet(String name, Optional<byte[]> expected, byte[] content) {
        int bytesMax = Math.max(content.length, expected.map(each -> each.length).orElse(0)) + 1;
        for (int attempts = 0; ; attempts++) {
            Optional<Tagged> found = tagged(name, bytesMax);
            byte[] present = found.map(Tagged::content).orElse(null);
            if (!Arrays.equals(present, expected.orElse(null))) {
                return attempts > 0 && Arrays.equals(present, content);
            }
            if (attempts == CONDITIONAL_WRITES_MAX) {
                throw HedgerowException.of(
                        Failure.UNAVAILABLE,
                        "Cannot write %s/%s: S3 reported a conflict %d times, although the file has not changed. Try again"
                                .formatted(this, name, attempts));
            }
            if (replace(name, found, content)) {
                return true;
            }
        }
    }

    private boolean replace(String name, Optional<Tagged> found, byte[] content) {
        var request = PutObjectRequest.builder().bucket(bucket).key(prefix + name);
        found.ifPresentOrElse(each -> request.ifMatch(each.tag()), () -> request.ifNoneMatch("*"));
        return call(
                "write %s/%s".formatted(this, name),
                client -> {
                    try {
                        var _ = client.putObject(request.build(), RequestBody.fromBytes(content));
                        return true;
                    } catch (AwsServiceException e) {
                        if (e.statusCode() != HTTP_PRECON_FAILED
                                && e.statusCode() != HTTP_CONFLICT) {
                            throw e;
                        }
                        return false;
                    }
                });
    }
}
