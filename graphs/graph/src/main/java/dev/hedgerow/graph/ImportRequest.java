package dev.hedgerow.graph;

import dev.hedgerow.files.RowSource;
import dev.hedgerow.schema.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A three-way merge of files into a branch, as one commit. Ours is the branch, theirs the files,
 * and the base what the dataset last read from its files.
 *
 * @param overwrites whether the files replace all manual edits of their rows, which the dataset
 *     then owns
 * @param resolutions by the id of the conflict; each must name one
 * @param otherwise resolves all other conflicts
 * @param limits what it may do to the cardinality constraints of an open graph's reference columns
 */
public record ImportRequest(
        Files files,
        boolean overwrites,
        Map<String, MergeRequest.Resolution> resolutions,
        Optional<MergeRequest.Resolution> otherwise,
        LimitChanges limits,
        boolean isPreview) {

    /** What an import may do to cardinality constraints. */
    public enum LimitChanges {
        NONE,
        WITHDRAW,
        WITHDRAW_AND_DECLARE
    }

    /**
     * The converted files.
     *
     * @param sources opens their rows, again if the branch gets a commit meanwhile
     * @param tables those that the files have, by name. Other tables stay as they are
     * @param syncs whether the rows that these tables lack were removed
     * @param before the mapping by which the files were read; it has no tables for a first import
     * @param after the mapping to store
     */
    public record Files(
            Supplier<List<RowSource>> sources,
            Format format,
            Map<String, Table> tables,
            boolean syncs,
            Dataset before,
            Dataset after) {}

    /** How the sources identify nodes and relationships. */
    public sealed interface Format {
        /** By the keys that the graph stores. */
        record Stored() implements Format {}

        /** By the keys of a typed schema, whose types become the labels of an open graph. */
        record Tables(Schema schema) implements Format {}

        /**
         * Stored rows of another open graph, whose ids only connect relationships with nodes.
         *
         * @param nodeKeys by label, the property that identifies a node
         * @param relationshipKeys by type. Without a key, all values identify a relationship
         */
        record GraphFiles(Map<String, String> nodeKeys, Map<String, String> relationshipKeys)
                implements Format {}
    }

    /**
     * The rules for the rows of one table.
     *
     * @param key the properties that identify a node, or a relationship among parallel ones
     * @param isDropped whether the publisher has dropped the table, so that edited rows stay
     *     without a conflict
     * @param droppedProperties the properties whose columns were dropped, so that edited values
     *     stay likewise
     */
    public record Table(
            Kind kind,
            List<String> key,
            Identity identity,
            boolean isDropped,
            Set<String> droppedProperties) {
        public Table(Kind kind, List<String> key, Identity identity) {
            this(kind, key, identity, false, Set.of());
        }

        public static Table dropped(Kind kind, List<String> key) {
            return new Table(kind, key, Identity.RELIABLE, true, Set.of());
        }
    }

    /** What a table has. */
    public enum Kind {
        /** Nodes, or relationships that are found by their ends and key. */
        ROWS,
        /**
         * Relationships whose key alone identifies them, if no key repeats. Their ends can change.
         */
        MOVABLE,
        /** The relationships of a node's column with one reference. */
        REFERENCE,
        /** The relationships of a node's column with a list of references. */
        REFERENCE_LIST;

        public boolean isReference() {
            return this == REFERENCE || this == REFERENCE_LIST;
        }
    }

    /** Whether a row with a known key and other values is the same entity. */
    public enum Identity {
        /** It is. */
        RELIABLE,
        /** The key is a row number, so only a sync that overwrites may change the row. */
        POSITION,
        /** The inferred key is the two ends, and an earlier file had another name. */
        ENDS,
        /**
         * It is unless its ends differ, because an earlier file had another name and ids can begin
         * again.
         */
        FILE
    }

    /** The outcome of an import or its preview. */
    public sealed interface Outcome {}

    /**
     * The import is committed, or would be.
     *
     * @param effect its head is the new commit, if there is one. It counts by label in an open
     *     graph, and lists changes only for a preview
     * @param keptEdits the number of the files' rows that stay corrected or deleted
     * @param overwrittenEdits the number of rows that lose a manual edit
     * @param schemaSteps the changes of an open graph's rules
     */
    public record Imported(
            LoadRequest.Preview effect,
            long keptEdits,
            long overwrittenEdits,
            boolean changesDataset,
            List<String> schemaSteps)
            implements Outcome {}

    /** Conflicts lack a resolution, and nothing was written. */
    public record Conflicted(MergeOutcome.Conflicts conflicts) implements Outcome {}
}
