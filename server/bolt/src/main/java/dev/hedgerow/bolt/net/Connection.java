package dev.hedgerow.bolt.net;

import dev.hedgerow.bolt.cluster.Members;
import dev.hedgerow.bolt.packstream.PackStreamWriter;
import dev.hedgerow.bolt.session.Inbox;
import dev.hedgerow.bolt.session.Link;
import dev.hedgerow.bolt.session.Session;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.InlineThread;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One socket: it negotiates the version, passes chunks to the session's inbox, and sends its
 * responses with backpressure.
 */
final class Connection extends ByteToMessageDecoder implements Link {
    private static final int MAGIC = 0x6060B017;
    private static final int PROPOSALS = 4;

    /** The newest first. Tools for web pages bundle drivers of 4.4. */
    private static final int[] VERSIONS = {54, 53, 52, 51, 50, 44};

    private static final Duration PROBE = Duration.ofMillis(500);

    private final Channel channel;
    private final Session.Context context;
    private final Clock clock;
    private final Inbox inbox;
    private final Consumer<Connection> ended;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition written = lock.newCondition();

    /** Negative before the handshake. */
    private volatile int version = -1;

    private volatile State state = State.ANONYMOUS;
    private volatile long idleSince;
    private volatile Write last;

    /** Set before the first byte is read. */
    private @Nullable InlineThread session;

    /** What the session has sent inline, for the loop to write when it has its thread back. */
    private @Nullable Runnable inlineWrite;

    private final AtomicBoolean isProbing = new AtomicBoolean();

    /**
     * @param isInMessage whether it ends inside a message, which an empty chunk would end
     */
    private record Write(ChannelFuture future, boolean isInMessage) {}

    /**
     * @param ended is called when its session has ended
     */
    Connection(Channel channel, Session.Context context, Consumer<Connection> ended) {
        this.channel = channel;
        this.context = context;
        this.clock = context.environment().clock();
        this.inbox = new Inbox(clock, this::read);
        this.ended = ended;
        this.idleSince = clock.nanos();
        this.last = new Write(channel.newSucceededFuture(), false);
    }

    void start() {
        var local = (InetSocketAddress) channel.localAddress();
        var driver =
                new Session.Client.Driver(
                        () -> version,
                        () -> channel.hasAttr(WebSocketUpgrade.IS_WEB),
                        Members.address(local.getAddress().getHostAddress(), local.getPort()),
                        ((InetSocketAddress) channel.remoteAddress())
                                .getAddress()
                                .getHostAddress());
        session =
                context.environment()
                        .threads()
                        .startInline("bolt", new Session(context, inbox, this, driver));
        long period = context.settings().limits().silence().toNanos() / 4;
        var timer =
                channel.eventLoop()
                        .scheduleWithFixedDelay(
                                this::keepAlive, period, period, TimeUnit.NANOSECONDS);
        var _ = channel.closeFuture().addListener(_ -> timer.cancel(false));
    }

    private void read(boolean hasRoom) {
        channel.config().setAutoRead(hasRoom);
        probeWhileFull();
    }

    /** While nothing is read, only a failed write shows that the client has gone. */
    private void probeWhileFull() {
        if (!channel.config().isAutoRead()
                && channel.isActive()
                && isProbing.compareAndSet(false, true)) {
            Runnable probe =
                    () -> {
                        isProbing.set(false);
                        if (!channel.config().isAutoRead()) {
                            keepAlive();
                        }
                        probeWhileFull();
                    };
            var _ = channel.eventLoop().schedule(probe, PROBE.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    /**
     * Sends Bolt's {@code NOOP} chunk. It runs on the event loop, so a write that the session
     * begins meanwhile follows it.
     */
    private void keepAlive() {
        Write write = last;
        if (inbox.isBusy()
                && write.future().isDone()
                && !write.isInMessage()
                && channel.isWritable()) {
            var _ = channel.writeAndFlush(Unpooled.copyShort(0));
        }
    }

    @Override
    protected void decode(ChannelHandlerContext handler, ByteBuf in, List<Object> out) {
        if (version < 0) {
            handshake(in);
        }
        var chunks = new ArrayList<byte[]>();
        while (version >= 0
                && in.readableBytes() >= Short.BYTES
                && in.readableBytes() >= Short.BYTES + in.getUnsignedShort(in.readerIndex())) {
            var chunk = new byte[in.readUnsignedShort()];
            in.readBytes(chunk);
            chunks.add(chunk);
        }
        if (chunks.isEmpty()) {
            return;
        }
        // All at once, so that the session finds a PULL behind its RUN.
        Objects.requireNonNull(session).wake(() -> inbox.put(chunks));
        Runnable write = inlineWrite;
        if (write != null) {
            inlineWrite = null;
            write.run();
        }
    }

    /**
     * A proposal has a major and a minor version, and how many minor versions before it will also
     * do.
     */
    private void handshake(ByteBuf in) {
        if (in.readableBytes() >= Integer.BYTES && in.getInt(in.readerIndex()) != MAGIC) {
            in.skipBytes(in.readableBytes());
            disconnect();
        }
        if (in.readableBytes() < (1 + PROPOSALS) * Integer.BYTES) {
            return;
        }
        in.skipBytes(Integer.BYTES);
        int chosen = -1;
        for (int i = 0; i < PROPOSALS; i++) {
            int proposal = in.readInt();
            int newest = proposal >> 8 & 0xFF;
            for (int each : VERSIONS) {
                if (chosen < 0
                        && each / 10 == (proposal & 0xFF)
                        && each % 10 <= newest
                        && each % 10 >= newest - (proposal >> 16 & 0xFF)) {
                    chosen = each;
                }
            }
        }
        version = chosen;
        ChannelFuture answer =
                channel.writeAndFlush(
                        Unpooled.copyInt(chosen < 0 ? 0 : (chosen % 10) << 8 | (chosen / 10)));
        if (chosen < 0) {
            var _ = answer.addListener(ChannelFutureListener.CLOSE);
        }
    }

    /**
     * The decoder would ask for more input after each read without a message, also while the inbox
     * is full.
     */
    @Override
    public void channelReadComplete(ChannelHandlerContext handler) {
        discardSomeReadBytes();
    }

    @Override
    public void channelInactive(ChannelHandlerContext handler) throws Exception {
        inbox.abort();
        super.channelInactive(handler);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext handler, Throwable cause) {
        disconnect();
    }

    @Override
    public boolean send(byte[] chunks) {
        if (!awaitLastWrite()) {
            return false;
        }
        ChannelPromise promise = channel.newPromise();
        last = new Write(promise, PackStreamWriter.endsInMessage(chunks));
        Runnable write =
                () -> {
                    var _ = channel.writeAndFlush(Unpooled.wrappedBuffer(chunks), promise);
                };
        if (InlineThread.isInline()) {
            // Defer the write: Netty would treat the session as a foreign thread, and wake its own
            // selector.
            inlineWrite = write;
        } else {
            write.run();
        }
        return true;
    }

    private boolean awaitLastWrite() {
        ChannelFuture lastWrite = last.future();
        if (!lastWrite.isDone()) {
            var _ = lastWrite.addListener(_ -> wake());
            Deadline deadline = clock.deadline(context.settings().limits().transfer());
            lock.lock();
            try {
                while (!lastWrite.isDone() && !deadline.passed(clock)) {
                    var _ = clock.await(lock, written, deadline.left(clock));
                }
            } finally {
                lock.unlock();
            }
        }
        if (!lastWrite.isSuccess()) {
            disconnect();
        }
        return lastWrite.isSuccess();
    }

    private void wake() {
        lock.lock();
        try {
            written.signal();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void enter(State next) {
        idleSince = clock.nanos();
        state = next;
    }

    State state() {
        return state;
    }

    long idleSince() {
        return idleSince;
    }

    /** Lets the session answer what has arrived, and end. */
    void drain() {
        inbox.end();
    }

    void endWhenIdle() {
        inbox.endWhenIdle();
    }

    void cancel() {
        inbox.abort();
    }

    void disconnect() {
        var _ = channel.close();
    }

    @Override
    public void close() {
        var _ = awaitLastWrite();
        disconnect();
        ended.accept(this);
    }
}
