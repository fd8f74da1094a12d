package dev.hedgerow.files;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the path of a file says about its table, in the layout of Apache Hive, which Spark, DuckDB
 * and Arrow write too: {@code sales/region=north/part-0.parquet}.
 *
 * <p>A <i>part</i> is a file whose name is only a number or the id of a job. Its table is the
 * nearest directory that is neither a partition nor a number. Paths have slashes.
 */
public final class Parts {
    private static final Pattern PART =
            Pattern.compile(
                    "(?is)part[-_.]([mr]-)?[0-9].*|[0-9]+_part_[0-9].*"
                            + "|((part|data)[-_])?[0-9a-f]{8}(-?[0-9a-f]{4}){4}[0-9a-f]{8}.*"
                            + "|(data_[0-9]{1,3}(_[0-9_]+)?|[0-9][-0-9_]*)(\\.[a-z][a-z0-9.]*)?");

    private static final Pattern NUMBER = Pattern.compile("[0-9][-0-9_]*");

    private static final Set<String> NULLS = Set.of("__HIVE_DEFAULT_PARTITION__", "NULL");

    private static final Map<String, Pattern> LOGS =
            Map.of(
                    "Delta Lake", Pattern.compile("(^|/)_delta_log/"),
                    "Apache Hudi", Pattern.compile("(^|/)\\.hoodie/"),
                    "Apache Iceberg", Pattern.compile("(^|/)metadata/[^/]*\\.metadata\\.json"));

    /** Writers such as Spark mark unfinished and auxiliary files with a point or an underscore. */
    private static final Pattern HIDDEN = Pattern.compile("(?s)(.*/)?[._].*");

    /** macOS keeps the attributes of a file in one whose name begins with {@code ._}. */
    private static final Pattern DATA =
            Pattern.compile(
                    "(?is)(?!(.*/)?\\._).*\\.(csv|tsv|jsonl|ndjson|json|parquet|pq)(\\.gz|\\.zst)?");

    private Parts() {}

    /** Whether a file is left out when its directory or archive is imported. */
    public static boolean isHidden(String relativePath) {
        return HIDDEN.matcher(relativePath).matches();
    }

    /** Whether a file is {@linkplain #isHidden hidden}, but named like one with rows. */
    public static boolean isHiddenData(String relativePath) {
        return isHidden(relativePath) && DATA.matcher(relativePath).matches();
    }

    /** The note for the {@linkplain #isHiddenData hidden data} among some paths. */
    public static Optional<String> hiddenNote(List<String> relativePaths) {
        List<String> hidden = relativePaths.stream().filter(Parts::isHiddenData).toList();
        return hidden.stream().findFirst().map(first -> hiddenNote(hidden.size(), first));
    }

    /** The note for a number of hidden data files, with the path of one. */
    public static String hiddenNote(int files, String example) {
        return "Left out %,d hidden file%s, such as %.300s: to read one, remove the . or _ that hides it"
                .formatted(files, files == 1 ? "" : "s", example);
    }

    /** The directories of a path that are not partitions. */
    public static List<String> otherDirectories(String path) {
        List<String> segments = List.of(path.split("/", -1));
        return segments.subList(0, segments.size() - 1).stream()
                .filter(each -> !isPartition(each))
                .toList();
    }

    /** The note for files whose directories may be partitions without the name of a column. */
    public static String partitionNote(String tables) {
        return tables
                + ": the names of the directories become no column; if they are partitions, name them COLUMN=VALUE";
    }

    public static boolean isPart(String path) {
        return PART.matcher(path.substring(path.lastIndexOf('/') + 1)).matches();
    }

    /**
     * The name of a file in an import: the end of its path, with the directories of its table and
     * its partitions. For other files, it is the last segment.
     */
    public static String name(String path) {
        List<String> segments = List.of(path.split("/", -1));
        int first = tableIndex(segments);
        while (first > 0 && isPartition(segments.get(first - 1))) {
            first--;
        }
        return String.join("/", segments.subList(first, segments.size()));
    }

    /** The directory of a part's table, or else the last segment. */
    public static String table(String path) {
        List<String> segments = List.of(path.split("/", -1));
        return segments.get(tableIndex(segments));
    }

    /** The {@linkplain #table tables} of some files, for people. */
    public static String tables(List<String> paths) {
        return paths.stream().map(Parts::table).distinct().collect(Collectors.joining(", "));
    }

    private static int tableIndex(List<String> segments) {
        int last = segments.size() - 1;
        for (int at = isPart(segments.getLast()) ? last - 1 : -1; at >= 0; at--) {
            String directory = segments.get(at);
            if (!isPartition(directory) && !NUMBER.matcher(directory).matches()) {
                return directory.matches("\\.{0,2}") ? last : at;
            }
        }
        return last;
    }

    private static boolean isPartition(String directory) {
        return directory.indexOf('=') > 0;
    }

    /** The directories of a path that are partitions, such as {@code region=north}. */
    public static List<String> partitions(String path) {
        var directories = new ArrayList<>(List.of(path.split("/", -1)));
        directories.removeLast();
        return directories.stream().filter(Parts::isPartition).toList();
    }

    /** The columns of the {@link #partitions}, with their values. */
    public static Map<String, @Nullable String> columns(String path) {
        var columns = new LinkedHashMap<String, @Nullable String>();
        for (String partition : partitions(path)) {
            String[] sides = partition.split("=", 2);
            boolean isNull = sides[1].isEmpty() || NULLS.contains(sides[1]);
            columns.put(decoded(sides[0]), isNull ? null : decoded(sides[1]));
        }
        return columns;
    }

    /** Writers use percent-encoding, in which a plus does not stand for a space. */
    private static String decoded(String text) {
        return URLDecoder.decode(
                text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"),
                StandardCharsets.UTF_8);
    }

    /**
     * Rejects a file of the log of a table format. Only that log says which of the table's files
     * are current, so reading all of them would bring deleted rows back.
     *
     * @throws HedgerowException ROWS_INVALID with the name of the format
     */
    public static void rejectLog(String path) {
        LOGS.forEach((format, log) -> {
            if (log.matcher(path).find()) {
                throw HedgerowException.of(
                        Failure.ROWS_INVALID,
                        "Cannot read a table of %s, whose files can have deleted rows, and to which %.300s belongs: write its current rows to plain Parquet files, and use those"
                                .formatted(format, path));
            }
        });
    }
}
