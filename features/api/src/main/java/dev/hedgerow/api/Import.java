package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Records for imports of files: the caller sends files, asks for proposals, and loads the last. */
public final class Import {
    /** The pattern of a dataset's name. */
    public static final String DATASET_NAME = "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$";

    private Import() {}

    /** Which of several rows with the same key counts. */
    public enum RepeatedKey {
        FIRST,
        LAST
    }

    /** What happens to a reference without a node. */
    public enum MissingNode {
        CREATE,
        SKIP
    }

    /** The decimal separator. */
    public enum DecimalMark {
        POINT,
        COMMA
    }

    /**
     * An import whose files were deleted.
     *
     * @param ended its id
     */
    public record ImportEnded(String ended) {}

    /** A file that the server has received. */
    public record ImportFile(String name, long bytes) {}

    /**
     * A request for a proposal.
     *
     * @param graph an existing graph to import into
     * @param files options by file name. Those of a ZIP archive apply to the files in it
     * @param repeated which of several rows with the same key counts. Without it, rows that differ
     *     are rejected
     * @param missing what happens to a reference without a node: it is created with its key, or the
     *     relationship is left out
     * @param on the branch of {@code graph} that gets the rows; main by default
     * @param schema a schema to use. For a new graph, what it lacks is left out. With {@code
     *     graph}, it replaces the graph's schema, and gets what is new in the files
     * @param sync whether the load deletes the rows that this dataset has created and that its
     *     files now lack, in the tables that are sent
     * @param nulls words that mean null in every column, also in strings
     * @param decimalMark the decimal separator for numbers such as 1.605 that can be read both
     *     ways; by default, other values must show it
     * @param sent the number of files that the caller has sent. If the server has another number,
     *     as after a failover, the request fails with {@code not_found}
     * @param by for an open graph, the property that identifies the nodes of a label, or parallel
     *     relationships of a type. The dataset remembers it
     * @param dataset names the series of imports to which the files belong. It stores their
     *     mapping, and the values last read from them as the base of the next merge
     * @param captions by type, the property that names its rows for people. For a graph that
     *     exists, this needs the right to administer it
     * @param answers by the subject of a question, {@code FILE} or {@code FILE.COLUMN}: {@code
     *     dropped}, {@code kept} or {@code renamed:NAME}. A split file has several names, separated
     *     by commas. The dataset remembers them
     */
    public record ImportChoices(
            Optional<String> graph,
            Optional<Map<String, FileChoice>> files,
            Optional<RepeatedKey> repeated,
            @Constraint(byDefault = "CREATE") Optional<MissingNode> missing,
            Optional<String> on,
            Optional<String> schema,
            @Constraint(byDefault = "false") Optional<Boolean> sync,
            Optional<List<String>> nulls,
            Optional<DecimalMark> decimalMark,
            Optional<Integer> sent,
            Optional<Map<String, String>> by,
            @Constraint(pattern = DATASET_NAME, byDefault = "default") Optional<String> dataset,
            Optional<Map<String, String>> captions,
            Optional<Map<String, String>> answers) {}

    /**
     * A question about files whose structure differs from the mapping of their dataset.
     *
     * @param subject the file or column
     * @param text the question, for people
     * @param answers the possible answers, likely renames first
     */
    public record ImportQuestion(String subject, String text, List<ImportAnswer> answers) {}

    /**
     * A possible answer. To give it, add its {@code answers} and {@code dataset} to the request for
     * the proposal.
     *
     * @param text what it means, for people
     * @param option the option of {@code hedgerow import} that gives it
     */
    public record ImportAnswer(
            String text, String option, Map<String, String> answers, Optional<String> dataset) {}

    /**
     * Import options for a file.
     *
     * @param type the type of the rows
     * @param node whether the rows are nodes, also if each only connects two others
     * @param key the columns that identify a row
     * @param ends the columns of the source and the target, to make the rows relationships
     * @param encoding the character encoding of a CSV file, such as {@code windows-1252}; UTF-8 by
     *     default
     * @param separator the CSV field separator: one character, or {@code tab}; by default it is
     *     detected from the first line
     * @param header whether the first line of a CSV file names its columns; by default, this is
     *     inferred from the values
     * @param dateOrder the order of day and month in dates such as 01/02/2026; by default, this is
     *     inferred from other values
     * @param skipBadRows whether rows that cannot be read, or lack their key or an end, are left
     *     out and counted
     * @param names the columns of a CSV file without a header
     * @param padShortRows whether the fields that a row of a CSV file lacks are null; by default,
     *     such a row is an error
     * @param skipLines the number of lines above the header of a CSV file; by default, a title
     *     there is an error
     * @param skipTotals whether the rows of a CSV file with a label such as Total or North Total
     *     are left out; by default, such a row is an error
     * @param dateFormats by column, the pattern of its dates, such as {@code d/M/yy} or {@code
     *     dd-MMM-yyyy HH:mm}; or {@code excel} or {@code excel-time} for Excel's serial numbers
     * @param timeZone the time zone of the times without an offset, such as {@code Europe/Berlin};
     *     by default they are read as UTC, with a note
     */
    public record FileChoice(
            Optional<String> type,
            Optional<Boolean> node,
            Optional<List<String>> key,
            Optional<List<String>> ends,
            Optional<Map<String, ColumnChoice>> columns,
            Optional<String> encoding,
            Optional<String> separator,
            Optional<Boolean> header,
            @Constraint(oneOf = {"dmy", "mdy"}) Optional<String> dateOrder,
            Optional<Boolean> skipBadRows,
            Optional<List<String>> names,
            Optional<Boolean> padShortRows,
            Optional<Integer> skipLines,
            Optional<Boolean> skipTotals,
            Optional<Map<String, String>> dateFormats,
            Optional<String> timeZone) {
        /** The choice of a separator, and of nothing else. */
        public static FileChoice separatedBy(String separator) {
            return new FileChoice(
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(separator),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    /**
     * Import options for a column.
     *
     * @param name the property
     * @param type its type in the schema language. An existing property changes only to {@code
     *     String}
     * @param edge for a column with references, the type of the relationships
     * @param refersTo the type or file whose keys the column has, {@code Type.column} for another
     *     unique column, or empty for none. A new name with a capital letter makes nodes of the
     *     values. Brackets, as in {@code [Person]}, split each string at a bar, a semicolon or a
     *     comma. The column {@code a+b} refers to a composite key, in the order of that key
     */
    public record ColumnChoice(
            Optional<String> name,
            Optional<String> type,
            Optional<String> edge,
            Optional<String> refersTo,
            Optional<Boolean> leftOut) {}

    /**
     * The open graph that some files describe.
     *
     * @param format the detected format, such as "an edge list"
     * @param labels the number of nodes by label
     * @param types the number of relationships by type
     * @param notes what the graph keeps differently from the files
     */
    public record ProposedGraph(
            String format,
            long nodes,
            long relationships,
            Map<String, Long> labels,
            Map<String, Long> types,
            List<String> notes) {}

    /**
     * A request to load the last proposal.
     *
     * @param on a branch that gets the rows directly. If the proposal was for it, its schema gets
     *     what that needs
     * @param dryRun whether the server only reports the changes, and keeps the files
     * @param overwrite whether the files replace all manual edits of their rows, and the dataset
     *     takes ownership of these rows
     * @param take resolves the conflicts that {@code resolutions} does not name: {@code ours} keeps
     *     the graph's side, and {@code theirs} takes that of the files
     * @param resolutions the resolutions for single conflicts, as in a merge
     */
    public record LoadImport(
            String graph,
            @Constraint(byDefault = "false") Optional<Boolean> create,
            @Constraint(max = 4096) Optional<String> message,
            Optional<String> on,
            @Constraint(byDefault = "false") Optional<Boolean> dryRun,
            @Constraint(byDefault = "false") Optional<Boolean> overwrite,
            @Constraint(oneOf = {"manual", "ours", "theirs", "sum"}) Optional<String> take,
            Optional<List<History.Resolution>> resolutions) {}

    /**
     * The result of a load, with the id of the review that it opened.
     *
     * @param review the id of the review; absent for a new graph, with {@code on}, and if the
     *     import changes nothing. If the same files and options already wait in a review, it is
     *     that one, and {@code written} is {@code replayed}
     * @param keptEdits the number of the files' rows that stay corrected or deleted in the graph
     * @param overwrittenEdits the number of rows whose manual edits the files replace
     * @param changesDataset whether the mapping or the baseline changes, which needs a commit even
     *     if no row does
     */
    public record LoadedImport(
            WriteResult written,
            Optional<String> review,
            long keptEdits,
            long overwrittenEdits,
            boolean changesDataset) {}

    /** All datasets of a branch, ordered by name. Imports create at most 100. */
    public record Datasets(String graph, List<Dataset> datasets) {}

    /** A named series of imports. */
    public record Dataset(String name, List<DatasetTable> tables) {}

    /**
     * The mapping of one table.
     *
     * @param name a type or label; empty for the entry that lists the graph files
     * @param key the properties that identify a node, or a relationship among those with the same
     *     ends
     * @param files the names of the files from which it was imported, at most 1,001
     */
    public record DatasetTable(
            String name, boolean ofNodes, List<String> key, List<String> files) {}
}
