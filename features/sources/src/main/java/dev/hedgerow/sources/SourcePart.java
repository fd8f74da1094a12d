package dev.hedgerow.sources;

import dev.hedgerow.connectors.SourceSchema;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.route.JsonRecords;
import dev.hedgerow.database.ErasureReport.Copy;
import dev.hedgerow.database.host.GraphPart;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Erasure;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.State;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.schema.ManagedSchema;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.sources.SourceStore.Definition;
import dev.hedgerow.sources.SourceStore.Settings;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The source of a graph. Its state in a move is {@code (settings, row…)}. A replication slot
 * belongs to one cell, so a followed source joins a feed of the destination and takes a new
 * snapshot.
 */
record SourcePart(Core core) implements GraphPart, GraphPart.State, GraphPart.Needs {
    /** In the address of PostgreSQL, or in a JDBC URL, which always has a port. */
    private static final Pattern SERVER =
            Pattern.compile(
                    "://(?:[^@/]*@)?(?<server>(?<host>\\[[^]]+]|[^:/;?]+)(?::(?<port>\\d{1,5}))?)");

    private static final int POSTGRES_PORT = 5432;

    @Override
    public String name() {
        return "source";
    }

    @Override
    public List<KeyRange> keys(GraphId graph) {
        return List.of(KeyRange.single(SourceStore.LOST.key(graph.value())));
    }

    /** Its replication slot would keep the log of the database for a week. */
    @Override
    public void deleted(Transaction tx, GraphId graph) {
        if (SourceStore.SETTINGS.find(tx, graph.value()).isPresent()) {
            SourceStore.recordLostSource(
                    tx, graph.value(), graph.value(), Optional.of("deleted"), core.store().time());
        }
        var _ = SourceStore.remove(tx, graph);
    }

    /**
     * The successor keeps the source, but not the checkpoint, which describes rows that it need not
     * have. Its witness is disproved, so {@link Divergence} guards the next snapshot.
     */
    @Override
    public List<Omission> replaced(Transaction tx, CatalogEntry graph, GraphId successor) {
        String id = graph.id().value();
        String next = successor.value();
        Instant now = core.store().time();
        SourceStore.recordLostSource(tx, id, next, Optional.of("restored"), now);
        Settings settings = SourceStore.SETTINGS.find(tx, id).orElse(null);
        if (settings == null) {
            return List.of();
        }
        Definition old = SourceStore.require(SourceStore.DEFINITION, tx, id);
        Schema declared = declared(old, successor).orElse(null);
        if (declared == null) {
            return List.of(
                    new Omission(
                            "source",
                            "The graph no longer follows %s, because its schema does not fit that source: add the source again with --replace, which keeps its filter and mapping"
                                    .formatted(settings.address())));
        }
        SourceStore.put(
                tx,
                next,
                settings,
                new Definition(
                        old.tables(),
                        Schemas.print(declared),
                        old.layouts(),
                        old.notes(),
                        old.mayMigrate(),
                        old.growing()),
                now);
        SourceStore.raiseDemand(tx, next, "the graph was restored", now, Duration.ZERO);
        SourceStore.pauseOfUser(tx, id).ifPresent(each -> SourceStore.PAUSE.put(tx, next, each));
        SourceStore.SKIPPED.find(tx, id).ifPresent(each -> SourceStore.SKIPPED.put(tx, next, each));
        SourceStore.DEPLOYED
                .find(tx, id)
                .ifPresent(each -> SourceStore.DEPLOYED.put(tx, next, each));
        Graphs.reserve(tx, successor, new SourceSchema(declared).names());
        return List.of();
    }

    /** The parts of the source that a restored graph has; empty if it is open, or lacks a key. */
    private Optional<Schema> declared(Definition source, GraphId restored) {
        Schema schema = core.graphs().findUnlisted(restored).orElseThrow().schema(Branch.MAIN);
        try {
            return Optional.of(
                            new ManagedSchema(
                                    SourceSchema.parse(source.schema()).declared(), schema))
                    .filter(_ -> !schema.isOpen())
                    .map(each ->
                            each.complete("source", Schemas.TYPED, ManagedSchema.Age.RECORDED));
        } catch (HedgerowException e) {
            if (e.failure() != Failure.SCHEMA_INVALID) {
                throw e;
            }
            return Optional.empty();
        }
    }

    @Override
    public void remove(Transaction tx, CatalogEntry graph) {
        SourceStore.deleteRows(tx, graph.id().value());
    }

    @Override
    public long redact(GraphId graph, Erasure.Mentions mentions, CommitTimestamp upTo) {
        SourceStore.redact(core.store(), graph, mentions.texts(), upTo);
        return 0;
    }

    @Override
    public List<KeyRange> erase(GraphId graph, boolean isWhole, CommitTimestamp upTo) {
        return SourceStore.erase(core.store(), graph, isWhole, upTo);
    }

    @Override
    public List<Copy> eraseCopies(GraphId graph, Steps steps) {
        return core
                .store()
                .transact(tx -> SourceStore.SETTINGS.find(tx, graph.value()))
                .map(each ->
                        new Copy(
                                "source",
                                "data that is still in %s returns with the next snapshot"
                                        .formatted(each.address())))
                .stream()
                .toList();
    }

    @Override
    public Optional<String> needsAwake(Reader reader, CatalogEntry graph) {
        return SourceStore.SETTINGS.find(reader, graph.id().value()).map(_ -> "it has a source");
    }

    @Override
    public Optional<State> state() {
        return Optional.of(this);
    }

    @Override
    public Tuple export(Reader reader, CatalogEntry entry) {
        String graph = entry.id().value();
        Settings settings = SourceStore.SETTINGS.find(reader, graph).orElse(null);
        if (settings == null) {
            return Tuple.of();
        }
        if (SourceContext.isTable(settings.address())) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot move the graph %s: its source is the table %s, and tables cannot move to another cell. Remove the source first"
                            .formatted(graph, settings.address()));
        }
        String password = Passwords.of(reader, settings);
        Tuple rows =
                Tuple.of(
                        (Object)
                                encode(
                                        reader.get(SourceStore.SETTINGS.key(graph))
                                                .orElseThrow()
                                                .value(),
                                        password.isEmpty()
                                                ? ""
                                                : core.egress().secrets().open(password),
                                        settings.slot()));
        for (JsonRecords<?> column : others()) {
            rows =
                    rows.with(
                            (Object)
                                    reader.get(column.key(graph))
                                            .map(Reader.Entry::value)
                                            .orElse(new byte[0]));
        }
        return rows;
    }

    private static List<JsonRecords<?>> others() {
        return SourceStore.OF_SOURCE.stream()
                .filter(each -> !each.equals(SourceStore.SETTINGS))
                .toList();
    }

    private static byte[] encode(byte[] stored, String password, Optional<String> slot) {
        Settings old = SourceStore.SETTINGS.decode(stored);
        return SourceStore.SETTINGS.rewrite(
                stored,
                new Settings(
                        old.address(),
                        password,
                        slot,
                        old.tenant(),
                        old.quiet(),
                        old.limit(),
                        old.allowProtected()));
    }

    @Override
    public Tuple accept(Reader reader, CatalogEntry graph, Tuple rows) {
        if (rows.size() == 0) {
            return rows;
        }
        Settings settings = SourceStore.SETTINGS.decode(rows.bytes(0));
        if (settings.slot().isPresent()) {
            SourceStore.requireRoom(reader, graph.tenant(), settings.address());
        }
        return Tuple.of(
                        (Object)
                                encode(
                                        rows.bytes(0),
                                        settings.password().isEmpty()
                                                ? ""
                                                : core.egress().secrets().seal(settings.password()),
                                        settings.slot()))
                .with(rows.from(1));
    }

    @Override
    public void install(Transaction tx, CatalogEntry entry, Tuple rows) {
        String graph = entry.id().value();
        Environment environment = core.environment();
        if (rows.size() == 0) {
            return;
        }
        for (int i = 1; i < rows.size(); i++) {
            if (rows.bytes(i).length > 0) {
                tx.put(others().get(i - 1).key(graph), rows.bytes(i));
            }
        }
        Settings settings = SourceStore.SETTINGS.decode(rows.bytes(0));
        Optional<String> slot =
                settings.slot()
                        .map(_ ->
                                SourceStore.feed(
                                        tx,
                                        entry.tenant(),
                                        settings.address(),
                                        settings.password(),
                                        environment));
        tx.put(
                SourceStore.SETTINGS.key(graph),
                encode(rows.bytes(0), slot.isPresent() ? "" : settings.password(), slot));
        if (slot.isPresent()) {
            tx.put(SourceStore.member(slot.get(), graph), Tuple.of());
            SourceStore.loseLog(
                    tx,
                    graph,
                    "the graph has moved to another cell",
                    environment.clock().instant());
        }
    }

    @Override
    public Optional<Needs> needs() {
        return Optional.of(this);
    }

    @Override
    public List<String> of(Reader reader, CatalogEntry graph) {
        return SourceStore.SETTINGS.find(reader, graph.id().value()).map(Settings::address).stream()
                .toList();
    }

    @Override
    public Optional<String> lack(String address) {
        if (SourceContext.isFiles(address)) {
            try {
                var _ = core.egress().sourceLocations().open(address);
                return Optional.empty();
            } catch (HedgerowException _) {
                return Optional.of(address + " in source-locations");
            }
        }
        Matcher found = SERVER.matcher(address);
        return !found.find()
                        || core.egress()
                                .databases()
                                .hosts()
                                .allows(
                                        found.group("host"),
                                        found.group("port") == null
                                                ? -1
                                                : Integer.parseInt(found.group("port")),
                                        POSTGRES_PORT)
                ? Optional.empty()
                : Optional.of(found.group("server") + " in source-hosts");
    }
}
