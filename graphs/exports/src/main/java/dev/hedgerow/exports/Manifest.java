package dev.hedgerow.exports;

import dev.hedgerow.kernel.AppliedMigration;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The content of a complete export.
 *
 * @param version of the layout in which it was written
 * @param epoch the erasure epoch of the graph before its rows were read
 * @param files all but the manifest and the log
 * @param migrations the migration records of the commit
 * @param settings those of the graph when the manifest was written
 * @param publication present if later commits follow this export
 */
public record Manifest(
        int version,
        String graph,
        String graphId,
        long epoch,
        String commit,
        Format format,
        List<Table> tables,
        List<File> files,
        List<AppliedMigration> migrations,
        Settings settings,
        Optional<Publication> publication) {
    public static final int VERSION = 2;
    public static final int BYTES_MAX = 16 << 20;

    /** Has the stored queries as rows of JSON, if there are any. */
    public static final String QUERIES_FILE = "queries.jsonl";

    public static final String FILE = "manifest.json";
    public static final String SCHEMA_FILE = "schema.pg";
    static final JsonMapper JSON = new JsonMapper();

    public Manifest {
        Objects.requireNonNull(format);
        Objects.requireNonNull(graph);
        Objects.requireNonNull(graphId);
        Objects.requireNonNull(commit);
        tables = List.copyOf(tables);
        files = List.copyOf(files);
        migrations = List.copyOf(migrations);
        Objects.requireNonNull(settings);
    }

    /**
     * What a clone gets besides the commits of its origin.
     *
     * @param captions by label, the property that names its nodes
     * @param datasets the names of the datasets, whose baselines stay in the origin
     * @param hidden the marks of hidden properties
     */
    public record Settings(
            Map<String, String> captions, List<String> datasets, List<String> hidden) {
        public static final Settings NONE = new Settings(Map.of(), List.of(), List.of());

        public Settings {
            captions = Collections.unmodifiableMap(new TreeMap<>(captions));
            datasets = datasets.stream().sorted().distinct().toList();
            // A stored manifest can lack this field.
            hidden = List.copyOf(Objects.requireNonNullElse(hidden, List.of()));
        }
    }

    /**
     * A file of an export.
     *
     * @param name relative to the manifest, which it cannot leave
     * @param sha256 in hexadecimal
     */
    public record File(String name, long bytes, String sha256) {
        private static final Pattern NAME =
                Pattern.compile("([\\w-]{1,200}/){0,4}[\\w-]{1,200}(\\.\\w{1,9}){1,2}");

        public File {
            if (!NAME.matcher(name).matches() || bytes < 0 || sha256.length() != 64) {
                throw new IllegalArgumentException(
                        "invalid file entry in the export manifest: copy or export the graph again");
            }
        }

        public static File of(String name, byte[] content) {
            return new File(
                    name,
                    content.length,
                    HexFormat.of().formatHex(Digests.sha256().digest(content)));
        }

        /** Fails with ROWS_INVALID unless a copy has this size and checksum. */
        public void verify(Path copy) {
            MessageDigest digest = Digests.sha256();
            try (var out = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
                if (Files.copy(copy, out) != bytes
                        || !HexFormat.of().formatHex(digest.digest()).equals(sha256)) {
                    throw damaged(name, "its size or SHA-256 differs from the manifest");
                }
            } catch (IOException e) {
                throw HedgerowException.ofFile(e, "Cannot read " + name);
            }
        }
    }

    /**
     * What makes an export a publication (docs/internals/sources.md).
     *
     * @param id changes when the publication is replaced, after which its history can be another
     *     one
     * @param sequence counts its manifests
     * @param renewBy when a scheduled publisher will have written the next manifest at the latest
     * @param head the newest commit that readers may see
     * @param isRelease whether readers must not see the commits before the head on their own
     * @param folder has the files of the export
     * @param log consecutive pieces up to the head. It can begin before the export's commit.
     */
    public record Publication(
            String id,
            String tenant,
            long sequence,
            Optional<Instant> renewBy,
            String head,
            boolean isRelease,
            String folder,
            List<LogFile> log) {
        public Publication {
            Objects.requireNonNull(id);
            Objects.requireNonNull(tenant);
            Objects.requireNonNull(head);
            log = List.copyOf(log);
            if (!folder.matches("snapshots/[\\w-]{1,100}/")) {
                throw new IllegalArgumentException(
                        "invalid snapshot directory in the publication's manifest: publish the graph again");
            }
        }
    }

    /**
     * A gzip file with the commits after one and up to another. Each line is a commit of the feed,
     * or a part of one.
     */
    public record LogFile(String after, String upTo, File file) {
        public LogFile {
            Objects.requireNonNull(after);
            Objects.requireNonNull(upTo);
            Objects.requireNonNull(file);
        }
    }

    public Manifest with(Settings current, Publication published) {
        return new Manifest(
                version,
                graph,
                graphId,
                epoch,
                commit,
                format,
                tables,
                files,
                migrations,
                current,
                Optional.of(published));
    }

    public byte[] encode() {
        return JSON.writeValueAsBytes(this);
    }

    /** The failure for an export that does not match its manifest. */
    public static HedgerowException damaged(String place, String problem) {
        return HedgerowException.of(
                Failure.ROWS_INVALID,
                "The export is damaged at %.300s: %s. Copy or export it again"
                        .formatted(place, problem));
    }

    /** The format of the parts. It prints as their file extension. */
    public enum Format {
        PARQUET,
        CSV;

        /**
         * @throws HedgerowException INVALID_REQUEST
         */
        public static Format parse(String name) {
            return Stream.of(values())
                    .filter(each -> each.toString().equals(name))
                    .findFirst()
                    .orElseThrow(() ->
                            HedgerowException.of(
                                    Failure.INVALID_REQUEST,
                                    "Unknown table format '%.40s': expected parquet or csv"
                                            .formatted(name)));
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }

        String part(String folder, int number) {
            return String.format(Locale.ROOT, "%s/part-%05d.%s", folder, number, this);
        }
    }

    /**
     * The files of one type.
     *
     * @param label the name in Cypher, which the pairs of a relationship type share
     * @param ends the node types of a relationship's source and target; empty for nodes
     * @param ids the columns with the id of a node, or with those of the ends and then the
     *     generated id of a relationship
     */
    public record Table(
            String type,
            String label,
            List<String> ends,
            List<String> ids,
            String folder,
            int parts,
            long rows) {
        public Table {
            Objects.requireNonNull(type);
            ends = List.copyOf(ends);
            ids = List.copyOf(ids);
        }
    }

    public long rows() {
        return tables.stream().mapToLong(Table::rows).sum();
    }

    /**
     * @throws HedgerowException INVALID_REQUEST if the directory is not a complete export
     */
    public static Manifest read(Path folder) {
        try {
            return parse(Files.readAllBytes(folder.resolve(FILE)));
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_REQUEST,
                    "%s is a directory, but not a complete export: it has no valid %s"
                            .formatted(folder, FILE));
        }
    }

    /** Decodes a manifest of any release and from any source, or fails with ROWS_INVALID. */
    public static Manifest parse(byte[] json) {
        record Header(Optional<Integer> version) {}
        try {
            int version =
                    Optional.ofNullable(JSON.readValue(json, Header.class))
                            .flatMap(Header::version)
                            .orElse(0);
            if (version < 1 || version > VERSION) {
                throw HedgerowException.of(
                        Failure.ROWS_INVALID,
                        "The version of %s must be 1 to %d, got %d: upgrade Hedgerow, or export the graph with this release"
                                .formatted(FILE, VERSION, version));
            }
            return version == 1 ? ofVersion1(json) : JSON.readValue(json, Manifest.class);
        } catch (JacksonException _) {
            throw damaged(FILE, "it is not a valid manifest");
        }
    }

    /** Version 1 of the manifest has neither migration records nor settings. */
    private static Manifest ofVersion1(byte[] json) {
        ObjectNode fields = JSON.readValue(json, ObjectNode.class);
        fields.putArray("migrations");
        fields.set("settings", JSON.valueToTree(Settings.NONE));
        return JSON.treeToValue(fields, Manifest.class);
    }
}
