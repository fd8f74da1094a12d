package dev.hedgerow.server.rest;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.OperationEndpoints;
import dev.hedgerow.api.QueryEndpoints;
import dev.hedgerow.api.StoredQueryEndpoints;
import dev.hedgerow.api.TransactionEndpoints;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.route.LineSink;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.core.route.RunningRequest;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.http.HttpCall;
import dev.hedgerow.kernel.JsonSize;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.StoppableAccount;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Admission control for every route (docs/internals/resources.md). A handler, and the writer of its
 * stream, wait for the caller's turn at the CPU slots, and run with the caller's account as {@link
 * ResourceAccount#current}. Health checks and sign-ins have no caller, and do not come here.
 */
final class Admission {
    private static final Set<Endpoint<?, ?>> EXEMPT =
            Set.of(
                    // They end work, and must get through while all slots are taken.
                    AccessEndpoints.REVOKE_TOKEN,
                    OperationEndpoints.CANCEL_OPERATION,
                    QueryEndpoints.CANCEL_RUNNING_QUERY,
                    QueryEndpoints.LIST_RUNNING_QUERIES,
                    TransactionEndpoints.COMMIT_TRANSACTION,
                    TransactionEndpoints.ROLL_BACK_TRANSACTION,
                    // They only wait, or keep a lease.
                    OperationEndpoints.WATCH_ALL,
                    OperationEndpoints.WATCH_OPERATION,
                    TransactionEndpoints.RENEW_TRANSACTION,
                    // The engine admits a statement, under its own deadline, as it does for Bolt.
                    QueryEndpoints.QUERY,
                    StoredQueryEndpoints.RUN_STORED_QUERY,
                    TransactionEndpoints.RUN_STATEMENT);

    /** Smaller bodies take less time to parse than a time slice lasts. */
    private static final int LARGE_BODY_BYTES = 64 << 10;

    private final Engine engine;
    private final String account;

    Admission(Engine engine, Principal caller) {
        this.engine = engine;
        this.account = caller.account();
    }

    static boolean exempts(Endpoint<?, ?> endpoint) {
        return EXEMPT.contains(endpoint);
    }

    /** Receives a JSON body without a slot, and parses a large one in the caller's turn. */
    <T> T parse(HttpCall call, Supplier<T> parser) {
        return call.hasBody() && call.bytes().length > LARGE_BODY_BYTES
                ? engine.queries().serve(account, parser)
                : parser.get();
    }

    /**
     * Runs a handler in the caller's turn. The {@link HeapWatchdog} can end any request before
     * that, and a read also at each checkpoint. It cancels the statements, loads and merges of
     * other requests through the engine.
     */
    Reply serve(Route route, HeapWatchdog watchdog, Supplier<Reply> handler) {
        RunningRequest request = RunningRequest.current();
        Runnable check =
                route.endpoint().effect() == Endpoint.Effect.READ
                        ? () -> watchdog.checkpoint(request)
                        : () -> {};
        Reply reply =
                engine.queries()
                        .serve(
                                account,
                                () -> {
                                    watchdog.checkpoint(request);
                                    return stoppable(check, handler);
                                });
        assert !(reply instanceof Reply.Lines || reply instanceof Reply.Archive)
                        || !route.cost().equals(Route.Cost.SMALL)
                : route.endpoint() + " streams rows, and must declare its cost";
        return switch (reply) {
            case Reply.Lines(var writer, var headers) ->
                    new Reply.Lines(
                            sink ->
                                    stream(
                                            check,
                                            turns ->
                                                    writer.write(
                                                            new SlicedLines(
                                                                    sink, turns, route.cost()))),
                            headers);
            case Reply.Archive(var files, var headers) ->
                    new Reply.Archive(
                            sink ->
                                    stream(
                                            check,
                                            turns ->
                                                    files.accept(
                                                            sink.andThen(
                                                                    (_, _) -> turns.checkpoint()))),
                            headers);
            case Reply.Events(var writer, var headers) ->
                    new Reply.Events(sink -> stream(check, _ -> writer.tell(sink)), headers);
            case Reply.Json _, Reply.Bytes _, Reply.Committed _, Reply.Relay _ -> reply;
        };
    }

    private static <T> T stoppable(Runnable check, Supplier<T> work) {
        return new StoppableAccount(ResourceAccount.current(), check).bind(work);
    }

    /**
     * It does not wait for admission, because the writer of a statement has to close what its
     * handler has opened. A read opens nothing before its writer runs.
     */
    private void stream(Runnable check, Consumer<ResourceAccount> writer) {
        Supplier<Boolean> writing =
                () -> {
                    check.run();
                    writer.accept(ResourceAccount.current());
                    return true;
                };
        var _ = engine.charged(account, () -> stoppable(check, writing));
    }

    /** Takes turns between lines, and pays for the largest one until the stream ends. */
    private static final class SlicedLines implements LineSink {
        /** The base cost covers shorter lines. */
        private static final int SHORT_BYTES = 16 << 10;

        /**
         * A line's size is charged this often: for the stored row, its strings, the growing buffer,
         * and the line itself.
         */
        private static final int COPIES = 5;

        private final LineSink sink;
        private final ResourceAccount turns;
        private final Route.Cost cost;
        private long paid;

        SlicedLines(LineSink sink, ResourceAccount turns, Route.Cost cost) {
            this.sink = sink;
            this.turns = turns;
            this.cost = cost;
        }

        @Override
        public void line(Object value) {
            turns.checkpoint();
            sink.line(value);
        }

        @Override
        public void lines(Stream<?> values) {
            sink.lines(values.peek(_ -> turns.checkpoint()));
        }

        @Override
        public void raw(byte[] json) {
            if (cost.paysForLines() && json.length > SHORT_BYTES) {
                long bytes = (long) COPIES * json.length + JsonSize.memory(JsonSize.values(json));
                if (bytes > paid) {
                    turns.reserve(bytes - paid);
                    paid = bytes;
                }
            }
            turns.checkpoint();
            sink.raw(json);
        }

        @Override
        public void flush() {
            sink.flush();
        }
    }
}
