package dev.hedgerow.sources.clone;

import dev.hedgerow.files.JsonRows;
import dev.hedgerow.files.Row;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.ClonedGraphs;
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

    /** Reserves its memory in the current account. */
    static Patch between(Graph graph, ViewAddress from, ViewAddress to) {
        Schema before = schema(graph, from);
        Schema after = schema(graph, to);
        List<SchemaStep> steps = Schemas.compare(before, after);
        steps.stream()
                .filter(step -> step.kind() != SchemaStep.Kind.ADD)
                .findFirst()
                .ifPresent(step -> {
                    throw HedgerowException.of(
                            Failure.SCHEMA_INVALID,
                            "A push can only add to the schema, got '%s': make that change on a branch of the origin"
                                    .formatted(step));
                });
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
                                "A push can have at most %d MiB of rows: load them into a branch of the origin"
                                        .formatted(BYTES_MAX >> 20));
                    }
                    account.reserve(3L * line.length);
                    (change instanceof Change.OfNode ? nodes : edges)
                            .add(new String(line, StandardCharsets.UTF_8));
                }
            }
        }
        return new Patch(
                Optional.of(after).filter(_ -> !steps.isEmpty()).map(Schemas::print),
                Stream.concat(nodes.stream().sorted(), edges.stream().sorted()).toList());
    }

    private static Schema schema(Graph graph, ViewAddress address) {
        try (GraphView view = graph.view(address)) {
            return view.schema();
        }
    }

    boolean isEmpty() {
        return schema.isEmpty() && lines.isEmpty();
    }
}
