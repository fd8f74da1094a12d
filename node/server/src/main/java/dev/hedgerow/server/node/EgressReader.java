package dev.hedgerow.server.node;

import dev.hedgerow.egress.AllowedHosts;
import dev.hedgerow.egress.AllowedLocations;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.egress.S3Service;
import dev.hedgerow.kernel.LocalPaths;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads the settings that allow destinations outside the node. */
record EgressReader(ConfigurationReader reader, Path data) {
    NodeConfiguration.EgressSettings read() {
        var s3 = new S3Service(s3());
        return new NodeConfiguration.EgressSettings(
                hosts(NodeOption.WEBHOOK_HOSTS),
                locations(NodeOption.SOURCE_LOCATIONS, s3),
                locations(NodeOption.EXPORT_LOCATIONS, s3),
                new Egress.Databases(
                        hosts(NodeOption.SOURCE_HOSTS),
                        reader.list(NodeOption.JDBC_DRIVERS).stream()
                                .map(each -> reader.directory(NodeOption.JDBC_DRIVERS, each))
                                .toList(),
                        reader.list(NodeOption.JDBC_PARAMETERS)));
    }

    private AllowedHosts hosts(NodeOption option) {
        return reader.parsed(option, _ -> new AllowedHosts(option.key(), reader.list(option)))
                .orElseGet(() -> new AllowedHosts(option.key(), List.of()));
    }

    private S3Service.Settings s3() {
        boolean hasKey = reader.isSet(NodeOption.S3_ACCESS_KEY);
        if (hasKey != reader.isSet(NodeOption.S3_SECRET_KEY)) {
            reader.reject(
                    hasKey ? NodeOption.S3_ACCESS_KEY : NodeOption.S3_SECRET_KEY,
                    "is half of a key",
                    "set both s3-access-key and s3-secret-key");
        }
        if (!reader.text(NodeOption.S3_REGION).matches("[\\w-]+")) {
            reader.reject(
                    NodeOption.S3_REGION, "is not a region", "use a name such as eu-central-1");
        }
        return new S3Service.Settings(
                reader.isSet(NodeOption.S3_ENDPOINT)
                        ? reader.parsed(NodeOption.S3_ENDPOINT, EgressReader::endpoint)
                        : Optional.empty(),
                reader.text(NodeOption.S3_REGION),
                hasKey
                        ? Optional.of(
                                new S3Service.Key(
                                        reader.text(NodeOption.S3_ACCESS_KEY),
                                        reader.text(NodeOption.S3_SECRET_KEY)))
                        : Optional.empty());
    }

    private static URI endpoint(String url) {
        if (!url.matches("https?://[^@?#\\s]+")) {
            throw new IllegalArgumentException(
                    "expected an http or https URL without user and query");
        }
        return URI.create(url);
    }

    private AllowedLocations locations(NodeOption option, S3Service s3) {
        List<String> entries = reader.list(option);
        var _ =
                folders(
                        option,
                        entries.stream().filter(each -> !AllowedLocations.isS3(each)).toList());
        return reader.parsed(option, _ -> new AllowedLocations(option.key(), entries, s3))
                .orElseGet(() -> new AllowedLocations(option.key(), List.of(), s3));
    }

    /** The data directory has the administrator's token, and the graphs of all tenants. */
    List<Path> folders(NodeOption option, List<String> entries) {
        List<Path> folders = entries.stream().map(each -> reader.directory(option, each)).toList();
        for (Path folder : folders) {
            if (!Files.isDirectory(folder)) {
                reader.reject(option, "%s is not a directory".formatted(folder), "");
            } else if (LocalPaths.real(data).startsWith(LocalPaths.real(folder))
                    || LocalPaths.real(folder).startsWith(LocalPaths.real(data))) {
                reader.reject(
                        option,
                        "%s overlaps the data directory".formatted(folder),
                        "use a directory of its own");
            }
        }
        return folders;
    }
}
