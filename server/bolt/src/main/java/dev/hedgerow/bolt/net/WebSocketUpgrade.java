package dev.hedgerow.bolt.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import io.netty.util.AttributeKey;
import io.netty.util.ReferenceCountUtil;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/**
 * Bolt for web pages: a connection that begins with {@code GET} is upgraded to WebSocket (RFC
 * 6455), whose binary frames carry the same bytes.
 *
 * <p>Any page can open a WebSocket to any host, so only the {@code Origin} that the browser sends
 * tells the allowed ones apart (section 10.2).
 */
final class WebSocketUpgrade extends ByteToMessageDecoder {
    /** Set on the channel before it passes any bytes on. */
    static final AttributeKey<Boolean> IS_WEB = AttributeKey.valueOf("web");

    /** Browsers split longer messages into frames of about 128 KiB. */
    private static final int FRAME_MAX = 256 << 10;

    private final Set<String> origins;

    WebSocketUpgrade(Set<String> origins) {
        this.origins = origins;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.getByte(in.readerIndex()) == 'G') {
            context.channel().attr(IS_WEB).set(true);
            context.pipeline()
                    .addAfter(context.name(), "http", new HttpServerCodec())
                    .addAfter("http", "request", new HttpObjectAggregator(0))
                    .addAfter("request", "upgrade", new Handshake());
        }
        context.pipeline().remove(this);
    }

    private final class Handshake extends SimpleChannelInboundHandler<FullHttpRequest> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
            List<String> given = request.headers().getAll(HttpHeaderNames.ORIGIN);
            if (request.decoderResult().isFailure()
                    || !"13".equals(request.headers().get(HttpHeaderNames.SEC_WEBSOCKET_VERSION))) {
                refuse(
                        context,
                        HttpResponseStatus.BAD_REQUEST,
                        "This is the Bolt port. Connect with a Neo4j driver.");
            } else if (!origins.containsAll(given)) {
                refuse(
                        context,
                        HttpResponseStatus.FORBIDDEN,
                        "This page's origin is not allowed to connect. The server's operator can add it to the setting bolt-origins.");
            } else {
                var _ =
                        new WebSocketServerHandshaker13("", null, false, FRAME_MAX)
                                .handshake(context.channel(), request);
                context.pipeline().replace(this, "frames", new Frames());
            }
        }

        private static void refuse(
                ChannelHandlerContext context, HttpResponseStatus status, String sentence) {
            var response =
                    new DefaultFullHttpResponse(
                            HttpVersion.HTTP_1_1,
                            status,
                            Unpooled.copiedBuffer(sentence + "\n", StandardCharsets.UTF_8));
            HttpUtil.setContentLength(response, response.content().readableBytes());
            var _ = context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
        }
    }

    /** Turns frames into bytes, and back. */
    private static final class Frames extends ChannelDuplexHandler {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            switch (message) {
                case BinaryWebSocketFrame frame -> context.fireChannelRead(frame.content());
                case ContinuationWebSocketFrame frame -> context.fireChannelRead(frame.content());
                // the answers to a client that does not read would fill the memory
                case PingWebSocketFrame ping when context.channel().isWritable() -> {
                    var _ = context.writeAndFlush(new PongWebSocketFrame(ping.content()));
                }
                case PingWebSocketFrame _, PongWebSocketFrame _ ->
                        ReferenceCountUtil.release(message);
                case CloseWebSocketFrame last -> {
                    var _ = context.writeAndFlush(last);
                    var _ = context.close();
                }
                default -> {
                    ReferenceCountUtil.release(message);
                    var _ = context.close();
                }
            }
        }

        /** Without the frame, clients can drop the last message. */
        @Override
        public void close(ChannelHandlerContext context, ChannelPromise promise) {
            var _ = context.writeAndFlush(new CloseWebSocketFrame());
            var _ = context.close(promise);
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            var _ =
                    context.write(
                            message instanceof ByteBuf bytes
                                    ? new BinaryWebSocketFrame(bytes)
                                    : message,
                            promise);
        }
    }
}
