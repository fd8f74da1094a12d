package dev.hedgerow.cypher;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.SameValue;
import java.time.Instant;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The other versions of a statement's graph, as its caller may see them. The procedures {@code
 * hedgerow.diff}, {@code hedgerow.log} and their like ask it. Its methods can block, and throw
 * {@link HedgerowException} to refuse. Each takes the account that pays for its work and can end
 * it.
 */
public interface GraphHistory {
    /** For a graph without versions. */
    GraphHistory NONE = new GraphHistory() {};

    /** The committed version that the statement reads. */
    default Version current() {
        throw absent();
    }

    /**
     * A commit as it is after some erasures.
     *
     * @param epoch grows with each erasure of the graph
     */
    record Version(String commit, long epoch) {}

    /** The changes from the statement's base to its version. */
    default Rows<Change> changes(ResourceAccount account) {
        throw absent();
    }

    /**
     * The changes between two views. A view is an address as a {@code String}, or an {@link
     * Instant} on the statement's branch.
     *
     * @param to empty for the statement's version
     */
    default Rows<Change> diff(Object from, Optional<Object> to, ResourceAccount account) {
        throw absent();
    }

    /**
     * The changes of a node or relationship up to the statement's version, newest first.
     *
     * @param ends of a relationship that this version has, which spares a search
     */
    default Rows<Revision> history(String elementId, Optional<Ends> ends, ResourceAccount account) {
        throw absent();
    }

    /** The commits up to the statement's version, newest first. */
    default Rows<Commit> log(ResourceAccount account) {
        throw absent();
    }

    /** The branches, ordered by name. */
    default Rows<Branch> branches(ResourceAccount account) {
        throw absent();
    }

    private static HedgerowException absent() {
        return HedgerowException.of(
                Failure.INVALID_REQUEST, "Version history is not available for this graph.");
    }

    /** Elements that are read on demand. */
    interface Rows<T> extends AutoCloseable {
        /** The next element; null at the end. */
        @Nullable T next();

        @Override
        default void close() {}

        /**
         * @param page gives the elements after the last one so far; none at the end
         */
        static <T> Rows<T> paged(Function<Optional<T>, List<T>> page) {
            return new Rows<>() {
                private Iterator<T> rest = Collections.emptyIterator();
                private @Nullable T last;

                @Override
                public @Nullable T next() {
                    if (!rest.hasNext()) {
                        rest = page.apply(Optional.ofNullable(last)).iterator();
                    }
                    if (!rest.hasNext()) {
                        return null;
                    }
                    last = rest.next();
                    return last;
                }
            };
        }
    }

    /**
     * What queries read of an entity, without computed vectors.
     *
     * @param labels for a relationship, its type
     * @param types gives the declared type of a property, if it has one
     */
    record State(
            Set<String> labels,
            Map<String, Object> properties,
            Function<String, Optional<?>> types) {
        /** Stands for an entity that does not exist. */
        public static final State NONE = new State(Set.of(), Map.of(), _ -> Optional.empty());

        private boolean agrees(State other, String name) {
            Object own = properties.get(name);
            Object others = other.properties.get(name);
            return Objects.equals(own, others)
                    || (!types.apply(name).equals(other.types.apply(name))
                            && SameValue.test(own, others));
        }
    }

    /** The type of a relationship, and the element ids of its nodes. */
    record Ends(String type, String start, String end) {}

    /**
     * A node or relationship in two versions, of which at least one has it.
     *
     * @param id its element id in the second version, if that has it
     * @param row identifies it in all versions. Its id does not: that changes with the name of its
     *     type, and another type can take this name.
     * @param ends empty for a node
     */
    record Change(
            String id,
            Object row,
            Optional<Ends> ends,
            Optional<State> before,
            Optional<State> after) {
        /** Whether it changes more than the types of values. */
        public boolean isVisible() {
            return !before.map(State::labels).equals(after.map(State::labels))
                    || !changed().isEmpty();
        }

        /** The sorted names of the properties that differ. */
        public List<String> changed() {
            State old = before.orElse(State.NONE);
            State now = after.orElse(State.NONE);
            return Stream.concat(
                            old.properties().keySet().stream(), now.properties().keySet().stream())
                    .distinct()
                    .filter(name -> !old.agrees(now, name))
                    .sorted()
                    .toList();
        }

        /** The change from this one's first version to the second version of a later one. */
        public Change then(Change later) {
            return new Change(later.id, row, later.ends, before, later.after);
        }
    }

    /** An entry of the log. */
    record Commit(String id, Instant time, String actor, String message) {}

    /**
     * A commit with its change of one entity.
     *
     * @param isComplete false if the state before it is older than the retention
     * @param merged for a merge, the commits on other branches that made the change, newest first
     * @param isMergedTruncated whether there are more of those
     * @param author who wrote all of the change; empty if several did, or if that is unknown
     * @param blame by the name of each changed property
     */
    record Revision(
            Commit commit,
            Change change,
            boolean isComplete,
            List<Revision> merged,
            boolean isMergedTruncated,
            Optional<String> author,
            Map<String, Origin> blame) {}

    /** Who wrote a value in which commit, if that is known, and the review that merged it. */
    record Origin(Optional<String> author, Optional<String> commit, Optional<String> review) {}

    /**
     * @param head the commit that its readers see
     */
    record Branch(String name, String head, Optional<String> parent, boolean isProtected) {}
}
