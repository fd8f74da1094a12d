package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A changed row as people and models read it. In all of its texts, backslashes and characters that
 * are invisible or control a display are escaped.
 *
 * @param id names the row within a review
 * @param label the labels, joined by colons, or the relationship type
 * @param nodes the node, or the source and the target of a relationship
 * @param fields the changed properties, or all of a node that the merge joins: the key of a
 *     relationship first, then texts, identifiers and times last
 * @param subject the label and the captions as text
 * @param details the fields on one line. It names all of them. Long values are cut, except those of
 *     checks and stored queries, and some that say little are left out.
 */
public record ChangeView(
        String id,
        String label,
        List<Caption> nodes,
        List<Field> fields,
        String subject,
        String details) {
    /** The row on one line, after the sign of its change. */
    public String line(String op) {
        return "%s %s  %s".formatted(sign(op), subject, details).strip();
    }

    public static String sign(String op) {
        return switch (op) {
            case "insert" -> "+";
            case "delete" -> "-";
            default -> "~";
        };
    }

    /** The one line about the rows that a merge replaces with equal ones. */
    public static String recreated(long rows) {
        return String.format(
                Locale.ROOT,
                "%,d %s deleted and created again with equal values",
                rows,
                rows == 1 ? "row" : "rows");
    }

    /**
     * The name of a node.
     *
     * @param label the node's labels, joined by colons
     * @param key the node's key, present only if another node of the page, or of a review or its
     *     target, has a caption that looks the same
     * @param warning only if the text or a key mixes scripts, such as {@code mixes Latin and
     *     Cyrillic}
     */
    public record Caption(
            String label, String text, Optional<String> key, Optional<String> warning) {}

    /**
     * A property before and after the change; absent where the row has none.
     *
     * @param kind {@code row} stands for the labels, or for what the id was derived from
     * @param words the difference of two texts or long values
     * @param similarity the cosine of two vectors
     * @param kept true for an unchanged property of a node that the merge joins, or of the key of a
     *     changed relationship; otherwise absent
     */
    @SchemaName("ChangedField")
    public record Field(
            String name,
            @Constraint(oneOf = {"row", "text", "value", "vector", "identifier"}) String kind,
            Optional<String> before,
            Optional<String> after,
            Optional<List<Span>> words,
            Optional<Double> similarity,
            Optional<Boolean> kept) {}

    /** A part of a word diff. */
    public record Span(@Constraint(oneOf = {"keep", "insert", "delete"}) String op, String text) {}

    /**
     * A created or deleted node with its relationships, a moved relationship, the same change of
     * many rows, any other row alone, or a change of something besides rows.
     *
     * @param kind {@code rows} includes stored queries and checks. The other kinds come first, have
     *     {@code steps} instead of rows, and cannot be left out. {@code unavailable} says why the
     *     commits of an ended review cannot be compared.
     * @param rows the number of all its rows
     * @param many whether it has the same change of many rows
     * @param recreated whether its rows were deleted and created again with the same element id and
     *     equal values. This group precedes all other rows, has no samples, and is not in the
     *     summary.
     * @param moved whether its rows are pairs: a deleted relationship, then the one that replaces
     *     it
     * @param title what it does; absent for one row or step
     * @param samples its first rows, whose {@code before} and {@code data} lack the vectors
     * @param columns a summary of each property, if the group has more rows than samples or is
     *     {@code many}
     * @param unlistedValues the number of values in properties beyond the limit of 1,000 columns
     * @param text the title, the samples and the columns, formatted for a terminal
     * @param entry in a memory, in place of title, samples and columns
     */
    @SchemaName("ChangeGroup")
    public record Group(
            String id,
            @Constraint(
                            oneOf = {
                                "rows",
                                "schema",
                                "import",
                                "migration",
                                "resolution",
                                "unavailable"
                            })
                    String kind,
            @Constraint(oneOf = {"insert", "update", "delete"}) String op,
            long rows,
            boolean many,
            boolean recreated,
            boolean moved,
            Optional<String> title,
            List<History.Change> samples,
            List<Column> columns,
            long unlistedValues,
            String text,
            Optional<Entry> entry,
            List<Step> steps) {
        /** Whether it consists of rows rather than steps. */
        public boolean hasRows() {
            return steps.isEmpty();
        }
    }

    /**
     * A change of the schema, an import mapping or a migration record, or a conflict's resolution.
     *
     * @param before the declaration in the schema before the merge
     * @param after the declaration afterwards; absent if the summary contains it
     * @param effect what it does to existing rows and queries
     */
    @SchemaName("ChangeStep")
    public record Step(
            String summary,
            Optional<String> before,
            Optional<String> after,
            Optional<String> effect) {}

    /**
     * The values of one property in a group, after the change or before the deletion.
     *
     * @param scope the rows that it describes: empty for the group's own, the type of the
     *     relationships that accompany its nodes, or {@code old} or {@code new} for the halves of
     *     moves. {@code old} also has the values that updates overwrite, if some are rare. {@code
     *     largest changes} has the updates that move a number farthest, each as one text.
     * @param property false if {@code name} is {@code node}, {@code source}, {@code target} or
     *     {@code labels} of the row itself
     * @param rows the number of rows that have it
     * @param total the number of rows in its scope
     * @param distinct the number of distinct values; absent if they were not counted
     * @param values most frequent first. Above 30 distinct values, only the most frequent and the
     *     rare ones.
     * @param min the smallest number, if it has only numbers
     * @param max the largest number
     */
    @SchemaName("ColumnSummary")
    public record Column(
            String scope,
            String name,
            boolean property,
            long rows,
            long total,
            Optional<Integer> distinct,
            List<ValueCount> values,
            Optional<String> min,
            Optional<String> max) {}

    /**
     * A value and its frequency in a column.
     *
     * @param kind {@code text} for a string, which has no quotes
     * @param text the value, truncated with an ellipsis after 300 characters
     * @param rare whether it is at least ten times less frequent than the column's typical value
     * @param change the id of the first row with a rare value, or of a largest change; absent if
     *     the review is too large to select rows
     */
    public record ValueCount(
            @Constraint(oneOf = {"text", "value"}) String kind,
            String text,
            long rows,
            boolean rare,
            Optional<String> change) {}

    /**
     * Identifies a changed row without its properties.
     *
     * @param nodes the node, or the source and the target of a relationship
     * @param text the row on one line, formatted for a terminal
     */
    @SchemaName("ChangeOutline")
    public record Outline(
            String id,
            @Constraint(oneOf = {"insert", "update", "delete"}) String op,
            String label,
            List<Caption> nodes,
            String text) {}

    /**
     * A change as a review's timeline or its stale changes quote it. Long values end in an
     * ellipsis.
     *
     * @param op absent for a group or a conflict
     * @param label that of a row, the title of a group, the kind of a memory's entry, or the id of
     *     a conflict
     * @param nodes the node, or the source and the target of a relationship; otherwise empty
     * @param unlistedFields the number of further fields
     */
    @SchemaName("ChangeQuote")
    public record Quote(
            @Constraint(oneOf = {"insert", "update", "delete"}) Optional<String> op,
            String label,
            List<Caption> nodes,
            List<Field> fields,
            int unlistedFields) {}

    /**
     * One change of a memory, with its whole texts.
     *
     * @param heading the heading under which it is listed: an entity, or why it comes first.
     *     Entries with one heading follow each other.
     * @param text the text after the change; absent if it is deleted
     * @param before the texts that it replaces or deletes
     * @param about the entities of a fact, after the change or before its deletion
     * @param notes whatever else it changes, a sentence each
     * @param warnings why it needs a closer look, a sentence each
     * @param erasable whether the caller can {@code erase} it when leaving it out
     */
    @SchemaName("ReviewEntry")
    public record Entry(
            @Constraint(oneOf = {"fact", "link", "entity"}) String kind,
            String heading,
            Optional<String> text,
            List<String> before,
            List<String> about,
            Optional<String> scope,
            Optional<String> when,
            boolean pinned,
            List<String> notes,
            List<String> warnings,
            boolean erasable) {
        /** This entry for a caller who cannot erase it. */
        public Entry unerasable() {
            return new Entry(
                    kind, heading, text, before, about, scope, when, pinned, notes, warnings,
                    false);
        }
    }

    /**
     * A page of the groups of a review: steps, then rows, deletions first. Every row of the merge
     * is in exactly one. In a memory, the entries come last, and an entity that comes or goes with
     * the entries that name it is in none.
     *
     * @param summary the changes of the whole review by label
     * @param selectionRefusal why no row or group can be left out or commented on
     */
    @SchemaName("ChangeGroupPage")
    public record Groups(
            String fromCommit,
            String intoCommit,
            Map<String, Counts> summary,
            List<Group> groups,
            Optional<String> selectionRefusal,
            Optional<String> next)
            implements Paged {}
}
