package dev.hedgerow.dynamodb.http;

import dev.hedgerow.dynamodb.Observer;
import dev.hedgerow.dynamodb.PortLimits;
import dev.hedgerow.dynamodb.protocol.Compression;
import dev.hedgerow.dynamodb.protocol.ErrorResponses;
import dev.hedgerow.dynamodb.protocol.Reply;
import dev.hedgerow.dynamodb.protocol.RequestProcessor;
import dev.hedgerow.dynamodb.signature.Request;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Dispatches the requests of all connections. A request that can block runs on a virtual thread.
 */
public final class RequestDispatcher {
    /** Smaller responses are not counted: their number is limited. */
    private static final int SMALL = 64 << 10;

    private static final System.Logger LOG = System.getLogger(RequestDispatcher.class.getName());

    private final RequestProcessor requestProcessor;
    private final PortLimits limits;
    private final SharedLimits sharedLimits;
    private final Environment environment;
    private final Observer observer;
    private final HttpDate date = new HttpDate();

    public RequestDispatcher(
            RequestProcessor requestProcessor,
            PortLimits limits,
            SharedLimits sharedLimits,
            Environment environment,
            Observer observer) {
        this.requestProcessor = requestProcessor;
        this.limits = limits;
        this.sharedLimits = sharedLimits;
        this.environment = environment;
        this.observer = observer;
    }

    SharedLimits sharedLimits() {
        return sharedLimits;
    }

    PortLimits limits() {
        return limits;
    }

    Clock clock() {
        return environment.clock();
    }

    /**
     * Answers a request: in the event loop if that does not block, else on a virtual thread.
     *
     * @param loop the calling event loop
     * @param deliver receives the response, in the event loop
     */
    void answer(
            Request request,
            Connection.ResponseContext responseContext,
            Executor loop,
            Consumer<Response> deliver) {
        if (sharedLimits.requests().isClosed()) {
            deliver(
                    refused(
                            ErrorResponses.unavailable("The server is shutting down; try again"),
                            responseContext),
                    loop,
                    deliver);
        } else if (!sharedLimits.requests().tryAcquire()) {
            deliver(refused(overloaded(), responseContext), loop, deliver);
        } else {
            long began = environment.clock().nanos();
            Consumer<Reply> finish =
                    reply -> deliver(response(reply, responseContext, began), loop, deliver);
            var answered = new AtomicBoolean();
            Runnable wait =
                    () -> {
                        if (isFirst(answered, responseContext)) {
                            onThread(() -> finish.accept(requestProcessor.reply(request)));
                        }
                    };
            requestProcessor.replyNonBlocking(
                    request,
                    reply -> {
                        if (!isFirst(answered, responseContext)) {
                            return;
                        }
                        if (isCompressed(reply, responseContext)) {
                            onThread(() -> finish.accept(reply));
                        } else {
                            inLoop(
                                    loop,
                                    () -> deliver.accept(response(reply, responseContext, began)));
                        }
                    },
                    wait);
        }
    }

    /**
     * Whether this is the first response. A second one would answer the next request of the
     * connection.
     */
    private static boolean isFirst(
            AtomicBoolean answered, Connection.ResponseContext responseContext) {
        boolean first = answered.compareAndSet(false, true);
        if (!first) {
            LOG.log(
                    Level.ERROR,
                    "The request {0} was answered more than once",
                    responseContext.id());
        }
        return first;
    }

    private void onThread(Runnable work) {
        environment.threads().start("dynamodb", work);
    }

    private void deliver(Response response, Executor loop, Consumer<Response> deliver) {
        try {
            loop.execute(() -> deliver.accept(response));
        } catch (RejectedExecutionException _) {
            // the server was closed meanwhile, and the connection with it
            response.left().run();
        }
    }

    private void inLoop(Executor loop, Runnable work) {
        try {
            loop.execute(work);
        } catch (RejectedExecutionException _) {
            sharedLimits.requests().release();
        }
    }

    /** The response to a request above a limit. */
    private static Reply overloaded() {
        return ErrorResponses.unavailable("Too many requests are running; try again");
    }

    /** The response to a refused request. */
    Response refused(Reply reply, Connection.ResponseContext responseContext) {
        observe(responseContext, reply, Duration.ZERO);
        return response(reply, responseContext, reply.body(), false, () -> {});
    }

    private static boolean isCompressed(Reply reply, Connection.ResponseContext responseContext) {
        return reply.body().length >= Compression.ANSWER_MIN
                && Compression.accepted(responseContext.acceptEncoding());
    }

    private Response response(Reply reply, Connection.ResponseContext responseContext, long began) {
        observe(responseContext, reply, Duration.ofNanos(environment.clock().nanos() - began));
        boolean compress = isCompressed(reply, responseContext);
        byte[] sent = compress ? Compression.deflated(reply.body()) : reply.body();
        if (sent.length <= SMALL) {
            return response(
                    reply, responseContext, sent, compress, sharedLimits.requests()::release);
        }
        if (!sharedLimits.reserveBytes(sent.length)) {
            Reply instead = sharedLimits.refusal(sent.length);
            return response(
                    instead,
                    responseContext,
                    instead.body(),
                    false,
                    sharedLimits.requests()::release);
        }
        return response(
                reply,
                responseContext,
                sent,
                compress,
                () -> {
                    sharedLimits.releaseBytes(sent.length);
                    sharedLimits.requests().release();
                });
    }

    private void observe(Connection.ResponseContext responseContext, Reply reply, Duration took) {
        observer.answered(
                responseContext.id(), reply.operation(), reply.status(), reply.error(), took);
    }

    private Response response(
            Reply reply,
            Connection.ResponseContext responseContext,
            byte[] sent,
            boolean compressed,
            Runnable left) {
        return new Response(
                reply.status(),
                date.at(environment.clock().instant()),
                reply.contentType(),
                compressed,
                sent,
                responseContext,
                left);
    }
}
