package dev.hedgerow.graph;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.OpenRow;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An entity or property that both branches changed differently.
 *
 * @param id names the conflict in a resolution, and is the same in every preview
 * @param entity the node or relationship
 * @param property empty if one side deleted the entity and the other changed it
 * @param base the merge base
 * @param ours the target branch
 * @param theirs the merged branch
 * @param digest a hash of the three values; a {@link MergeRequest.Resolution.Decision} applies
 *     while this hash stays the same
 * @param problem one sentence for people
 * @param row in an open graph, the entity on the target branch, or else on the merged branch
 * @param mentions the other rows that the problem or a to-one value names
 * @param choices the resolutions that the target can take
 */
public record MergeConflict(
        String id,
        Kind kind,
        EntityKey entity,
        Optional<String> property,
        Side base,
        Side ours,
        Side theirs,
        String digest,
        String problem,
        Optional<OpenRow> row,
        List<Mention> mentions,
        List<Choice> choices) {
    /** The maximum number of conflicts that a merge or one page of a preview lists. */
    public static final int LISTED_MAX = 1_000;

    /** The kinds of {@link MergeRequest.Resolution.Choice}. */
    public enum Choice {
        OURS,
        THEIRS,
        BASE,
        SUM,
        VALUE
    }

    /** What the two branches have done. */
    public enum Kind {
        /**
         * Both branches gave a property different values, or the same one and either computed it
         * from the old one.
         */
        PROPERTY,
        /**
         * A node may have only one outgoing relationship of a type, and both branches set, moved or
         * deleted it differently. The entity is that node, the property is the type after a colon,
         * and each value is a string that names the target. A value cannot resolve it.
         */
        TO_ONE,
        /**
         * One branch deleted the entity, and the other changed it, created it again or added a
         * relationship to it.
         */
        DELETED_AND_CHANGED,
        /**
         * One branch wrote to a type or property that the other dropped, converted back, or gave a
         * new key.
         */
        DROPPED_AND_CHANGED,
        /**
         * In an open graph, each branch has its own node with the same unique values. No resolution
         * applies: a commit on the merged branch must give its node the id of the target's node.
         */
        DUPLICATE,
        /**
         * In an open graph, a derived id names a different entity on each branch, so a change of
         * one entity would apply to the other. Either one branch deleted and recreated the entity,
         * or both created it and one entity has since lost its identity. Only a resolution that
         * names the conflict applies, and it also covers the relationships of a node. To keep both
         * entities, a commit on the merged branch gives its entity another id.
         */
        ID_COLLISION
    }

    /**
     * One side of a conflict.
     *
     * @param value for whole rows the {@link Node} or {@link Edge}; null for no value
     * @param commit the commit that set the value, also if a merge brought it here. It is empty if
     *     that is unknown, and for a row that never existed. See {@link Commit.ValueOrigin#commit}.
     */
    public record Side(@Nullable Object value, Optional<Commit> commit) {
        /** A side whose commit is not known yet. */
        public static Side of(@Nullable Object value) {
            return new Side(value, Optional.empty());
        }
    }

    /**
     * A row, and the text that stands for it. This module does not know a graph's captions, so the
     * server replaces such texts.
     *
     * @param imported its values in the baseline, which name a node that the graph has deleted
     */
    public record Mention(String text, EntityKey entity, Optional<Node> imported) {
        public Mention(String text, EntityKey entity) {
            this(text, entity, Optional.empty());
        }
    }

    /** The text for the entity, with which the problem begins. */
    public String subject() {
        return row.map(OpenRow::caption).orElseGet(entity::toString);
    }

    /** The same conflict with another sentence. */
    public MergeConflict withProblem(String sentence) {
        return new MergeConflict(
                id, kind, entity, property, base, ours, theirs, digest, sentence, row, mentions,
                choices);
    }

    public MergeConflict withMentions(List<Mention> rows) {
        return new MergeConflict(
                id, kind, entity, property, base, ours, theirs, digest, problem, row, rows,
                choices);
    }

    /** The same conflict with the commits of its sides. */
    public MergeConflict withCommits(
            Optional<Commit> ofBase, Optional<Commit> ofOurs, Optional<Commit> ofTheirs) {
        return new MergeConflict(
                id,
                kind,
                entity,
                property,
                new Side(base.value(), ofBase),
                new Side(ours.value(), ofOurs),
                new Side(theirs.value(), ofTheirs),
                digest,
                problem,
                row,
                mentions,
                choices);
    }

    /**
     * Refuses a resolution of a duplicate, whose id names two nodes.
     *
     * @throws HedgerowException INVALID_REQUEST
     */
    public static void requireResolvable(String id) {
        if (id.matches("Node\\[[0-9a-f-]{36}]=Node\\[[0-9a-f-]{36}]")) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Cannot resolve the duplicate %s by choosing a side: unify the nodes with 'hedgerow branch unify', or change one of them"
                            .formatted(id));
        }
    }
}
