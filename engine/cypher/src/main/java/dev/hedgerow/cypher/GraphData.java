package dev.hedgerow.cypher;

import dev.hedgerow.cypher.join.FilteredNeighbours;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.IndexDefinition;
import dev.hedgerow.search.Searcher;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The engine's storage interface: one snapshot of a graph, which changes only through its {@link
 * #writer()}. Nodes and relationships have separate id spaces, starting at 0. The implementation
 * assigns the ids, which are valid in this snapshot only and never leave a query.
 *
 * <p>Property values are Boolean, Long, Double, BigDecimal, String, List, Map, the types of {@code
 * java.time} and the value types of this package. Absent properties are null.
 */
public interface GraphData extends EntityReader {
    /** Stands for null where a node or relationship is expected. */
    long NONE = -1;

    /** The names that the graph knows. */
    GraphVocabulary vocabulary();

    /**
     * The nodes whose labels satisfy a condition.
     *
     * @param labels can be asked often, with the labels of a node
     */
    NodeSet nodes(Predicate<Set<String>> labels);

    /** The relationships whose type satisfies a condition; it gets a set with the type. */
    RelationshipSet relationships(Predicate<Set<String>> types);

    /**
     * A hash of the rough sizes of all types. Versions of one schema that have the same one can
     * share their plans.
     */
    default long statisticsClass() {
        return 0;
    }

    /**
     * Searches this version, with its own changes so far. All entities with the labels of the index
     * join the read set, since each affects the ranking.
     */
    default Searcher searcher(IndexDefinition index, ResourceAccount account) {
        throw CypherError.UNSUPPORTED.of("This graph does not support full-text or vector search.");
    }

    /** Changes this version; empty when it is read-only. */
    default Optional<GraphWriter> writer() {
        return Optional.empty();
    }

    /**
     * Fails if an entity can have values that this view lacks. A procedure calls it before it
     * replaces the entity with a copy.
     */
    default void requireWhole(boolean isNode, long entity) {}

    /** Some nodes. */
    interface NodeSet extends EntitySet {
        /** Whether these properties include a key: it is never null, and no two nodes share it. */
        default boolean isKey(Set<String> properties) {
            return false;
        }
    }

    /** Some relationships. */
    interface RelationshipSet extends EntitySet {
        /** How many relationships lead from a node to the same node. */
        default long loops(long node) {
            var relationships = new long[ValueVector.CAPACITY];
            var nodes = new long[ValueVector.CAPACITY];
            NeighbourCursor cursor = neighbours(Direction.OUTGOING);
            cursor.open(node);
            long loops = 0;
            int count = cursor.next(relationships, nodes, 0);
            while (count > 0) {
                for (int i = 0; i < count; i++) {
                    loops += nodes[i] == node ? 1 : 0;
                }
                count = cursor.next(relationships, nodes, 0);
            }
            return loops;
        }

        /** About how many relationships lead from some nodes to others. */
        default long size(NodeSet sources, NodeSet targets) {
            return size();
        }

        /**
         * Whether the nodes at the other end always belong to some nodes, so that this need not be
         * checked for each of them.
         */
        default boolean leadsOnlyTo(NodeSet nodes, Direction direction) {
            return false;
        }

        /** The relationships of one node after the other. */
        NeighbourCursor neighbours(Direction direction);

        /** The same for the relationships whose other end is one of some nodes. */
        default NeighbourCursor neighbours(Direction direction, NodeSet others) {
            return new FilteredNeighbours(neighbours(direction), others);
        }
    }

    /**
     * Reads the relationships of a node with the nodes at their other end. A relationship from a
     * node to itself appears once for {@link Direction#BOTH}.
     */
    interface NeighbourCursor {
        void open(long node);

        /**
         * Writes the next relationships into both arrays.
         *
         * @param relationships null if only the nodes are needed, which is faster
         * @param from first index to write
         * @return how many were written; less than fit only at the end
         */
        int next(long @Nullable [] relationships, long[] nodes, int from);

        /**
         * Reads the nodes next to several nodes at once, which is faster than one node after the
         * other. A node with a relationship to itself can appear twice.
         *
         * @param of has the nodes, from {@code first} to before {@code last}
         * @param nodes receives the nodes at the other end
         * @param from receives for each of them the index in {@code of}
         * @return how many were written; -1 if this is not possible, for example because they do
         *     not fit
         */
        default int next(long[] of, int first, int last, long[] nodes, int[] from) {
            return -1;
        }

        /** How many relationships the node has; {@link #open} need not be called. */
        long degree(long node);

        /** About the {@link #degree}, to choose between plans. It is not part of a read set. */
        default long estimatedDegree(long node) {
            return degree(node);
        }
    }

    /** Reads one property. Thread-safe. */
    interface PropertyReader {
        @Nullable Object get(long entity);

        /** Whether {@link #read} returns integers or floating-point numbers without objects. */
        default boolean isNumeric() {
            return false;
        }

        /** Reads the property of many entities; null for {@link #NONE}. */
        default void read(long[] entities, int count, ValueVector into) {
            into.begin(ValueVector.Kind.OBJECTS, count);
            for (int i = 0; i < count; i++) {
                into.set(i, entities[i] == NONE ? null : get(entities[i]));
            }
        }

        /**
         * Reads the texts of many entities as codes, which are compared faster.
         *
         * @param into gets a code for each entity, or -1 for null
         * @return null when some values have no code
         */
        default @Nullable TextCodes codes(long[] entities, int count, int[] into) {
            return null;
        }

        /**
         * Finds the entities whose value is a matching string.
         *
         * @param rows gets their indexes in ascending order
         * @return how many there are; -1 if the caller has to compare the values
         */
        default int select(long[] entities, int count, TextMatch match, int[] rows) {
            return -1;
        }
    }
}
