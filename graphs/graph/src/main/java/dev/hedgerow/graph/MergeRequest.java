package dev.hedgerow.graph;

import dev.hedgerow.graph.storage.CommitRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HeapSize;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A request for a three-way merge into a branch, as one commit.
 *
 * @param from a branch or tag, or the address of a commit, depending on {@code source}
 * @param resolutions by the conflict's id
 * @param otherwise resolves all other conflicts
 * @param ifHeads the merge is refused unless the branches have these heads
 * @param message at most 4,096 characters; empty for a default message with the branch
 * @param part of the branch, if not all of it is merged
 * @param provenance for the log entry; the merge adds the resolvers
 */
public record MergeRequest(
        Source source,
        String from,
        String into,
        Map<String, Resolution> resolutions,
        Optional<Resolution> otherwise,
        Heads ifHeads,
        String message,
        String actor,
        Optional<IdempotencyKey> idempotencyKey,
        Optional<Part> part,
        Commit.Provenance provenance) {
    public MergeRequest(
            Source source,
            String from,
            String into,
            Map<String, Resolution> resolutions,
            Optional<Resolution> otherwise,
            Heads ifHeads,
            String message,
            String actor,
            Optional<IdempotencyKey> idempotencyKey) {
        this(
                source,
                from,
                into,
                resolutions,
                otherwise,
                ifHeads,
                message,
                actor,
                idempotencyKey,
                Optional.empty(),
                Commit.Provenance.NONE);
    }

    public MergeRequest {
        CommitRequest.limitMessage(message);
        resolutions = Collections.unmodifiableMap(new LinkedHashMap<>(resolutions));
    }

    /** What is merged, and against which base. */
    public enum Source {
        /** Merges the commits of a branch or tag since the merge base. */
        BRANCH,
        /** Merges the state before a commit, with that commit as the base. */
        REVERT,
        /** Merges a commit, with the state before it as the base. Later merges ignore this pick. */
        CHERRY_PICK,
        /** The result of a {@link RevertTo}, with the target as the base. Only for previews. */
        EARLIER_STATE;

        /** The action in messages, such as {@code cherry-pick}. */
        public String verb() {
            return switch (this) {
                case BRANCH -> "merge";
                case REVERT, EARLIER_STATE -> "revert";
                case CHERRY_PICK -> "cherry-pick";
            };
        }
    }

    /** The heads that the branches must have. An empty component accepts any head. */
    public record Heads(Optional<CommitTimestamp> from, Optional<CommitTimestamp> into) {
        public static final Heads ANY = new Heads(Optional.empty(), Optional.empty());

        /** A condition only for the target branch. */
        public static Heads into(Optional<CommitTimestamp> head) {
            return new Heads(Optional.empty(), head);
        }
    }

    /**
     * A branch up to one of its commits. Later commits stay unmerged.
     *
     * @param without rows that are merged as if the branch had not changed them. Their changes
     *     still count as merged, so they must be rows that the branch deletes with a later commit.
     */
    public record Part(CommitTimestamp upTo, Set<EntityKey> without) implements HeapSize {
        public Part {
            without = Collections.unmodifiableSet(new LinkedHashSet<>(without));
        }

        @Override
        public long heapBytes() {
            return without.stream().mapToLong(key -> 150 + HeapSize.of(key.toString())).sum();
        }

        public static Part upTo(CommitTimestamp commit) {
            return new Part(commit, Set.of());
        }
    }

    /** A merge without resolutions. */
    public static MergeRequest of(String from, String into, String actor) {
        return new MergeRequest(
                Source.BRANCH,
                from,
                into,
                Map.of(),
                Optional.empty(),
                Heads.ANY,
                "",
                actor,
                Optional.empty());
    }

    public MergeRequest source(Source other) {
        return new MergeRequest(
                other,
                from,
                into,
                resolutions,
                otherwise,
                ifHeads,
                message,
                actor,
                idempotencyKey,
                part,
                provenance);
    }

    public MergeRequest part(Optional<Part> merged) {
        return new MergeRequest(
                source,
                from,
                into,
                resolutions,
                otherwise,
                ifHeads,
                message,
                actor,
                idempotencyKey,
                merged,
                provenance);
    }

    public MergeRequest provenance(Commit.Provenance other) {
        return new MergeRequest(
                source,
                from,
                into,
                resolutions,
                otherwise,
                ifHeads,
                message,
                actor,
                idempotencyKey,
                part,
                other);
    }

    public MergeRequest resolving(Map<String, Resolution> settled) {
        return new MergeRequest(
                source,
                from,
                into,
                settled,
                otherwise,
                ifHeads,
                message,
                actor,
                idempotencyKey,
                part,
                provenance);
    }

    public MergeRequest otherwise(Resolution resolution) {
        return new MergeRequest(
                source,
                from,
                into,
                resolutions,
                Optional.of(resolution),
                ifHeads,
                message,
                actor,
                idempotencyKey,
                part,
                provenance);
    }

    public MergeRequest ifHeads(Heads heads) {
        return new MergeRequest(
                source,
                from,
                into,
                resolutions,
                otherwise,
                heads,
                message,
                actor,
                idempotencyKey,
                part,
                provenance);
    }

    /** Adds the condition that this commit is the head of {@code into}. */
    public MergeRequest ifHead(CommitTimestamp head) {
        return ifHeads(new Heads(ifHeads.from(), Optional.of(head)));
    }

    public MergeRequest message(String text) {
        return new MergeRequest(
                source,
                from,
                into,
                resolutions,
                otherwise,
                ifHeads,
                text,
                actor,
                idempotencyKey,
                part,
                provenance);
    }

    /** Receives the progress of a large merge, and can throw to abort it before the commit. */
    @FunctionalInterface
    public interface Progress {
        /**
         * Receives the row count of the current step about every 10,000 rows, on the merging
         * thread.
         */
        void at(long rows);
    }

    /** The resolution of a conflict. */
    public sealed interface Resolution {
        /** A resolution that does not depend on the values of the conflict. */
        sealed interface Choice extends Resolution {}

        /** Takes the value of the target branch. */
        record Ours() implements Choice {}

        /** Takes the value of the merged branch. */
        record Theirs() implements Choice {}

        /** Takes the value of the merge base. */
        record Base() implements Choice {}

        /**
         * Applies the differences of both sides to a number. As the choice for all conflicts, it
         * leaves those that it cannot sum unresolved.
         */
        record Sum() implements Choice {}

        /** Sets the property to this unparsed value. A conflict of whole rows cannot use it. */
        record Value(@Nullable Object raw) implements Choice, HeapSize {
            @Override
            public long heapBytes() {
                return 16 + HeapSize.of(raw);
            }
        }

        /**
         * A choice for the three values that a conflict had. If the values have changed since, the
         * conflict stays unresolved.
         *
         * @param digest {@link MergeConflict#digest}
         * @param actor who has decided
         */
        record Decision(String digest, Choice choice, String actor)
                implements Resolution, HeapSize {
            @Override
            public long heapBytes() {
                return HeapSize.of(digest) + HeapSize.of(choice) + HeapSize.of(actor);
            }
        }
    }

    /**
     * A request to revert a branch to the nodes and relationships that it had earlier, as one
     * commit.
     *
     * @param at a commit or time in the history of the branch
     * @param ifHead the revert is refused unless this is the newest commit of the branch
     * @param message at most 4,096 characters; empty for a default message
     * @param part the rows to revert, if not all; {@code at} can then be any state that the branch
     *     contains
     * @param revertsChecks whether the checks that the branch has now are reverted too
     * @param keepsSchema whether the present schema stays, also if it has done more than grow
     */
    public record RevertTo(
            String branch,
            ViewAddress at,
            Optional<CommitTimestamp> ifHead,
            String message,
            String actor,
            Optional<IdempotencyKey> idempotencyKey,
            Optional<Set<EntityKey>> part,
            boolean revertsChecks,
            boolean keepsSchema) {
        public RevertTo(
                String branch,
                ViewAddress at,
                Optional<CommitTimestamp> ifHead,
                String message,
                String actor,
                Optional<IdempotencyKey> idempotencyKey) {
            this(
                    branch,
                    at,
                    ifHead,
                    message,
                    actor,
                    idempotencyKey,
                    Optional.empty(),
                    false,
                    false);
        }

        public RevertTo keepingSchema(boolean keeps) {
            return new RevertTo(
                    branch, at, ifHead, message, actor, idempotencyKey, part, revertsChecks, keeps);
        }

        public RevertTo revertingChecks(boolean reverts) {
            return new RevertTo(
                    branch, at, ifHead, message, actor, idempotencyKey, part, reverts, keepsSchema);
        }

        public RevertTo ifHead(Optional<CommitTimestamp> head) {
            return new RevertTo(
                    branch,
                    at,
                    head,
                    message,
                    actor,
                    idempotencyKey,
                    part,
                    revertsChecks,
                    keepsSchema);
        }

        /** The request that previews a revert of all rows. */
        public MergeRequest asMerge() {
            return MergeRequest.of(at.toString(), branch, actor).source(Source.EARLIER_STATE);
        }

        /** A revert without conditions. */
        public static RevertTo of(String branch, ViewAddress at, String actor) {
            return new RevertTo(branch, at, Optional.empty(), "", actor, Optional.empty());
        }
    }
}
