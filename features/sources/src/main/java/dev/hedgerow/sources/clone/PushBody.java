package dev.hedgerow.sources.clone;

import dev.hedgerow.api.History;
import dev.hedgerow.files.JsonRows;
import dev.hedgerow.files.Row;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.ClonedGraphs;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Migration;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.AppliedMigration;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/**
 * The patches of a push, one on each line, with their memory reserved in the current account. One
 * thread builds it.
 */
final class PushBody {
    /** Bounds the memory that the origin needs for one patch. */
    private static final int PART_BYTES = 256 << 10;

    private static final long BYTES_MAX = 64 << 20;

    /** The most states at which a push is split. */
    private static final int STOPS_MAX = 40;

    private final ResourceAccount account = ResourceAccount.current();
    private final ByteArrayOutputStream lines = new ByteArrayOutputStream();
    private final Graph graph;
    private final String message;
    private final boolean hasSeed;
    private long bytes;
    private long rows;

    /**
     * @param hasSeed whether the clone derives ids as its origin does
     */
    PushBody(Graph graph, String message, boolean hasSeed) {
        this.graph = graph;
        this.message = message;
        this.hasSeed = hasSeed;
    }

    long rows() {
        return rows;
    }

    boolean isEmpty() {
        return lines.size() == 0;
    }

    /** Without changes, one patch has this message. */
    byte[] encode(String otherwise) {
        if (isEmpty()) {
            write(new Head(otherwise), List.of(), true);
        }
        return lines.toByteArray();
    }

    /**
     * Adds the commits that lead from one state to another. Rows and schema changes keep their
     * order, because a constraint can need earlier rows, and a default fills only those of its
     * time. A migration stays a commit of its own, so that a merge recognizes it.
     *
     * @param commits the log up to the second state, oldest first
     */
    void add(ViewAddress from, ViewAddress.AtTimestamp to, List<Commit> commits) {
        Schema reached = read(from, GraphView::schema);
        Schema last = read(to, GraphView::schema);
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
        ViewAddress start = from;
        int added = 0;
        for (int i = first, stops = 1; i < commits.size() - 1 && stops < STOPS_MAX; i++) {
            Schema next = graph.schema(commits.get(i).schemaVersion());
            if (staysApart(commits.get(i), commits.get(i + 1))
                    && keepsValues(reached, next)
                    && keepsValues(next, last)) {
                var stop = new ViewAddress.AtTimestamp(to.branch(), commits.get(i).id());
                addAsOne(start, stop, commits.subList(added, i + 1));
                start = stop;
                added = i + 1;
                reached = next;
                stops++;
            }
        }
        addAsOne(start, to, commits.subList(added, commits.size()));
    }

    private static boolean staysApart(Commit earlier, Commit later) {
        return earlier.schemaVersion() != later.schemaVersion()
                || changesMigrations(earlier)
                || changesMigrations(later);
    }

    private static boolean changesMigrations(Commit commit) {
        return commit.counts().of(Schema.MIGRATION.name()).total() > 0;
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

    private void addAsOne(ViewAddress from, ViewAddress to, List<Commit> commits) {
        Schema before = read(from, GraphView::schema);
        Schema after = read(to, GraphView::schema);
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
        Optional<List<AppliedMigration>> records =
                Optional.of(read(to, GraphView::migrations))
                        .filter(each -> !each.equals(read(from, GraphView::migrations)));
        List<Commit.Derivation> derivations = commits.stream().map(Commit::derivation).toList();
        var head =
                new Head(
                        message,
                        text,
                        records,
                        records.filter(_ -> commits.size() == 1)
                                .flatMap(all -> Migration.ranBy(commits.getFirst(), all)),
                        Commit.Derivation.squashed(derivations).stream().sorted().toList());
        List<String> changes = changes(from, to, after);
        var part = new ArrayList<String>();
        long size = 0;
        for (String each : changes) {
            if (size > PART_BYTES) {
                write(head, part, false);
                head = new Head(message);
                part.clear();
                size = 0;
            }
            part.add(each);
            size += each.length();
        }
        if (text.isPresent() || records.isPresent() || !part.isEmpty()) {
            write(head, part, true);
        }
        rows += changes.size();
    }

    /** Strict rows as JSON, with the nodes first. */
    private List<String> changes(ViewAddress from, ViewAddress to, Schema after) {
        var nodes = new ArrayList<String>();
        var edges = new ArrayList<String>();
        try (Change.Cursor changes = graph.storedChanges(from, to)) {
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
                    requireSeed(change);
                    (change instanceof Change.OfNode ? nodes : edges).add(encoded(row.get()));
                }
            }
        }
        nodes.addAll(edges);
        return nodes;
    }

    private void requireSeed(Change change) {
        if (!hasSeed
                && change.kind() == Change.Kind.INSERTED
                && !Schema.isSystem(change.key().type())
                && change.newValues().orElseThrow().containsKey(OpenRow.IDENTITY)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot push what MERGE or a uniqueness constraint has created: the clone was made without the right to write, so it lacks the seed of derived ids, and a merge would duplicate these entities. Clone again with a token that may write");
        }
    }

    private String encoded(Row row) {
        byte[] json = JsonMapper.shared().writeValueAsBytes(JsonRows.write(row));
        bytes += json.length;
        if (bytes > BYTES_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The push exceeds the limit of %d MiB of rows: load them into a branch of the origin"
                            .formatted(BYTES_MAX >> 20));
        }
        account.reserve(3L * json.length);
        return new String(json, StandardCharsets.UTF_8);
    }

    /** The fields of a {@link History.Patch} that only the first one of a commit needs. */
    private record Head(
            String message,
            Optional<String> schema,
            Optional<List<AppliedMigration>> records,
            Optional<Long> ranMigration,
            List<String> computed) {
        Head(String message) {
            this(message, Optional.empty(), Optional.empty(), Optional.empty(), List.of());
        }
    }

    private void write(Head head, List<String> changes, boolean isLast) {
        ObjectNode patch =
                JsonMapper.shared()
                        .valueToTree(
                                new History.Patch(
                                        head.message(),
                                        head.schema(),
                                        head.records(),
                                        head.ranMigration(),
                                        List.of(),
                                        isLast,
                                        head.computed()));
        // The rows are kept as text, which needs a fraction of the memory of their values.
        patch.putRawValue("changes", new RawValue("[" + String.join(",", changes) + "]"));
        lines.writeBytes(JsonMapper.shared().writeValueAsBytes(patch));
        lines.write('\n');
    }

    private <T> T read(ViewAddress address, Function<GraphView, T> part) {
        try (GraphView view = graph.view(address)) {
            return part.apply(view);
        }
    }
}
