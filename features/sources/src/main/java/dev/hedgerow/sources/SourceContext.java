package dev.hedgerow.sources;

import dev.hedgerow.connectors.Connector;
import dev.hedgerow.connectors.Connectors;
import dev.hedgerow.connectors.FileSnapshot;
import dev.hedgerow.connectors.SourceSchema;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.event.EventType;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.egress.AllowedLocations;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.sources.SourceStore.Fault;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** What the rebuilds and followers of a server share. Thread-safe. */
final class SourceContext {
    static final String ACTOR = "source";
    private static final System.Logger LOG = System.getLogger(SourceContext.class.getName());
    private static final int ROWS_MAX = 100;

    /** Another attempt would fail in the same way. */
    private static final Set<Failure> NEED_A_USER =
            Set.of(
                    Failure.ROWS_INVALID,
                    Failure.SCHEMA_INVALID,
                    Failure.MIGRATION_REQUIRED,
                    Failure.CONFIRMATION_REQUIRED,
                    Failure.FORBIDDEN);

    private final Core core;
    private final Authorizer authorizer;
    private final Events events;
    private final Connectors connectors;
    private final Store.LastModified wishes;
    private final LongAdder commits = new LongAdder();
    private final Semaphore workers = new Semaphore(1);

    SourceContext(Core core, Authorizer authorizer, Events events) {
        this.events = events;
        this.core = core;
        this.authorizer = authorizer;
        this.wishes = core.store().lastModified(SourceStore.WISHES.range());
        Egress.Databases allowed = core.egress().databases();
        this.connectors =
                new Connectors(
                        allowed.hosts()::resolve,
                        allowed.drivers(),
                        allowed.parameters(),
                        core.environment());
    }

    Core core() {
        return core;
    }

    /** Counts the commits of this server's followers. */
    public LongAdder commits() {
        return commits;
    }

    /** The workers of this server that rebuilds can take. They wait for databases. */
    public Semaphore workers() {
        return workers;
    }

    Schemas.Expressions expressions() {
        return core.graphs().expressions();
    }

    Store.LastModified wishes() {
        return wishes;
    }

    Events events() {
        return events;
    }

    Clock clock() {
        return core.environment().clock();
    }

    Instant now() {
        return clock().instant();
    }

    boolean hasPassed(Duration duration, Instant since) {
        return since.plus(duration).isBefore(now());
    }

    /** How much log a database keeps for a source that does not read it. */
    long logBytesMax() {
        return core.egress().databases().logBytesMax();
    }

    public <T> T read(Function<Reader, T> reads) {
        try (var now = core.store().snapshot()) {
            return reads.apply(now);
        }
    }

    void write(Consumer<Transaction> writes) {
        core.store()
                .transact(tx -> {
                    writes.accept(tx);
                    return true;
                });
    }

    public static boolean isFiles(String address) {
        return Platform.isAbsolute(address) || AllowedLocations.isS3(address);
    }

    public static boolean isTable(String address) {
        return address.startsWith(TableConnector.SCHEME);
    }

    public Connector connector(String address, String password) {
        if (isTable(address)) {
            return new TableConnector(
                    core.store(), address.substring(TableConnector.SCHEME.length()));
        }
        if (Connectors.isPostgres(address) || address.startsWith("jdbc:")) {
            return connectors.of(address, password);
        }
        throw HedgerowException.of(
                Failure.INVALID_REQUEST,
                "A source address must be postgresql://…, jdbc:…, dynamodb://TABLE, s3://BUCKET/PREFIX,"
                        + " or the absolute path of a directory on the server");
    }

    String seal(String password) {
        return password.isEmpty() ? "" : core.egress().secrets().seal(password);
    }

    /**
     * @throws HedgerowException WRONG_STATE if another server has sealed it
     */
    String unseal(String address, String sealed) {
        try {
            return sealed.isEmpty() ? "" : core.egress().secrets().open(sealed);
        } catch (HedgerowException e) {
            throw HedgerowException.causedBy(
                    e,
                    e.failure(),
                    "The password of %s cannot be decrypted, because backups do not contain the server's secret: %s"
                            .formatted(address, passwordAdvice(address)));
        }
    }

    static String passwordAdvice(String address) {
        return "set HEDGEROW_SOURCE_PASSWORD, and run "
                + ShellWords.cited("hedgerow source password", Passwords.connection(address));
    }

    Connector unsealed(String address, String password) {
        return connector(address, unseal(address, password));
    }

    /** The sources of a feed share the newest password that one of them was given. */
    Connector.Followable feed(String slot) {
        SourceStore.Feed feed = read(now -> SourceStore.require(SourceStore.FEED, now, slot));
        return (Connector.Followable) unsealed(feed.address(), feed.password());
    }

    public FileSnapshot files(
            Principal principal, String address, SourceSchema previous, LongConsumer progress) {
        var location = core.egress().sourceLocations().open(address);
        return core.queries()
                .withMemory(
                        principal.account(),
                        account ->
                                account.bind(() ->
                                        new FileSnapshot(
                                                location,
                                                previous,
                                                core.graphs().temporaryFolder(),
                                                progress)));
    }

    static Principal principal(Graph graph) {
        String account = "sources of " + graph.entry().tenant();
        return Principal.ofServer(account, ACTOR, graph.entry().tenant(), Privilege.ADMINISTER);
    }

    /**
     * @throws HedgerowException FORBIDDEN for a protected main; LIMIT_EXCEEDED above the tenant's
     *     quota
     */
    void checkMayCommit(Reader reader, Graph graph, boolean allowProtected) {
        Optional<Branch> main = graph.findBranch(reader, Branch.MAIN);
        main.ifPresent(Branch::requireSupportedProtection);
        if (!allowProtected && main.filter(each -> each.rules().isProtected()).isPresent()) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The branch main of %s is protected: add its source with --allow-protected"
                            .formatted(graph.entry().name()));
        }
        authorizer.checkStorage(principal(graph));
    }

    /**
     * @throws HedgerowException WRONG_STATE if the protection of main would pause its source
     */
    static void checkMayProtect(Reader reader, Graph graph) {
        String id = graph.id().value();
        Optional<SourceStore.Settings> source =
                SourceStore.SETTINGS.find(reader, id).filter(each -> !each.allowProtected());
        if (source.isPresent()) {
            String name = graph.entry().name();
            String consent =
                    SourceStore.DEPLOYED.find(reader, id).isPresent()
                            ? "set \"allowProtected\": true in its source file, and run 'hedgerow apply'"
                            : "run "
                                    + ShellWords.cited(
                                            "hedgerow source add",
                                            name,
                                            source.get().address(),
                                            "--replace",
                                            "--allow-protected");
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot protect main of %s: that would pause its source. To let the source commit without reviews and approvals, first %s"
                            .formatted(name, consent));
        }
    }

    static HedgerowException classified(Throwable e) {
        if (e instanceof HedgerowException known) {
            return known;
        }
        LOG.log(System.Logger.Level.ERROR, "A source has failed unexpectedly", e);
        return HedgerowException.causedBy(e, Failure.INTERNAL, Failure.INTERNAL.sentence());
    }

    static boolean needsUser(HedgerowException e) {
        return NEED_A_USER.contains(e.failure());
    }

    /** Records the last failure of a source, and pauses it if only a user can help. */
    void fail(Transaction tx, String graph, HedgerowException e) {
        if (SourceStore.SETTINGS.find(tx, graph).isEmpty()) {
            return;
        }
        List<Violation> rows =
                e.failure() == Failure.ROWS_INVALID
                        ? e.violations().stream()
                                .limit(ROWS_MAX)
                                .map(each -> each.reworded(each.problem(), ofSource(each.fix())))
                                .toList()
                        : List.of();
        SourceStore.FAULT.put(
                tx,
                graph,
                new Fault(now(), e.failure(), ofSource(String.valueOf(e.getMessage())), rows));
        if (needsUser(e)) {
            SourceStore.pause(tx, graph, now());
        }
        events.emit(
                tx,
                new GraphId(graph),
                EventType.SOURCE_FAILED,
                Map.of("code", e.failure().code()));
    }

    /** Replaces the advice for a write or a load that refers to a missing node. */
    private static String ofSource(String advice) {
        return advice.replaceAll(
                "(add the node in the same request|load the node too), or correct the key( and its type)?",
                "that row can belong to another tenant: correct the key or remove the reference from the mapping, and run 'hedgerow source resume'");
    }

    static HedgerowException superseded() {
        return HedgerowException.of(
                Failure.PRECONDITION_FAILED,
                "Syncing stopped because the source was paused, replaced or removed, or another worker has taken over: see 'hedgerow source show'");
    }
}
