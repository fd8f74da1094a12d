package dev.hedgerow.bolt.session;

import dev.hedgerow.bolt.session.Session.Context;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.cypher.Databases.Database;
import dev.hedgerow.core.cypher.Staleness;
import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.database.host.CheckedTransaction;
import dev.hedgerow.database.host.Commands;
import dev.hedgerow.graph.UsageCounters;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.query.QueryStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A transaction on this server, with the results that its client has not read to their end. */
final class LocalTransaction implements OpenTransaction {
    private static final int RESULTS_MAX = 1_000;
    private static final Duration TIMEOUT_MAX = Duration.ofDays(1);
    private static final long ALL = -1;

    /** How often an idle transaction looks whether it has ended. */
    private static final Duration POLL = Duration.ofMillis(250);

    private final Context context;
    private final Clock clock;
    private final Wire wire;
    private final Account account;
    private final Login login;
    private final Database database;
    private final Start start;
    private final Deadline deadline;
    private final CheckedTransaction transaction;
    private final Map<Long, Result> results = new HashMap<>();

    /** Meters the last statement, with the messages that follow it. */
    private UsageCounters.@Nullable Meter meter;

    private long lastId = -1;

    /** The memory of the metadata, which outlives its {@code BEGIN}. */
    private long metadataBytes;

    /** The commit that the last statement has read. */
    private @Nullable CommitTimestamp lastRead;

    /**
     * The records that the present {@code PULL} or {@code DISCARD} still wants, or {@link #ALL}.
     */
    private long demand;

    private boolean discards;

    /** Whether the last request can be younger than the last check of the transaction. */
    private boolean hasWaited;

    /**
     * What the first request of a transaction asks for.
     *
     * @param principal as it was authenticated for this request
     */
    record Start(
            Principal principal,
            CheckedTransaction.Settings settings,
            Bookmarks bookmarks,
            Map<String, @Nullable Object> metadata,
            Optional<Duration> timeout,
            boolean hidesWarnings) {}

    private static final class Result {
        private final long id;
        private final String cypher;
        private final CheckedTransaction.Statement statement;

        /** The memory of its parameters and its buffer. */
        private long bytes;

        /** The rest of its rows, if another statement has begun before they were read. */
        private @Nullable Deque<List<@Nullable Object>> buffer;

        private QueryStream.@Nullable Summary summary;
        private @Nullable HedgerowException failure;

        Result(long id, String cypher, CheckedTransaction.Statement statement, long bytes) {
            this.id = id;
            this.cypher = cypher;
            this.statement = statement;
            this.bytes = bytes;
        }
    }

    /** Ends a query whose further rows nobody wants. */
    private static final class Unwanted extends RuntimeException {
        private static final long serialVersionUID = 1;

        /** Whether a {@code DISCARD} waits for the summary. */
        private final boolean isDiscarded;

        Unwanted(boolean isDiscarded) {
            super("no more rows are wanted", null, false, false);
            this.isDiscarded = isDiscarded;
        }
    }

    LocalTransaction(
            Context context,
            Wire wire,
            Account account,
            Login login,
            Database database,
            Start start) {
        this.context = context;
        this.clock = context.environment().clock();
        this.wire = wire;
        this.account = account;
        this.login = login;
        this.database = database;
        this.start = start;
        this.deadline =
                clock.deadline(
                        start.timeout()
                                .filter(timeout -> timeout.compareTo(TIMEOUT_MAX) < 0)
                                .orElse(TIMEOUT_MAX));
        awaitSource();
        this.transaction =
                context.core()
                        .databases()
                        .begin(
                                start.principal(),
                                login.user(),
                                database,
                                start.settings(),
                                start.metadata());
    }

    private void awaitSource() {
        Object position = start.metadata().get("minSourcePosition");
        if (position != null) {
            Duration timeout = start.timeout().orElse(QueryRequest.Limits.INTERACTIVE.timeout());
            var _ =
                    context.core()
                            .staleness()
                            .await(
                                    start.principal(),
                                    database.graph(),
                                    database.at(),
                                    position.toString(),
                                    timeout,
                                    start.settings().cancellation());
        }
    }

    @Override
    public Request next() {
        Deadline end = deadline.min(clock.deadline(context.settings().limits().idle()));
        hasWaited |= !wire.hasRequest();
        do {
            Request request = wire.next(Link.State.IN_TRANSACTION, end.min(clock.deadline(POLL)));
            if (request != null) {
                return request;
            }
        } while (!end.passed(clock) && transaction.ended().isEmpty());
        throw new Expired(transaction.ended().orElseGet(() -> transaction.reported(timedOut())));
    }

    @Override
    public Link.State handle(Request request) {
        if (request.kind() == Request.Kind.RUN && !database.isSystem()) {
            meter = context.core().graphs().usage().begin();
            meter.attribute(database.graph().id());
        }
        try {
            return meter == null ? answer(request) : meter.call(() -> answer(request));
        } catch (HedgerowException e) {
            throw transaction.reported(translated(e));
        }
    }

    private HedgerowException translated(HedgerowException failure) {
        if (failure.failure() == Failure.BRANCH_NOT_FOUND
                && database.at() instanceof ViewAddress.Head(String branch)
                && database.graph().findBranch(branch).isEmpty()) {
            return Status.prefixed(Commands.missing(database.name()), failure);
        }
        if (failure.failure() != Failure.DEADLINE_EXCEEDED || !isLate()) {
            return failure;
        }
        return failure.has(Reason.LOCK_WAIT)
                ? HedgerowException.of(
                        Failure.DEADLINE_EXCEEDED,
                        "The transaction reached the timeout set by the client. "
                                + failure.getMessage(),
                        Map.of("detail", "LockClientStopped"))
                : timedOut();
    }

    private boolean isLate() {
        return start.timeout().isPresent() && deadline.passed(clock);
    }

    private HedgerowException timedOut() {
        return isLate()
                ? HedgerowException.of(
                        Failure.DEADLINE_EXCEEDED,
                        "The transaction was rolled back because it reached the timeout set by the client.",
                        Map.of("detail", "TransactionTimedOutClientConfiguration"))
                : Expired.timedOut();
    }

    private Link.State answer(Request request) {
        switch (request.kind()) {
            case BEGIN -> {
                long bytes = ValueSizes.of(start.metadata());
                account.reserve(bytes);
                metadataBytes = bytes;
                wire.success(Map.of());
            }
            case RUN -> run(request);
            case PULL, DISCARD -> pull(request);
            case COMMIT -> {
                authenticate();
                transaction.commit(left());
                wire.success(bookmark());
                return Link.State.READY;
            }
            case ROLLBACK -> {
                wire.success(Map.of());
                return Link.State.READY;
            }
            default -> throw new IllegalArgumentException(request.toString());
        }
        return start.settings().isAutoCommit() && results.isEmpty()
                ? Link.State.READY
                : Link.State.IN_TRANSACTION;
    }

    /** The token can be a browser's session, which ends before its account. */
    private void authenticate() {
        var _ = context.core().accessTokens().caller(login.token(), login.address());
    }

    /** A {@code PULL} that was pipelined behind its {@code RUN} shares the check of that. */
    private void checkBeforeRows() {
        if (hasWaited) {
            hasWaited = false;
            transaction.checkResult();
            authenticate();
        }
    }

    private Duration left() {
        if (deadline.passed(clock)) {
            throw timedOut();
        }
        return deadline.left(clock);
    }

    private Map<String, Object> bookmark() {
        return transaction
                .committed()
                .map(start.bookmarks()::afterWrite)
                .or(() -> Optional.ofNullable(lastRead).map(start.bookmarks()::afterRead))
                .map(text -> Map.<String, Object>of("bookmark", text))
                .orElse(Map.of());
    }

    private void run(Request request) {
        if (results.size() == RESULTS_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "Too many open results in this transaction: the limit is %,d. Consume or discard some."
                            .formatted(RESULTS_MAX));
        }
        long begun = clock.nanos();
        String cypher = Options.typed(request.fields().getFirst(), String.class, "the query");
        if (!start.settings().isAutoCommit()) {
            authenticate();
        }
        hasWaited = false;
        CheckedTransaction.Statement statement =
                transaction.run(
                        cypher,
                        Options.of(request.fields().get(1), "the parameters").entries(),
                        left());
        wire.keep();
        lastRead = statement.stream().commit();
        lastId++;
        results.put(lastId, new Result(lastId, cypher, statement, request.bytes()));
        wire.success(
                Map.of(
                        "fields",
                        statement.stream().columns(),
                        "t_first",
                        (clock.nanos() - begun) / 1_000_000,
                        "qid",
                        lastId));
    }

    private Result target(Request request) {
        long id = request.options().integer("qid").filter(given -> given != -1).orElse(lastId);
        Result result = results.get(id);
        if (result == null) {
            throw Status.violation("The transaction has no open result with the id " + id);
        }
        return result;
    }

    private void want(Request request) {
        demand =
                request.options()
                        .integer("n")
                        .filter(n -> n > 0 || n == ALL)
                        .orElseThrow(() ->
                                Status.violation(
                                        "'n' in %s must be positive, or -1 for all rows"
                                                .formatted(request)));
        discards = request.kind() == Request.Kind.DISCARD;
    }

    private void pull(Request request) {
        Result result = target(request);
        want(request);
        Deque<List<@Nullable Object>> buffer = result.buffer;
        if (buffer == null) {
            execute(result);
            return;
        }
        while (demand != 0 && !buffer.isEmpty()) {
            send(buffer.remove());
        }
        if (!buffer.isEmpty()) {
            wire.success(Map.of("has_more", true));
        } else if (result.failure != null) {
            throw result.failure;
        } else {
            finish(result);
        }
    }

    private void execute(Result result) {
        try {
            result.summary = transaction.read(result.statement, rows -> offerAll(result, rows));
        } catch (Unwanted unwanted) {
            if (!unwanted.isDiscarded) {
                remove(result);
                return;
            }
        } catch (HedgerowException e) {
            if (result.buffer == null) {
                throw e;
            }
            // the other statements need the memory, and this result cannot be complete
            result.failure = e;
            result.buffer.clear();
            account.release(result.bytes);
            result.bytes = 0;
        }
        if (result.buffer == null) {
            finish(result);
        }
    }

    private void offerAll(Result result, List<List<@Nullable Object>> rows) {
        for (List<@Nullable Object> row : rows) {
            offer(result, row);
        }
    }

    private void offer(Result result, List<@Nullable Object> row) {
        if (result.buffer == null && demand == 0) {
            awaitDemand(result);
        }
        QueryStream stream = result.statement.stream();
        if (result.buffer != null) {
            long bytes = ValueSizes.of(row);
            account.reserve(bytes);
            result.bytes += bytes;
            result.buffer.add(row);
        } else if (discards
                && demand == ALL
                && stream.type() == PreparedQuery.Type.READ
                && !stream.isProfiled()) {
            throw new Unwanted(true);
        } else {
            send(row);
        }
    }

    private void send(List<@Nullable Object> row) {
        if (!discards) {
            checkBeforeRows();
            wire.record(row);
        }
        demand -= demand == ALL ? 0 : 1;
    }

    /** There is a further row, and the client has all that it has asked for. */
    private void awaitDemand(Result result) {
        wire.success(Map.of("has_more", true));
        Request next = next();
        boolean pulls = next.kind() == Request.Kind.PULL || next.kind() == Request.Kind.DISCARD;
        if (pulls && !wire.isInterrupted() && target(next).equals(result)) {
            want(next);
            return;
        }
        wire.putBack(next);
        if (wire.isInterrupted()
                || start.settings().isAutoCommit()
                || !(pulls || next.kind() == Request.Kind.RUN)) {
            throw new Unwanted(false);
        }
        result.buffer = new ArrayDeque<>();
    }

    private void finish(Result result) {
        QueryStream stream = result.statement.stream();
        var metadata = new LinkedHashMap<String, Object>();
        metadata.put("type", Summaries.type(stream.type()));
        metadata.put("db", database.name());
        QueryStream.Summary summary = result.summary;
        metadata.put("t_last", summary == null ? 0 : (long) summary.milliseconds());
        if (summary != null) {
            Map<String, Object> statistics =
                    Summaries.statistics(summary.counters(), result.statement.applied());
            if (!statistics.isEmpty()) {
                metadata.put("stats", statistics);
            }
            if (!summary.plan().isEmpty()) {
                metadata.put(
                        stream.isProfiled() ? "profile" : "plan", Summaries.plan(summary.plan()));
            }
        }
        Staleness.Report behind =
                context.core()
                        .staleness()
                        .of(start.principal(), database.graph(), database.at(), stream.commit());
        behind.sourceFields().ifPresent(each -> metadata.put("source", each));
        List<Map<String, Object>> warnings =
                start.hidesWarnings()
                        ? List.of()
                        : Stream.concat(
                                        behind.warnings().stream().map(Summaries::behind),
                                        stream.warnings().stream()
                                                .map(each ->
                                                        Summaries.notification(
                                                                each, result.cypher)))
                                .toList();
        if (!warnings.isEmpty()) {
            metadata.put("notifications", warnings);
        }
        if (start.settings().isAutoCommit() || transaction.committed().isPresent()) {
            metadata.putAll(bookmark());
        }
        remove(result);
        wire.success(metadata);
    }

    private void remove(Result result) {
        results.remove(result.id);
        account.release(result.bytes);
    }

    @Override
    public void close() {
        transaction.close();
        List.copyOf(results.values()).forEach(this::remove);
        account.release(metadataBytes);
        metadataBytes = 0;
    }

    /** What the options of the first request ask for. */
    static CheckedTransaction.Settings settings(
            Options options, Bookmarks bookmarks, boolean isAutoCommit, Cancellation cancellation) {
        Options metadata = options.map("tx_metadata");
        String mode = options.string("mode").orElse("w");
        if (!mode.equals("r") && !mode.equals("w")) {
            throw Status.violation("The access 'mode' must be 'r' or 'w'");
        }
        Object isolation = metadata.entries().getOrDefault("isolation", "read committed");
        if (!"serializable".equals(isolation) && !"read committed".equals(isolation)) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The transaction metadata 'isolation' must be 'read committed' or 'serializable'");
        }
        return new CheckedTransaction.Settings(
                isAutoCommit,
                mode.equals("r"),
                "serializable".equals(isolation),
                Optional.ofNullable(metadata.entries().get("message")).map(String::valueOf),
                bookmarks.lastWrite(),
                cancellation);
    }
}
