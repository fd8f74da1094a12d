package dev.hedgerow.graph;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The Cypher statement that computed the rows of a write, with its read set. The write is refused
 * if a later commit changed what the statement read.
 *
 * @param text the statement with its parameters, to which an idempotency key is bound
 * @param reads what the rows depend on
 */
public record Statement(String text, ReadSet reads) {

    /**
     * The typed changes that a statement computed, for one commit.
     *
     * @param schemaVersion the version that the statement read, and to which the changes conform
     * @param epoch the epoch of the {@link Commit.Lineage} that the statement read
     * @param changes at most one for each entity; not copied, so that a long list can be computed
     *     while it is read, best as {@link ChangeColumns}. An update has the entity before and
     *     after it.
     * @param unchanged the entities that it wrote without effect, which conflict like the others
     * @param message at most 4,096 characters, may be empty
     */
    public record Write(
            Statement statement,
            String branch,
            int schemaVersion,
            long epoch,
            List<Change> changes,
            List<EntityKey> unchanged,
            String message,
            String actor,
            Optional<IdempotencyKey> idempotencyKey) {}

    /**
     * What a statement read to compute the rows of a write. The write is refused with a conflict if
     * a later commit changed any of it.
     *
     * @param at the newest commit that was read
     * @param types node and relationship types whose rows were all read
     * @param entities single nodes and relationships, whether they existed or not
     * @param adjacencies relationships of single nodes
     * @param searches the predicates of searches, which detect phantoms
     */
    public record ReadSet(
            CommitTimestamp at,
            Set<String> types,
            List<EntityKey> entities,
            List<Adjacency> adjacencies,
            List<Search> searches) {
        public ReadSet {
            types = ValueMap.setOf(types);
            entities = List.copyOf(entities);
            adjacencies = List.copyOf(adjacencies);
            searches = List.copyOf(searches);
        }

        /** Returns the union of one or more read sets of the same commit. */
        public static ReadSet union(List<ReadSet> parts) {
            return parts.size() == 1
                    ? parts.getFirst()
                    : new ReadSet(
                            parts.getFirst().at(),
                            parts.stream()
                                    .flatMap(each -> each.types().stream())
                                    .collect(Collectors.toSet()),
                            parts.stream().flatMap(each -> each.entities().stream()).toList(),
                            parts.stream().flatMap(each -> each.adjacencies().stream()).toList(),
                            parts.stream().flatMap(each -> each.searches().stream()).toList());
        }

        /** The number of single entities, adjacencies and sought values. */
        public long size() {
            return entities.size()
                    + adjacencies.size()
                    + searches.stream().mapToLong(Search::size).sum();
        }

        /** The names of the types of which anything was read. */
        public Set<String> touchedTypes() {
            Set<String> touched = new HashSet<>(types);
            entities.forEach(key -> touched.add(key.type()));
            adjacencies.forEach(each -> touched.add(each.edgeType()));
            searches.forEach(each -> touched.add(each.type().name()));
            return touched;
        }

        /** A predicate lock, which detects phantoms (Eswaran et al., CACM 1976). */
        public sealed interface Search {
            EntityType type();

            /** The number of its conflict ranges. */
            int size();

            /**
             * All searches for nodes by one property. The nodes that were found are among the
             * entities of the read set.
             *
             * @param matches whether a typed value, or null, was sought
             * @param values the typed values, if only single values were sought
             */
            record ByValue(
                    NodeType type,
                    Property property,
                    Predicate<@Nullable Object> matches,
                    Optional<List<Object>> values)
                    implements Search {
                @Override
                public int size() {
                    return values.map(List::size).orElse(1);
                }
            }

            /**
             * All scans and searches of an open graph's nodes or relationships.
             *
             * @param scopes cover these scans and searches. Each scope is empty for all rows, a
             *     label, or a label with a property and its canonical value.
             * @param wasScanned whether a scan has returned the entity with an id
             * @param matches whether a scan or a search would return a row
             */
            record ByLabels(
                    EntityType type,
                    Set<List<String>> scopes,
                    Predicate<UUID> wasScanned,
                    Predicate<OpenRow> matches)
                    implements Search {
                @Override
                public int size() {
                    return 2 * scopes.size();
                }
            }
        }

        /**
         * The relationships of one type that leave or enter a node.
         *
         * @param node the key of the node
         */
        public record Adjacency(String edgeType, List<Object> node, boolean outgoing) {
            public Adjacency {
                node = List.copyOf(node);
            }
        }
    }
}
