package dev.hedgerow.bolt.session;

import dev.hedgerow.bolt.Admission;
import dev.hedgerow.bolt.BoltServer;
import dev.hedgerow.bolt.cluster.CellTunnels;
import dev.hedgerow.bolt.cluster.Members;
import dev.hedgerow.bolt.cluster.Tunnel;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Permissions;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.cypher.Databases;
import dev.hedgerow.core.cypher.Databases.Database;
import dev.hedgerow.database.host.CheckedTransaction;
import dev.hedgerow.database.host.Commands;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InlineThread;
import dev.hedgerow.kernel.Span;
import dev.hedgerow.kernel.Tracer;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one connection. After a failure, it ignores all requests up to the next
 * {@code RESET}.
 */
public final class Session implements Runnable {
    private static final System.Logger LOG = System.getLogger(Session.class.getName());

    private static final Set<String> FATAL =
            Set.of(Status.INVALID, Status.INVALID_FORMAT, Status.UNAUTHORIZED);
    private static final long ROUTING_SECONDS = 10;
    private static final Duration MOVE_MAX = Duration.ofSeconds(15);
    private static final Duration MOVE_PAUSE = Duration.ofMillis(10);

    private final Context context;
    private final Inbox inbox;
    private final Link link;
    private final Account account;
    private final Wire wire;
    private final Client client;

    private @Nullable Options hello;
    private @Nullable Login login;
    private Optional<Login> password = Optional.empty();
    private Deadline logon;
    private @Nullable OpenTransaction transaction;

    /** The {@code BEGIN} of a transaction that has had no statement. */
    private @Nullable Request opening;

    private Span span = Span.NONE;
    private boolean isAutoCommit;
    private boolean hasFailed;

    /** The answer to the next request, after a transaction has ended between two. */
    private @Nullable HedgerowException pending;

    /**
     * What all sessions share.
     *
     * @param members empty if the server runs alone
     */
    public record Context(
            Core core,
            Admission admission,
            BoltServer.Observer observer,
            Optional<Members> members,
            BoltServer.Settings settings,
            Environment environment) {}

    /** The other end of a session. */
    public sealed interface Client {
        /**
         * A driver.
         *
         * @param version of Bolt, such as 54 for 5.4, which is known before the first request
         * @param isWebPage whether it has come over WebSocket, which is known by then too
         * @param address of this server on the connection, {@code HOST:PORT}
         * @param peer the address of the client
         */
        record Driver(IntSupplier version, BooleanSupplier isWebPage, String address, String peer)
                implements Client {}

        /** A member that forwards one transaction of its client. */
        record Member(Login login, boolean isOfOtherCell, Optional<String> traceparent)
                implements Client {}
    }

    public Session(Context context, Inbox inbox, Link link, Client client) {
        this.context = context;
        this.inbox = inbox;
        this.link = link;
        this.client = client;
        this.account = new Account(context.admission());
        this.wire = new Wire(inbox, link, account, context);
        this.logon = logonDeadline();
    }

    private Deadline logonDeadline() {
        return context.environment().clock().deadline(context.settings().limits().logon());
    }

    /** Answers requests until the connection ends. */
    @Override
    public void run() {
        try {
            while (step()) {
                // each step answers one request
            }
            wire.flush();
        } catch (Disconnected | HedgerowException _) {
            // there is nobody to tell
        } finally {
            try {
                endTransaction();
                account.release(account.held());
            } finally {
                link.close();
            }
        }
    }

    /** Returns whether the session goes on. */
    private boolean step() {
        try {
            if (login == null && client instanceof Client.Member(Login forwarded, _, _)) {
                // a failure is the answer to the first request
                logOn(forwarded);
            }
            Request request = next();
            if (request.kind() == Request.Kind.GOODBYE) {
                return false;
            }
            handle(request);
            return true;
        } catch (Expired e) {
            endTransaction();
            pending = e.reason();
            return true;
        } catch (HedgerowException e) {
            return fail(e);
        } catch (Disconnected _) {
            return false;
        } catch (StackOverflowError _) {
            return fail(
                    HedgerowException.of(
                            Failure.LIMIT_EXCEEDED,
                            "Cannot return the result: a value is nested too deeply."));
        } catch (RuntimeException | AssertionError e) {
            String id = new Ids(context.environment()).body();
            LOG.log(Level.ERROR, "Bolt request %s failed".formatted(id), e);
            return fail(
                    HedgerowException.of(
                            Failure.INTERNAL,
                            "Internal server error. Please report this bug; the server log has details under the id "
                                    + id));
        }
    }

    private Request next() {
        if (transaction != null) {
            return transaction.next();
        }
        Request request =
                login == null
                        ? wire.next(Link.State.ANONYMOUS, logon)
                        : wire.next(
                                hasFailed
                                        ? Link.State.FAILED
                                        : pending == null
                                                ? Link.State.READY
                                                : Link.State.IN_TRANSACTION,
                                null);
        if (request == null) {
            throw new Disconnected();
        }
        return request;
    }

    private boolean fail(HedgerowException failure) {
        span.fail(failure.failure());
        endTransaction();
        String code = Status.of(failure);
        boolean goesOn = login != null && !FATAL.contains(code);
        if (hasFailed && goesOn) {
            wire.ignored();
        } else {
            wire.failure(code, String.valueOf(failure.getMessage()));
        }
        hasFailed = true;
        return goesOn;
    }

    private void handle(Request request) {
        Login user = login;
        if (user == null) {
            greet(request);
        } else if (request.kind() == Request.Kind.RESET) {
            endTransaction();
            hasFailed = false;
            pending = null;
            inbox.reset();
            wire.success(Map.of());
        } else if (hasFailed || inbox.isInterrupted()) {
            endTransaction();
            wire.ignored();
        } else if (pending != null) {
            throw pending;
        } else if (transaction != null) {
            follow(request, user);
            proceed(Objects.requireNonNull(transaction), request);
        } else {
            login = request.kind() == Request.Kind.LOGOFF ? user : renewed(user);
            whenReady(request, login);
        }
    }

    /**
     * Bolt 4.4 and 5.0 have the credentials in {@code HELLO}, and later versions in {@code LOGON}.
     */
    private void greet(Request request) {
        if (request.kind() != (hello == null ? Request.Kind.HELLO : Request.Kind.LOGON)
                || !(client instanceof Client.Driver driver)) {
            throw Status.violation(
                    "Expected the Bolt message %s, got %s"
                            .formatted(hello == null ? "HELLO" : "LOGON", request));
        }
        Options first = hello == null ? request.options() : hello;
        boolean isLegacy = driver.version().getAsInt() < 50;
        if (isLegacy && !first.strings("patch_bolt").orElse(List.of()).contains("utc")) {
            throw Status.violation(
                    "Bolt 4.4 is supported only with the UTC patch. Upgrade to the latest 4.4 driver or a newer one.");
        }
        if (hello != null || driver.version().getAsInt() <= 50) {
            logOn(
                    Login.of(
                            request.options(),
                            context.settings()
                                    .anonymous()
                                    .filter(_ -> !driver.isWebPage().getAsBoolean()),
                            Login.hidesWarnings(first, false),
                            isLegacy,
                            driver.peer()));
        }
        wire.success(
                hello != null
                        ? Map.of()
                        : Map.of(
                                "server",
                                agent(),
                                "patch_bolt",
                                isLegacy ? List.of("utc") : List.of(),
                                "connection_id",
                                "bolt-" + new Ids(context.environment()).body(),
                                "hints",
                                Map.of(
                                        "connection.recv_timeout_seconds",
                                        Math.max(
                                                1,
                                                context.settings()
                                                        .limits()
                                                        .silence()
                                                        .toSeconds()))));
        hello = first;
    }

    /** The Java driver rejects a server whose agent begins otherwise. */
    private String agent() {
        return "Neo4j/5.26.0 (compatible; Hedgerow/%s)".formatted(context.settings().version());
    }

    private void logOn(Login given) {
        password = given.password().map(_ -> given);
        Login user = inSession().orElse(given);
        account.belongTo(principal(user));
        login = user;
        wire.omitElementIds(user.isLegacy());
    }

    /** The session for a password expires, but a connection that has sent one does not. */
    private Login renewed(Login user) {
        return password.isEmpty() || context.core().accessTokens().isValid(user.token())
                ? user
                : inSession().orElse(user);
    }

    private Optional<Login> inSession() {
        InlineThread.offload();
        return password.map(given -> given.inSession(context.core().signIns()));
    }

    private Principal principal(Login user) {
        return context.core().accessTokens().caller(user.token(), user.address());
    }

    private void whenReady(Request request, Login user) {
        switch (request.kind()) {
            case BEGIN, RUN -> begin(request, user, needsWriter(request));
            case ROUTE -> wire.success(Map.of("rt", route(request, user)));
            case TELEMETRY -> wire.success(Map.of());
            case LOGOFF -> {
                login = null;
                account.belongTo(null);
                logon = logonDeadline();
                wire.success(Map.of());
            }
            default ->
                    throw Status.violation(
                            "The Bolt message %s is not allowed outside a transaction"
                                    .formatted(request));
        }
    }

    private Databases.Location locate(Principal principal, Login user, Request request) {
        Options options = request.options();
        if (options.string("imp_user").isPresent()) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "Impersonation is not supported. Sign in with that user's token.");
        }
        Optional<String> name = request.used().or(() -> options.string("db"));
        try {
            return context.core().databases().locate(principal, user.user(), name);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.GRAPH_NOT_FOUND) {
                throw e;
            }
            String shown = name.orElse(user.user());
            throw Status.prefixed(
                    request.kind() == Request.Kind.ROUTE
                            ? "Unable to get a routing table for database '%s' because this database does not exist."
                                    .formatted(shown)
                            : Commands.missing(shown),
                    e);
        }
    }

    private Map<String, Object> route(Request request, Login user) {
        Databases.Location database = locate(principal(user), user, request);
        Members.Table table =
                context.members()
                        .map(members -> members.table(database.id()))
                        .orElseGet(() -> {
                            String address =
                                    Options.of(request.fields().getFirst(), "the routing context")
                                            .string("address")
                                            .orElse(
                                                    client instanceof Client.Driver driver
                                                            ? driver.address()
                                                            : "");
                            return new Members.Table(address, List.of(address));
                        });
        return Map.of(
                "ttl",
                ROUTING_SECONDS,
                "db",
                database.name(),
                "servers",
                List.of(
                        Map.of("role", "WRITE", "addresses", List.of(table.writer())),
                        Map.of("role", "READ", "addresses", table.all()),
                        Map.of("role", "ROUTE", "addresses", table.all())));
    }

    /** Projections are in the memory of the graph's writer, so a reader goes there too. */
    private boolean needsWriter(Request request) {
        return context.members().isPresent() && request.mayUseProjections();
    }

    /** Drivers do not repeat an auto-commit query, so it waits here for a graph that moves. */
    private void begin(Request request, Login user, boolean needsWriter) {
        Clock clock = context.environment().clock();
        for (Deadline deadline = clock.deadline(MOVE_MAX); ; clock.sleep(MOVE_PAUSE)) {
            try {
                open(request, user, needsWriter);
                return;
            } catch (HedgerowException e) {
                if (e.failure() != Failure.MOVED
                        || deadline.passed(clock)
                        || inbox.isInterrupted()) {
                    throw e;
                }
                endTransaction();
            }
        }
    }

    private void open(Request request, Login user, boolean needsWriter) {
        Options options = request.options();
        span =
                context.environment()
                        .tracer()
                        .begin(Tracer.Kind.SERVER, "bolt transaction", traceparent(options));
        Principal principal = principal(user);
        account.beginTransaction();
        isAutoCommit = request.kind() == Request.Kind.RUN;
        OpenTransaction opened =
                switch (locate(principal, user, request)) {
                    case Database database ->
                            inCell(principal, user, options, database, needsWriter);
                    case Databases.Elsewhere other ->
                            through(
                                    CellTunnels.open(
                                            context.core().locator().link(),
                                            other.cell(),
                                            user,
                                            context.environment()),
                                    mayWrite(principal, options));
                };
        transaction = opened;
        opening = isAutoCommit ? null : request;
        enter(opened.handle(request));
    }

    private Optional<String> traceparent(Options options) {
        Object given = options.map("tx_metadata").entries().get(Tracer.TRACEPARENT);
        return (client instanceof Client.Member member
                        ? member.traceparent()
                        : Optional.<String>empty())
                .or(() -> given instanceof String text ? Optional.of(text) : Optional.empty());
    }

    private OpenTransaction through(Tunnel tunnel, boolean mayWrite) {
        InlineThread.offload();
        return new RemoteTransaction(
                wire, tunnel, isAutoCommit, mayWrite, inbox.cancellation(), context);
    }

    private static boolean mayWrite(Principal principal, Options options) {
        return !options.string("mode").equals(Optional.of("r")) && Permissions.mayChange(principal);
    }

    private OpenTransaction inCell(
            Principal principal,
            Login user,
            Options options,
            Database database,
            boolean needsWriter) {
        var bookmarks = new Bookmarks(options.strings("bookmarks").orElse(List.of()), database);
        CheckedTransaction.Settings settings =
                LocalTransaction.settings(options, bookmarks, isAutoCommit, inbox.cancellation());
        Optional<Duration> timeout =
                options.integer("tx_timeout").filter(millis -> millis > 0).map(Duration::ofMillis);
        var start =
                new LocalTransaction.Start(
                        principal,
                        settings,
                        bookmarks,
                        options.map("tx_metadata").entries(),
                        timeout,
                        Login.hidesWarnings(options, user.hidesWarnings()));
        boolean mayWrite =
                mayWrite(principal, options) && database.at() instanceof ViewAddress.Head;
        boolean isAtWriter = client instanceof Client.Member member && !member.isOfOtherCell();
        return context.members()
                .filter(_ -> (mayWrite || needsWriter) && !isAtWriter)
                .flatMap(members -> members.toWriter(database.graph().id(), user))
                .map(tunnel -> through(tunnel, mayWrite))
                .orElseGet(
                        () -> new LocalTransaction(context, wire, account, user, database, start));
    }

    /**
     * Takes a transaction to where its first statement belongs: the database of its {@code USE}, or
     * the member with its projections.
     */
    private void follow(Request request, Login user) {
        Request first = opening;
        opening = null;
        if (first == null) {
            return;
        }
        Optional<String> used =
                request.used()
                        .filter(name -> !first.options().string("db").equals(Optional.of(name)));
        boolean needsWriter = needsWriter(request);
        if (used.isPresent() || (needsWriter && transaction instanceof LocalTransaction)) {
            endTransaction();
            wire.silently(() -> begin(used.map(first::on).orElse(first), user, needsWriter));
            opening = null;
            if (transaction == null) {
                hasFailed = false;
                throw HedgerowException.of(
                        Failure.UNAVAILABLE,
                        "Cannot begin the transaction on the member that serves '%.100s'. Try again."
                                .formatted(used.orElse("the graph")));
            }
        }
    }

    private void proceed(OpenTransaction open, Request request) {
        boolean isAllowed =
                switch (request.kind()) {
                    case PULL, DISCARD -> true;
                    case RUN, COMMIT, ROLLBACK -> !isAutoCommit;
                    default -> false;
                };
        if (!isAllowed) {
            throw Status.violation(
                    "The Bolt message %s is not allowed before the end of the current %s"
                            .formatted(request, isAutoCommit ? "result" : "transaction"));
        }
        enter(open.handle(request));
    }

    private void enter(Link.State state) {
        if (state != Link.State.IN_TRANSACTION) {
            endTransaction();
            hasFailed = state != Link.State.READY;
        }
    }

    private void endTransaction() {
        if (transaction != null) {
            transaction.close();
            transaction = null;
        }
        account.endTransaction();
        span.close();
        span = Span.NONE;
    }
}
