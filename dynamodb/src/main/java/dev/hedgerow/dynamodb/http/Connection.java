package dev.hedgerow.dynamodb.http;

import dev.hedgerow.dynamodb.PortLimits;
import dev.hedgerow.dynamodb.protocol.ErrorResponses;
import dev.hedgerow.dynamodb.protocol.Reply;
import dev.hedgerow.dynamodb.signature.Request;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.util.ReferenceCountUtil;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One client connection to the server of the DynamoDB API. It reads a request, waits for the
 * response, writes it, and only then reads the next request. Everything except the processing of
 * the request runs in the event loop of the channel. Pipelined requests wait in the socket, except
 * those that arrived with the same read.
 */
final class Connection extends ChannelInboundHandlerAdapter {
    /** Limits for what a client may still send after an error response ended its request. */
    private static final int LINGER_BYTES = 64 << 20;

    private static final Duration LINGER = Duration.ofSeconds(5);

    private final RequestDispatcher requestDispatcher;
    private final SharedLimits sharedLimits;
    private final PortLimits limits;
    private final RandomGenerator random;

    /** Bytes that arrived after the current request. */
    private final Queue<HttpObject> ahead = new ArrayDeque<>();

    private @Nullable HttpRequest head;
    private final Body body;
    private final ConnectionTimeout connectionTimeout;
    private State state = State.IDLE;
    private boolean counted;
    private int lingered;

    /** The state of the connection. */
    private enum State {
        /** No request has begun. */
        IDLE,
        /** The header has arrived, and the body follows. */
        ARRIVING,
        /** A request is complete. Its response is not written yet. */
        ANSWERING,
        /** The last response is written. Further input is discarded. */
        LINGERING
    }

    Connection(RequestDispatcher requestDispatcher, RandomGenerator random) {
        this.requestDispatcher = requestDispatcher;
        this.sharedLimits = requestDispatcher.sharedLimits();
        this.limits = requestDispatcher.limits();
        this.random = random;
        this.body = new Body(sharedLimits, limits.bodyBytesMax());
        this.connectionTimeout = new ConnectionTimeout(requestDispatcher.clock());
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        counted = true;
        if (!sharedLimits.connected()) {
            var _ = context.close();
            return;
        }
        next(context);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (counted) {
            counted = false;
            sharedLimits.disconnected();
        }
        connectionTimeout.end();
        if (state != State.ANSWERING) {
            body.release();
        }
        for (HttpObject left = ahead.poll(); left != null; left = ahead.poll()) {
            ReferenceCountUtil.release(left);
        }
    }

    /** Waits for the next request, unless the connection closes. */
    private void next(ChannelHandlerContext context) {
        state = State.IDLE;
        head = null;
        if (sharedLimits.requests().isClosed()) {
            var _ = context.close();
            return;
        }
        connectionTimeout.begin(context, limits.timeouts().idle());
        while (takesMore() && !ahead.isEmpty()) {
            handle(context, ahead.remove());
        }
        if (takesMore()) {
            context.read();
        }
    }

    private boolean takesMore() {
        return state != State.ANSWERING;
    }

    /** Closes the connection during shutdown, if it waits for a request. */
    void closeIfIdle(ChannelHandlerContext context) {
        if (state == State.IDLE) {
            var _ = context.close();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (takesMore()) {
            handle(context, (HttpObject) message);
        } else {
            ahead.add((HttpObject) message);
        }
    }

    /** Continues to read while no request waits, so that a disconnect is noticed. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (ahead.isEmpty()) {
            context.read();
        }
    }

    private void handle(ChannelHandlerContext context, HttpObject message) {
        try {
            if (state == State.LINGERING) {
                linger(context, message);
            } else if (message.decoderResult().isFailure()) {
                refuse(context, malformed(message.decoderResult().cause()));
            } else {
                onContent(context, message);
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void onContent(ChannelHandlerContext context, HttpObject message) {
        if (message instanceof HttpRequest request && !begin(context, request)) {
            return;
        }
        if (message instanceof HttpContent content && !appendBody(context, content)) {
            return;
        }
        if (message instanceof LastHttpContent) {
            connectionTimeout.end();
            submit(context);
        }
    }

    private boolean begin(ChannelHandlerContext context, HttpRequest request) {
        head = request;
        state = State.ARRIVING;
        connectionTimeout.begin(context, limits.timeouts().arriving());
        if (HttpUtil.getContentLength(request, 0L) > limits.bodyBytesMax()) {
            refuse(context, ErrorResponses.tooLarge());
            return false;
        }
        if (HttpUtil.is100ContinueExpected(request)) {
            var _ = context.writeAndFlush(Response.continue100());
        } else if (request.headers().contains(HttpHeaderNames.EXPECT)) {
            refuse(context, ErrorResponses.malformed(HttpResponseStatus.EXPECTATION_FAILED.code()));
            return false;
        }
        return true;
    }

    private boolean appendBody(ChannelHandlerContext context, HttpContent content) {
        switch (body.add(content.content())) {
            case FITS -> {
                return true;
            }
            case TOO_LARGE -> refuse(context, ErrorResponses.tooLarge());
            case NO_ROOM -> refuse(context, sharedLimits.refusal(body.wanted()));
        }
        return false;
    }

    private void submit(ChannelHandlerContext context) {
        HttpRequest whole = head;
        if (whole == null) {
            return;
        }
        state = State.ANSWERING;
        boolean keepAlive = HttpUtil.isKeepAlive(whole);
        String accepted = whole.headers().get(HttpHeaderNames.ACCEPT_ENCODING);
        var request =
                new Request(
                        whole.method().name(),
                        whole.uri(),
                        name -> whole.headers().getAll(name),
                        body.whole());
        var responseContext =
                new ResponseContext(
                        RequestIds.next(random),
                        keepAlive,
                        Optional.ofNullable(accepted),
                        whole.method().equals(HttpMethod.HEAD));
        requestDispatcher.answer(
                request, responseContext, context.executor(), response -> write(context, response));
    }

    /**
     * What the server needs to know about a request when it writes the response.
     *
     * @param headOnly whether the response has headers and no body, as one to HEAD
     */
    record ResponseContext(
            String id, boolean keepAlive, Optional<String> acceptEncoding, boolean headOnly) {}

    private void write(ChannelHandlerContext context, Response response) {
        head = null;
        body.release();
        boolean last = !response.keepAlive() || sharedLimits.requests().isClosed();
        connectionTimeout.begin(context, limits.timeouts().leaving());
        ChannelFuture written = send(context, response, last);
        written.addListener(
                (ChannelFutureListener)
                        done -> {
                            response.left().run();
                            connectionTimeout.end();
                            if (!done.isSuccess() || last) {
                                var _ = context.close();
                            } else {
                                next(context);
                            }
                        });
    }

    private static ChannelFuture send(
            ChannelHandlerContext context, Response response, boolean last) {
        ByteBuf head = response.head(context.alloc(), last);
        if (response.isShort()) {
            return context.writeAndFlush(head);
        }
        var _ = context.write(head);
        return context.writeAndFlush(Unpooled.wrappedBuffer(response.body()));
    }

    /**
     * Responds to a request that is not read to its end. A client that still sends can read the
     * response.
     */
    private void refuse(ChannelHandlerContext context, Reply reply) {
        String id = RequestIds.next(random);
        body.release();
        head = null;
        state = State.LINGERING;
        connectionTimeout.begin(context, LINGER);
        var responseContext = new ResponseContext(id, false, Optional.empty(), false);
        Response response = requestDispatcher.refused(reply, responseContext);
        send(context, response, true)
                .addListener(
                        (ChannelFutureListener)
                                done -> {
                                    response.left().run();
                                    if (done.isSuccess()
                                            && context.channel() instanceof DuplexChannel duplex) {
                                        var _ = duplex.shutdownOutput();
                                    } else {
                                        var _ = context.close();
                                    }
                                });
    }

    private void linger(ChannelHandlerContext context, HttpObject message) {
        if (message instanceof HttpContent content) {
            lingered += content.content().readableBytes();
        }
        boolean over = message.decoderResult().isFailure() || message instanceof LastHttpContent;
        if (over || lingered > LINGER_BYTES) {
            var _ = context.close();
        }
    }

    private static Reply malformed(Throwable cause) {
        HttpResponseStatus status =
                switch (cause) {
                    case TooLongHttpLineException _ -> HttpResponseStatus.REQUEST_URI_TOO_LONG;
                    case TooLongHttpHeaderException _ ->
                            HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE;
                    default -> HttpResponseStatus.BAD_REQUEST;
                };
        return ErrorResponses.malformed(status.code());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // the client has disconnected, or sent bytes that are not HTTP: there is no one to answer
        var _ = context.close();
    }
}
