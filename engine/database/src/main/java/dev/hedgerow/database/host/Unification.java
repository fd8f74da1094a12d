package dev.hedgerow.database.host;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.Statement;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows that resolve the duplicates of a merge, as a commit on the merged branch: its node takes
 * the id of the target branch's node, with its labels, properties and relationships. Afterwards
 * both branches have created one entity, and the merge joins it name by name. An entity whose id
 * collides gets a new one, so that the merge keeps both.
 */
final class Unification {
    /** No further duplicate is taken once so many relationships move. */
    private static final int RELATIONSHIPS_MAX = 20_000;

    private static final SourceLocation PLACE = new SourceLocation("unify", 1);

    private final GraphView view;
    private final CommitTimestamp head;
    private final EdgeType relationships;
    private final Schema targetSchema;

    /** The new id of each node that moves. */
    private final Map<Object, UUID> moved = new HashMap<>();

    /** The nodes among them whose ids collide. */
    private final Set<Object> separate = new HashSet<>();

    private final Set<UUID> targets = new HashSet<>();

    /** Why a conflict cannot be unified. */
    private Optional<String> refused = Optional.empty();

    private final Map<EntityKey, Edge> edges = new LinkedHashMap<>();
    private final List<Row> rows = new ArrayList<>();

    private Unification(GraphView view, CommitTimestamp head, Schema targetSchema) {
        this.targetSchema = targetSchema;
        this.head = head;
        this.view = view;
        this.relationships = view.schema().edges().getFirst();
    }

    /**
     * Commits the rows for the first duplicates of a merge.
     *
     * @param request of the merged branch; its rows are ignored
     * @return without counts if there are none
     */
    public static WriteOutcome.Committed commit(
            CommitPolicy policy, Graph graph, String into, WriteRequest request) {
        String act = "unify with " + into;
        return request.idempotencyKey()
                .flatMap(key -> graph.replay(key, request.branch(), act))
                .orElseGet(() -> {
                    Unification found =
                            of(graph, MergeRequest.of(request.branch(), into, request.actor()));
                    var reads =
                            new Statement.ReadSet(
                                    found.head, Set.of(), List.of(), List.of(), List.of());
                    return found.rows.isEmpty()
                            ? new WriteOutcome.Committed(found.head, Counts.NONE, false)
                            : graph.write(
                                            policy,
                                            new WriteRequest(
                                                            request.branch(),
                                                            found.rows,
                                                            Optional.of(found.head),
                                                            request.message(),
                                                            request.actor(),
                                                            request.idempotencyKey())
                                                    .computedBy(new Statement(act, reads)))
                                    .orThrow();
                });
    }

    /**
     * Finds the rows for the first duplicates of a merge. A node takes part in one of them; its
     * others are found again.
     *
     * @throws HedgerowException INVALID_REQUEST for a graph with a schema; MERGE_CONFLICT if only
     *     conflicts remain that cannot be unified
     */
    private static Unification of(Graph graph, MergeRequest merge) {
        if (!graph.schema(merge.from()).isOpen()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Cannot unify duplicates in the typed graph %s: keys identify its nodes, so it has no duplicates"
                            .formatted(graph.entry().name()));
        }
        Optional<String> after = Optional.empty();
        Optional<String> refused = Optional.empty();
        while (true) {
            MergePreview preview =
                    graph.previewMerge(
                            merge,
                            new MergePreview.Page(
                                    MergePreview.Page.FIRST.changes(),
                                    MergeConflict.LISTED_MAX,
                                    after));
            try (GraphView view = graph.view(new ViewAddress.AtCommit(preview.from()));
                    GraphView target = graph.view(new ViewAddress.AtCommit(preview.into()))) {
                var found = new Unification(view, preview.from(), target.schema());
                found.move(preview.conflicts(), target);
                refused = refused.or(() -> found.refused);
                if (!found.rows.isEmpty()
                        || preview.conflicts().size() < MergeConflict.LISTED_MAX) {
                    if (found.rows.isEmpty() && refused.isPresent()) {
                        throw HedgerowException.of(Failure.MERGE_CONFLICT, refused.get());
                    }
                    return found;
                }
            }
            after = Optional.of(preview.conflicts().getLast().id());
        }
    }

    private void move(List<MergeConflict> conflicts, GraphView target) {
        var colliding = new ArrayList<Edge>();
        for (MergeConflict each : conflicts) {
            if (each.kind() == MergeConflict.Kind.ID_COLLISION) {
                OpenRow our = each.row().orElseThrow();
                if (each.theirs().value() instanceof Edge edge
                        && canKeepBoth(edge.type(), our, OpenRow.of(edge.values()))) {
                    colliding.add(edge);
                } else if (each.theirs().value() instanceof Node node
                        && edges.size() < RELATIONSHIPS_MAX
                        && canKeepBoth(node.type(), our, OpenRow.of(node.values()))) {
                    separate.add(node.key().getFirst());
                    move(node, separated(OpenRow.of(node.values()), List.of()), List.of());
                }
            } else if (each.kind() == MergeConflict.Kind.DUPLICATE
                    && edges.size() < RELATIONSHIPS_MAX
                    && each.ours().value() instanceof Node ours
                    && each.theirs().value() instanceof Node theirs) {
                // its move would look like a change of one side, and win without a conflict
                if (view.node(ours.entity()).or(() -> target.node(theirs.entity())).isPresent()) {
                    refused =
                            each.row()
                                    .map(OpenRow::caption)
                                    .map(
                                            "One node of the duplicate %s exists on both branches, so they are two entities and were not unified: change or delete one of them"
                                                    ::formatted);
                } else {
                    OpenRow our = OpenRow.of(ours.values());
                    move(theirs, our.id(), our.identity());
                }
            }
        }
        for (Edge edge : colliding) {
            // one that moves with a node gets another id anyway
            if (!edges.containsKey(edge.entity())) {
                var values = new LinkedHashMap<>(edge.properties());
                values.keySet().retainAll(List.of("type", "id"));
                rows.add(
                        edge(
                                RowOperation.DELETE,
                                edge.from().getFirst(),
                                edge.to().getFirst(),
                                values));
                values.putAll(edge.properties());
                values.remove("identity");
                values.put("id", separated(OpenRow.of(edge.values()), List.of()));
                rows.add(
                        edge(
                                RowOperation.INSERT,
                                edge.from().getFirst(),
                                edge.to().getFirst(),
                                values));
            }
        }
        moveRelationships();
    }

    /**
     * With equal unique values, the two would be a duplicate, and the next round would fuse them.
     */
    private boolean canKeepBoth(EntityType type, OpenRow our, OpenRow their) {
        boolean isUnique =
                Stream.of(type, targetSchema.find(type.number()).orElseThrow())
                        .flatMap(each -> OpenRow.constraints(each).stream())
                        .filter(rule -> rule.kind().isUnique())
                        .anyMatch(rule ->
                                rule.values(our).isPresent()
                                        && rule.values(our).equals(rule.values(their)));
        if (isUnique) {
            refused =
                    Optional.of(
                            ("%s is a different entity on each branch, but a uniqueness constraint allows only one:"
                                            + " resolve its id collision by name, or change the unique values of one of them")
                                    .formatted(our.caption()));
        }
        return !isUnique;
    }

    private static UUID separated(OpenRow row, List<UUID> ends) {
        return OpenRow.separatedId(row.id(), row.identity(), ends);
    }

    private void move(Node node, UUID target, List<String> identity) {
        OpenRow own = OpenRow.of(node.values());
        if (Stream.of(own.id(), target)
                .anyMatch(id -> moved.containsKey(id) || targets.contains(id))) {
            return;
        }
        moved.put(own.id(), target);
        targets.add(target);
        var after = new OpenRow(target, own.labels(), identity, own.properties());
        rows.add(node(RowOperation.DELETE, OpenRow.NODE, Map.of("id", own.id())));
        rows.add(
                node(
                        RowOperation.UPSERT,
                        OpenRow.NODE,
                        new Node(
                                        node.type(),
                                        List.of(after.id()),
                                        after.values(true),
                                        node.version())
                                .properties()));
        view.outgoing(node.entity(), relationships).forEach(edge -> edges.put(edge.entity(), edge));
        view.incoming(node.entity(), relationships).forEach(edge -> edges.put(edge.entity(), edge));
    }

    /**
     * A relationship gets the id that {@code MERGE} gives it between its new ends, unless another
     * one could have that id.
     */
    private void moveRelationships() {
        Set<List<Object>> identities = ValueMap.newSet();
        for (Edge edge : edges.values()) {
            List<UUID> ends =
                    Stream.of(edge.from(), edge.to())
                            .map(key -> moved.getOrDefault(key.getFirst(), (UUID) key.getFirst()))
                            .toList();
            var values = new LinkedHashMap<>(edge.properties());
            values.remove("id");
            if (!identities.add(List.of(ends, OpenRow.of(edge.values()).identityText()))) {
                values.remove("identity");
            }
            if (Stream.of(edge.from(), edge.to()).anyMatch(end -> separate.contains(end.getFirst()))
                    && values.get("identity") == null) {
                values.put("id", separated(OpenRow.of(edge.values()), ends));
            }
            rows.add(edge(RowOperation.INSERT, ends.getFirst(), ends.getLast(), values));
        }
    }

    private static Row edge(
            RowOperation op,
            Object from,
            Object to,
            Map<String, ? extends @Nullable Object> values) {
        return new Row.EdgeRow(
                PLACE,
                op,
                OpenRow.RELATIONSHIP,
                Optional.empty(),
                List.of(from.toString()),
                List.of(to.toString()),
                Optional.empty(),
                json(values));
    }

    private static Row node(
            RowOperation op, String type, Map<String, ? extends @Nullable Object> values) {
        return new Row.NodeRow(PLACE, op, type, Optional.empty(), Optional.empty(), json(values));
    }

    private static Map<String, @Nullable Object> json(
            Map<String, ? extends @Nullable Object> values) {
        var json = new LinkedHashMap<String, @Nullable Object>();
        values.forEach((name, value) -> json.put(name, Values.toJson(value, false)));
        return json;
    }
}
