package dev.hedgerow.sources.clone;

import dev.hedgerow.files.JsonRows;
import dev.hedgerow.files.Row;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.ClonedGraphs;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * The difference between two local states, as the origin loads it.
 *
 * @param schema the whole text, if it has changed
 * @param lines strict rows, sorted so that a repetition sends the same bytes, with the nodes first
 */
record Patch(Optional<String> schema, List<String> lines) {
    private static final long BYTES_MAX = 64 << 20;

    /** The states next to schema changes at which a push is split. */
    private static final int STOPS_MAX = 40;

    /**
     * The patches that lead from one state to another, with their memory reserved in the current
     * account. Rows and schema changes keep their order, because a constraint can need earlier
     * rows, and a default fills only those of its time.
     *
     * @param commits the log up to the second state, oldest first
     */
    static List<Patch> series(
            Graph graph, ViewAddress from, ViewAddress.AtTimestamp to, List<Commit> commits) {
        Schema reached = schema(graph, from);
        Schema last = schema(graph, to);
        Schemas.compare(reached, last).stream()
                .filter(step -> step.kind() != SchemaStep.Kind.ADD)
                .findFirst()
                .ifPresent(step -> {
                    throw unpushable(step);
                });
        // A state before a merge can lack the first one.
        int first =
                IntStream.range(0, commits.size())
                        .filter(i -> commits.get(i).mergeParent().isPresent())
                        .max()
                        .orElse(0);
        var stops = new ArrayList<>(List.of(from));
        for (int i = first; i < commits.size() - 1 && stops.size() < STOPS_MAX; i++) {
            Schema next = graph.schema(commits.get(i).schemaVersion());
            if (next.version() != commits.get(i + 1).schemaVersion()
                    && keepsValues(reached, next)
                    && keepsValues(next, last)) {
                stops.add(new ViewAddress.AtTimestamp(to.branch(), commits.get(i).id()));
                reached = next;
            }
        }
        stops.add(to);
        return IntStream.range(1, stops.size())
                .mapToObj(i -> between(graph, stops.get(i - 1), stops.get(i)))
                .filter(each -> !each.isEmpty())
                .toList();
    }

    private static boolean keepsValues(Schema before, Schema after) {
        return Schemas.compare(before, after).stream()
                .noneMatch(step ->
                        step.kind() == SchemaStep.Kind.REMOVE
                                || step.category() == SchemaStep.Category.CONVERTING);
    }

    private static HedgerowException unpushable(SchemaStep step) {
        return HedgerowException.of(
                Failure.SCHEMA_INVALID,
                "A push can only add to the schema, got '%s': make that change on a branch of the origin"
                        .formatted(step));
    }

    private static Patch between(Graph graph, ViewAddress from, ViewAddress to) {
        Schema before = schema(graph, from);
        Schema after = schema(graph, to);
        List<SchemaStep> steps = Schemas.compare(before, after);
        Optional<String> text =
                Optional.of(after)
                        .filter(_ -> !steps.isEmpty())
                        .map(each -> Schemas.printMigration(before, each));
        for (SchemaStep step : steps) {
            if (step instanceof SchemaStep.AddProperty added
                    && !added.property().filler().equals(added.property().defaultValue())) {
                throw HedgerowException.of(
                        Failure.SCHEMA_INVALID,
                        "Cannot push '%s', because its default has changed since the property was added: add the property with its final default on a new branch, and push that branch"
                                .formatted(step));
            }
        }
        ResourceAccount account = ResourceAccount.current();
        var nodes = new ArrayList<String>();
        var edges = new ArrayList<String>();
        long bytes = 0;
        try (Change.Cursor changes = graph.candidates(from, to)) {
            for (Change change = changes.next(account::reserve);
                    change != null;
                    change = changes.next(account::reserve)) {
                account.checkpoint();
                // The origin retires ids by itself.
                Optional<Row> row =
                        after.isOpen() && change.key().type().equals(OpenRow.RETIRED)
                                ? Optional.empty()
                                : ClonedGraphs.row(after, change);
                if (row.isPresent()) {
                    byte[] line = JsonMapper.shared().writeValueAsBytes(JsonRows.write(row.get()));
                    bytes += line.length;
                    if (bytes > BYTES_MAX) {
                        throw HedgerowException.of(
                                Failure.LIMIT_EXCEEDED,
                                "The push exceeds the limit of %d MiB of rows: load them into a branch of the origin"
                                        .formatted(BYTES_MAX >> 20));
                    }
                    account.reserve(3L * line.length);
                    (change instanceof Change.OfNode ? nodes : edges)
                            .add(new String(line, StandardCharsets.UTF_8));
                }
            }
        }
        return new Patch(
                text, Stream.concat(nodes.stream().sorted(), edges.stream().sorted()).toList());
    }

    private static Schema schema(Graph graph, ViewAddress address) {
        try (GraphView view = graph.view(address)) {
            return view.schema();
        }
    }

    private boolean isEmpty() {
        return schema.isEmpty() && lines.isEmpty();
    }
}
