package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.write.KeyParser;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store.Version;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a node in the schema versions of its type. A change of the key copies the rows to a type
 * with another number. Two rows are the same node if they had the same values, around that change,
 * in the key properties of either type.
 */
final class NodeIdentity {
    private final GraphContext graph;
    private final TypeHistory schemas;

    NodeIdentity(GraphContext graph, TypeHistory schemas) {
        this.graph = graph;
        this.schemas = schemas;
    }

    /**
     * Parses a key with the schema of main, or else with the newest one that accepts it.
     *
     * @throws HedgerowException INVALID_REQUEST if there is none
     */
    NodeRef parse(EntityKey.NodeKey key, Schema main) {
        HedgerowException first = null;
        for (Schema schema :
                Stream.concat(Stream.of(main), schemas.versions().reversed().stream()).toList()) {
            try {
                return new KeyParser(graph.rows(schema.version())).ref(key);
            } catch (HedgerowException e) {
                first = first == null ? e : first;
            }
        }
        throw Objects.requireNonNull(first);
    }

    /** The subject with the keys that its node has had in other types. */
    Subject complete(Subject subject, long branches, CommitTimestamp upTo) {
        var nodes = new LinkedHashSet<>(subject.nodes());
        List<Integer> types = schemas.numbers(subject.nodes().getFirst().type());
        int start = types.indexOf(subject.nodes().getFirst().type());
        var search = new Search(branches, upTo);
        for (int i = start; i > 0; i--) {
            nodes.addAll(search.linked(nodes, types.get(i), types.get(i - 1)));
        }
        for (int i = start; i + 1 < types.size(); i++) {
            nodes.addAll(search.linked(nodes, types.get(i), types.get(i + 1)));
        }
        List<String> notes =
                types.stream()
                        .filter(type -> nodes.stream().noneMatch(node -> node.type() == type))
                        .map(type -> schemas.of(type).getLast())
                        .map(type ->
                                "Some commits have %s with the key %s, and no node there has matching values. It stays if the change of the key has computed other ones."
                                        .formatted(
                                                type.name(),
                                                type.key().isEmpty()
                                                        ? "of generated ids"
                                                        : type.key().stream()
                                                                .map(Property::name)
                                                                .toList()))
                        .toList();
        return new Subject(subject.description(), List.copyOf(nodes), List.of(), List.of(), notes);
    }

    /** Reads the rows of all branches. */
    private final class Search {
        private final long branches;
        private final CommitTimestamp upTo;

        Search(long branches, CommitTimestamp upTo) {
            this.branches = branches;
            this.upTo = upTo;
        }

        /** The nodes of one type that are the known nodes of another one. */
        List<NodeRef> linked(Set<NodeRef> known, int from, int to) {
            var ours = new ArrayList<Map<String, String>>();
            for (NodeRef node : known) {
                if (node.type() == from) {
                    each(
                            space -> KeyRange.single(space.node(node)),
                            from < to,
                            (_, row) -> ours.add(row));
                }
            }
            var linked = new ArrayList<NodeRef>();
            each(
                    space -> space.nodes(to),
                    to < from,
                    (node, theirs) -> {
                        if (ours.stream()
                                .anyMatch(row ->
                                        haveKey(row, theirs, from) || haveKey(row, theirs, to))) {
                            linked.add(node);
                        }
                    });
            return linked;
        }

        /** Visits one version of each row in each branch: its last or its first one. */
        private void each(
                Function<BranchKeys, KeyRange> rows,
                boolean last,
                BiConsumer<NodeRef, Map<String, String>> visit) {
            for (long branch = 0; branch < branches; branch++) {
                Version chosen = null;
                for (Version version :
                        graph.store()
                                .versions()
                                .scan(rows.apply(new BranchKeys(graph.id(), branch)), upTo)) {
                    if (chosen != null && !chosen.key().equals(version.key())) {
                        visit(chosen, visit);
                        chosen = null;
                    }
                    if (version.value().filter(row -> row.length > 0).isPresent()
                            && (chosen == null || !last)) {
                        chosen = version;
                    }
                }
                if (chosen != null) {
                    visit(chosen, visit);
                }
            }
        }

        /** Values are compared as text, because a conversion can have changed their type. */
        private void visit(Version version, BiConsumer<NodeRef, Map<String, String>> visit) {
            NodeRef node = GraphKeys.node(version.key());
            Map<Integer, @Nullable Object> elements =
                    TypeRowCodec.elements(version.value().orElseThrow());
            var values = new HashMap<String, String>();
            for (EntityType type : schemas.of(node.type())) {
                for (Property property : type.properties()) {
                    Object element = elements.get(property.number());
                    if (element != null) {
                        values.put(
                                property.name(),
                                Tuple.of(
                                                element instanceof Long number
                                                        ? number.toString()
                                                        : element)
                                        .toString());
                    }
                }
            }
            visit.accept(node, values);
        }

        private boolean haveKey(Map<String, String> one, Map<String, String> other, int type) {
            List<Property> key = schemas.of(type).getLast().key();
            return !key.isEmpty()
                    && key.stream()
                            .map(Property::name)
                            .allMatch(name ->
                                    one.containsKey(name)
                                            && Objects.equals(one.get(name), other.get(name)));
        }
    }
}
