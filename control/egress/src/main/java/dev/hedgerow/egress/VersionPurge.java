package dev.hedgerow.egress;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Error;

/**
 * One {@link Location#purge} of a bucket. In a versioned bucket, a deletion only adds a delete
 * marker, and a write keeps the version before it (Amazon S3 API Reference, DeleteObject). The
 * markers go last, because a file without its marker would reappear. It holds two pages of at most
 * 1,000 versions.
 */
final class VersionPurge {
    /** No file has this name. Deleting it shows whether the bucket is versioned. */
    private static final String PROBE = ".hedgerow-versioning";

    /** The version of a file that was written while versioning was off. */
    private static final String UNVERSIONED = "null";

    private static final String CANNOT_DELETE =
            "The server needs the permission s3:DeleteObjectVersion, and no object lock or MFA delete may protect them";

    private final BucketLocation location;
    private final S3Client client;
    private final Predicate<String> names;
    private String continuedKey = "";
    private boolean hasMarkers;
    private boolean leavesOthers;

    VersionPurge(BucketLocation location, S3Client client, Predicate<String> names) {
        this.location = location;
        this.client = client;
        this.names = names.or(PROBE::equals);
    }

    boolean run() {
        try {
            deleteAll(this::earlierVersions);
        } catch (AwsServiceException e) {
            if (!isRefusal(e)) {
                throw e;
            }
            // a bucket without versions needs neither the permission nor the call
            if (isVersioned()) {
                throw refusal(
                        e.awsErrorDetails().errorCode(),
                        "The server needs the permission s3:ListBucketVersions");
            }
            return true;
        }
        if (hasMarkers) {
            deleteAll(page ->
                    page.deleteMarkers().stream()
                            .map(each -> identifier(each.key(), each.versionId())));
        }
        return !leavesOthers;
    }

    /** Services without versions answer 501, or a status below 500. */
    private static boolean isRefusal(AwsServiceException e) {
        return e.statusCode() == 501 || (e.statusCode() < 500 && !e.isThrottlingException());
    }

    private boolean isVersioned() {
        return Boolean.TRUE.equals(
                client.deleteObject(request ->
                                request.bucket(location.bucket()).key(location.prefix() + PROBE))
                        .deleteMarker());
    }

    private boolean isChosen(String key) {
        return names.test(key.substring(location.prefix().length()));
    }

    private Stream<ObjectIdentifier> earlierVersions(ListObjectVersionsResponse page) {
        for (DeleteMarkerEntry marker : page.deleteMarkers()) {
            if (isChosen(marker.key())) {
                hasMarkers = true;
            } else if (Boolean.TRUE.equals(marker.isLatest())) {
                leavesOthers = true;
            }
        }
        var entries = new HashMap<String, Integer>();
        page.versions().forEach(each -> entries.merge(each.key(), 1, Integer::sum));
        page.deleteMarkers().forEach(each -> entries.merge(each.key(), 1, Integer::sum));
        entries.merge(continuedKey, 1, Integer::sum);
        continuedKey = Objects.toString(page.nextKeyMarker(), "");
        return page.versions().stream()
                .filter(each ->
                        Boolean.FALSE.equals(each.isLatest())
                                || (UNVERSIONED.equals(each.versionId())
                                        && entries.getOrDefault(each.key(), 0) > 1
                                        && isSuperseded(each.key())))
                .map(each -> identifier(each.key(), each.versionId()));
    }

    /** SeaweedFS lists a file from before the versioning as the latest, beside its successor. */
    private boolean isSuperseded(String key) {
        try {
            String current =
                    client.headObject(request -> request.bucket(location.bucket()).key(key))
                            .versionId();
            return current != null && !current.equals(UNVERSIONED);
        } catch (NoSuchKeyException _) {
            return true;
        }
    }

    private static ObjectIdentifier identifier(String key, String version) {
        return ObjectIdentifier.builder().key(key).versionId(version).build();
    }

    /**
     * Deletes the selected versions one page behind the listing, because the listing continues from
     * the last version of a page.
     */
    private void deleteAll(Function<ListObjectVersionsResponse, Stream<ObjectIdentifier>> select) {
        List<ObjectIdentifier> due = List.of();
        for (ListObjectVersionsResponse page :
                client.listObjectVersionsPaginator(
                        request -> request.bucket(location.bucket()).prefix(location.prefix()))) {
            delete(due);
            due = select.apply(page).filter(each -> isChosen(each.key())).toList();
        }
        delete(due);
    }

    private void delete(List<ObjectIdentifier> versions) {
        if (versions.isEmpty()) {
            return;
        }
        List<S3Error> errors;
        try {
            errors =
                    client.deleteObjects(request ->
                                    request.bucket(location.bucket())
                                            .delete(all -> all.objects(versions).quiet(true)))
                            .errors();
        } catch (AwsServiceException e) {
            throw isRefusal(e) ? refusal(e.awsErrorDetails().errorCode(), CANNOT_DELETE) : e;
        }
        for (S3Error each : errors) {
            switch (String.valueOf(each.code())) {
                case "NoSuchKey", "NoSuchVersion" -> {}
                case "InternalError", "SlowDown", "ServiceUnavailable" ->
                        throw HedgerowException.of(
                                Failure.UNAVAILABLE,
                                "Cannot purge %s: S3 answered %s. Try again"
                                        .formatted(location, each.code()));
                default -> throw refusal(each.code(), CANNOT_DELETE);
            }
        }
    }

    private HedgerowException refusal(String code, String advice) {
        return HedgerowException.of(
                Failure.FORBIDDEN,
                "The versioned bucket keeps earlier versions of deleted files in %s: S3 answered %s. %s"
                        .formatted(location, code, advice));
    }
}
