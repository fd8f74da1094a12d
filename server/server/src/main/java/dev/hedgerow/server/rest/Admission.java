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
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.http.HttpCall;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Admission control for every route (decision 0153). A handler, and the writer of its stream, wait
 * for the caller's turn at the CPU slots, and run with the caller's account as {@link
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

    Reply serve(Supplier<Reply> handler) {
        Reply reply = engine.queries().serve(account, handler);
        return switch (reply) {
            case Reply.Lines(var writer, var headers) ->
                    new Reply.Lines(
                            sink -> stream(turns -> writer.write(new SlicedLines(sink, turns))),
                            headers);
            case Reply.Archive(var files, var headers) ->
                    new Reply.Archive(
                            sink ->
                                    stream(turns ->
                                            files.accept(
                                                    sink.andThen((_, _) -> turns.checkpoint()))),
                            headers);
            case Reply.Events(var writer, var headers) ->
                    new Reply.Events(sink -> stream(_ -> writer.tell(sink)), headers);
            case Reply.Json _, Reply.Bytes _, Reply.Committed _, Reply.Relay _ -> reply;
        };
    }

    /** It is never rejected, because the writer has to close what its handler has opened. */
    private void stream(Consumer<ResourceAccount> writer) {
        var _ =
                engine.charged(
                        account,
                        () -> {
                            writer.accept(ResourceAccount.current());
                            return true;
                        });
    }

    private record SlicedLines(LineSink sink, ResourceAccount turns) implements LineSink {
        @Override
        public void line(Object value) {
            turns.checkpoint();
            sink.line(value);
        }

        @Override
        public void raw(byte[] json) {
            turns.checkpoint();
            sink.raw(json);
        }

        @Override
        public void flush() {
            sink.flush();
        }
    }
}
