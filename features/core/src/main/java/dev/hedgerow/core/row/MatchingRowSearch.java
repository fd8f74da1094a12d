package dev.hedgerow.core.row;

import dev.hedgerow.database.host.RowSearch;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowChange;
import dev.hedgerow.files.RowChange.MatchingRows;
import dev.hedgerow.files.RowChange.OneRow;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.Statement.ReadSet;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Values;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Replaces changes of matching rows by one row for each node or relationship that matches. */
final class MatchingRowSearch {
    private static final int PAGE = 1_000;

    /** More searches and nodes than this count as a read of their whole type. */
    private static final int NARROW_MAX = 1_000;

    private final GraphView view;
    private final List<Row> rows = new ArrayList<>();
    private final Set<String> types = new HashSet<>();
    private final List<EntityKey> entities = new ArrayList<>();
    private final List<ReadSet.Search> searches = new ArrayList<>();

    private MatchingRowSearch(GraphView view) {
        this.view = view;
    }

    /** Rows, and what was searched for them. */
    public record Found(List<Row> rows, ReadSet reads) {}

    public static Found find(GraphView view, List<RowChange> changes) {
        var search = new MatchingRowSearch(view);
        for (RowChange change : changes) {
            switch (change) {
                case OneRow(Row row) -> search.rows.add(row);
                case MatchingRows matching -> search.add(matching);
            }
        }
        var reads =
                new ReadSet(
                        view.commit(), search.types, search.entities, List.of(), search.searches);
        return new Found(search.rows, reads);
    }

    private void add(MatchingRows change) {
        List<EntityType> named =
                change.isEdge()
                        ? RowSearch.edgeTypes(view.schema(), change.type())
                        : RowSearch.named(view.schema(), change.type());
        RowSearch.withProperties(named, change.where()).forEach(type -> add(change, type));
    }

    private void add(MatchingRows change, EntityType type) {
        Optional<EntityKey> after = Optional.empty();
        var nodes = new ArrayList<EntityKey>();
        do {
            var request =
                    new RowSearch.FindRequest(
                            type.name(), change.where(), view.address(), after, PAGE);
            RowSearch.Found found = RowSearch.search(view, "", request);
            found.nodes().forEach(node -> rows.add(row(change, node)));
            found.nodes().forEach(node -> nodes.add(node.entity()));
            found.edges().forEach(edge -> rows.add(row(change, edge)));
            after = found.next();
        } while (after.isPresent());
        boolean few = entities.size() + searches.size() + nodes.size() < NARROW_MAX;
        if (few) {
            entities.addAll(nodes);
        }

        Optional<ReadSet.Search> search = few ? search(type, change.where()) : Optional.empty();
        search.ifPresentOrElse(searches::add, () -> types.add(type.name()));
    }

    /** Empty unless the condition is one value of one property of nodes. */
    private static Optional<ReadSet.Search> search(
            EntityType type, Map<String, @Nullable Object> where) {
        if (where.size() != 1 || !(type instanceof NodeType nodes)) {
            return Optional.empty();
        }
        var only = where.entrySet().iterator().next();
        return type.property(only.getKey())
                .flatMap(property ->
                        Values.typed(property, only.getValue(), "")
                                                instanceof Values.Typed(Object value)
                                        && value != null
                                ? Optional.of(
                                        new ReadSet.Search.ByValue(
                                                nodes,
                                                property,
                                                value::equals,
                                                Optional.of(List.of(value))))
                                : Optional.empty());
    }

    private static Row row(MatchingRows change, Node node) {
        return new Row.NodeRow(
                change.place(),
                change.operation(),
                node.type().name(),
                id(node.type(), node.key()),
                Optional.empty(),
                values(change, node.type(), node.key()));
    }

    private static Row row(MatchingRows change, Edge edge) {
        return new Row.EdgeRow(
                change.place(),
                change.operation(),
                edge.type().name(),
                id(edge.type(), edge.key()),
                raw(edge.from()),
                raw(edge.to()),
                Optional.empty(),
                values(change, edge.type(), edge.key()));
    }

    /** A generated id; types with a key have their key among the values. */
    private static Optional<String> id(EntityType type, List<Object> key) {
        return type.key().isEmpty() && !key.isEmpty()
                ? Optional.of(key.getFirst().toString())
                : Optional.empty();
    }

    private static Map<String, @Nullable Object> values(
            MatchingRows change, EntityType type, List<Object> key) {
        var values = new LinkedHashMap<String, @Nullable Object>(change.data());
        List<Property> properties = type.key();
        for (int i = 0; i < properties.size(); i++) {
            values.putIfAbsent(properties.get(i).name(), Values.toJson(key.get(i), false));
        }
        return values;
    }

    private static List<Object> raw(List<Object> key) {
        return key.stream()
                .map(value -> Objects.requireNonNull(Values.toJson(value, false)))
                .toList();
    }
}
