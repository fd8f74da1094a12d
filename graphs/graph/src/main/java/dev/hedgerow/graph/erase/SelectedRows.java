package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.RowSelection;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.KeyParser;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.store.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.ObjIntConsumer;

/** Turns a {@link RowSelection} into a {@link Subject}, by the numbers of the schema. */
final class SelectedRows {
    private final GraphContext graph;
    private final TypeHistory schemas;
    private final RowMapper main;

    SelectedRows(GraphContext graph, Reader reader) {
        this.graph = graph;
        schemas = new TypeHistory(reader, graph);
        main = graph.rows(BranchRecord.read(reader, graph.id(), Branch.MAIN).schemaVersion());
    }

    Subject subject(RowSelection selection) {
        var nodes = new ArrayList<NodeRef>();
        var edges = new ArrayList<EdgeRef>();
        for (EntityKey key : selection.rows()) {
            switch (ref(key)) {
                case NodeRef node -> nodes.add(node);
                case EdgeRef edge -> edges.add(edge);
            }
        }
        List<Subject.Earlier> earlier =
                selection.earlier().entrySet().stream()
                        .map(each -> earlier(ref(each.getKey()), each.getValue()))
                        .toList();
        return new Subject(
                description(selection, nodes.size(), edges.size()),
                nodes,
                List.of(),
                List.of(),
                selection.texts(),
                List.of(),
                Optional.empty(),
                edges,
                earlier,
                selection.mayReturn());
    }

    private String description(RowSelection selection, int nodes, int edges) {
        if (nodes == 1 && edges == 0 && selection.earlier().isEmpty()) {
            return main.schema().isOpen()
                    ? "a node"
                    : "a node of " + selection.rows().getFirst().type();
        }
        var parts = new StringJoiner(", ").setEmptyValue("no rows");
        ObjIntConsumer<String> add =
                (form, count) -> {
                    if (count > 0) {
                        parts.add(form.formatted(count, count == 1 ? "" : "s"));
                    }
                };
        add.accept("%d node%s", nodes);
        add.accept("%d relationship%s", edges);
        add.accept("earlier values of %d row%s", selection.earlier().size());
        return parts.toString();
    }

    private Ref ref(EntityKey key) {
        if (!(key instanceof EntityKey.NodeKey node)) {
            return new KeyParser(main).ref(key);
        }
        if (main.schema().isOpen() && main.schema().node(key.type()).isEmpty()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Cannot erase by label in an open graph: pass 'Node' and the elementId(), or a query that returns the node");
        }
        return new NodeIdentity(graph, schemas).parse(node, main.schema());
    }

    private Subject.Earlier earlier(Ref row, List<String> names) {
        if (main.of(row).isOpen()) {
            return new Subject.Earlier(row, List.of(), names);
        }
        EntityType type = main.of(row).type();
        var numbers = new ArrayList<Integer>();
        for (String name : names) {
            numbers.add(
                    type.property(name)
                            .filter(each -> !type.key().contains(each))
                            .map(Property::number)
                            .orElseThrow(() ->
                                    HedgerowException.of(
                                            Failure.INVALID_REQUEST,
                                            "Each of 'earlier' must be a property of %s that is not in its key, got '%.100s': use one of %.300s, or erase the whole row"
                                                    .formatted(
                                                            type.name(),
                                                            name,
                                                            type.properties().stream()
                                                                    .filter(each ->
                                                                            !type.key()
                                                                                    .contains(each))
                                                                    .map(Property::name)
                                                                    .toList()))));
        }
        return new Subject.Earlier(row, numbers, List.of());
    }
}
