package dev.hedgerow.egress;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.LocalPaths;
import dev.hedgerow.kernel.Platform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directories and S3 prefixes that one setting of the server allows, with all that is below
 * them. Thread-safe.
 */
public final class AllowedLocations {
    private static final int ADDRESS_MAX = 900;

    private final String setting;
    private final List<Path> folders = new ArrayList<>();
    private final List<BucketLocation> buckets = new ArrayList<>();
    private final S3Service s3;

    /**
     * @param setting its name, for messages
     * @param entries directories, and {@code s3://BUCKET/PREFIX}
     * @throws HedgerowException INVALID_REQUEST for a malformed entry
     */
    public AllowedLocations(String setting, List<String> entries, S3Service s3) {
        this.setting = setting;
        this.s3 = s3;
        for (String entry : entries) {
            if (isS3(entry)) {
                buckets.add(BucketLocation.parse(entry, s3));
            } else {
                folders.add(Path.of(entry).toAbsolutePath());
            }
        }
    }

    /** Allows only directories. */
    public static AllowedLocations folders(String setting, List<Path> folders) {
        return new AllowedLocations(
                setting,
                folders.stream().map(Path::toString).toList(),
                new S3Service(S3Service.Settings.DEFAULT));
    }

    /** Allows exactly one address, which the operator has named in a request. */
    public AllowedLocations only(String address) {
        return new AllowedLocations(setting, List.of(address), s3);
    }

    public static boolean isS3(String address) {
        return address.startsWith("s3://");
    }

    /**
     * Checks an address without reading it.
     *
     * @param address an absolute path, or {@code s3://BUCKET/PREFIX}
     * @throws HedgerowException INVALID_REQUEST; FORBIDDEN; INVALID_CONFIGURATION if the allowed
     *     directory is missing
     */
    public Location open(String address) {
        if (address.length() > ADDRESS_MAX
                || address.indexOf(0) >= 0
                || !(isS3(address) || Platform.isAbsolute(address))) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "A location must be an absolute path or s3://BUCKET/PREFIX, of at most %d characters"
                            .formatted(ADDRESS_MAX));
        }
        if (!isS3(address)) {
            return new FolderLocation(require(Path.of(address).normalize()), this);
        }
        BucketLocation location = BucketLocation.parse(address, s3);
        if (buckets.stream().noneMatch(allowed -> allowed.contains(location))) {
            throw forbidden(address);
        }
        return location;
    }

    /**
     * The path without symbolic links, if that is in an allowed directory now. It need not exist.
     */
    public Optional<Path> real(Path path) {
        if (!hasAllowedRoot(path)) {
            return Optional.empty();
        }
        Path real = LocalPaths.real(path.toAbsolutePath().normalize());
        return folders.stream()
                        .anyMatch(folder ->
                                Files.isDirectory(folder)
                                        && real.startsWith(LocalPaths.real(folder)))
                ? Optional.of(real)
                : Optional.empty();
    }

    /**
     * Whether a caller's path may be looked up at all. For a UNC path, Windows would connect to its
     * host, and offer the server's credentials.
     */
    public boolean hasAllowedRoot(Path path) {
        Path root = path.toAbsolutePath().getRoot();
        return folders.stream()
                .anyMatch(folder ->
                        Objects.equals(root, folder.getRoot())
                                || Objects.equals(root, LocalPaths.real(folder).getRoot()));
    }

    Path require(Path path) {
        return real(path).orElseThrow(() -> refusal(path));
    }

    /** An allowed directory is never created: it would hide that a disk is not mounted. */
    private HedgerowException refusal(Path path) {
        for (Path folder : folders) {
            if (hasAllowedRoot(path)
                    && !Files.isDirectory(folder)
                    && LocalPaths.real(path).startsWith(LocalPaths.real(folder.normalize()))) {
                return HedgerowException.of(
                        Failure.INVALID_CONFIGURATION,
                        "The directory %s of the setting %s is missing. The server's operator can mount its disk, or create it"
                                .formatted(folder, setting));
            }
        }
        return forbidden(path.toString());
    }

    private HedgerowException forbidden(String address) {
        return HedgerowException.of(
                Failure.FORBIDDEN,
                "The location %s is not allowed. The server's operator can allow it with the setting %s"
                        .formatted(address, setting));
    }

    /**
     * Some S3 servers resolve dot segments and decode a key twice, which would leave the prefix.
     */
    static String relative(String name) {
        String decoded = name.replaceAll("(?i)%2e", ".").replaceAll("(?i)%2f|%5c|\\\\", "/");
        for (String part : decoded.split("/", -1)) {
            if (part.isEmpty()
                    || part.equals(".")
                    || part.equals("..")
                    || part.chars().anyMatch(Character::isISOControl)) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "The path '%.200s' must not contain an empty segment, '.', '..' or a control character"
                                .formatted(name));
            }
        }
        return name;
    }

    static List<Location.File> listed(Location location, Stream<Location.File> files) {
        List<Location.File> all =
                files.limit(Location.FILES_MAX + 1L)
                        .sorted(Comparator.comparing(Location.File::name))
                        .toList();
        if (all.size() > Location.FILES_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "%s has more than %,d files: name a directory below it"
                            .formatted(location, Location.FILES_MAX));
        }
        return all;
    }

    /** Whether both allow any location. */
    public boolean overlaps(AllowedLocations other) {
        return covers(other) || other.covers(this);
    }

    private boolean covers(AllowedLocations other) {
        return other.folders.stream().anyMatch(each -> real(each).isPresent())
                || other.buckets.stream()
                        .anyMatch(each -> buckets.stream().anyMatch(own -> own.contains(each)));
    }
}
