package dev.hedgerow.bolt.cluster;

import dev.hedgerow.bolt.session.Inbox;
import dev.hedgerow.bolt.session.Link;
import dev.hedgerow.bolt.session.Session;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The far ends of tunnels: sessions for the transactions that other members forward. Each ends with
 * its transaction, or when its member is silent.
 */
public final class Tunnels {
    private static final Duration SILENCE_MAX = Tunnel.KEEP_ALIVE.multipliedBy(5);

    /**
     * How long a reply waits for the session. Members have few requests in flight to each other.
     */
    private static final Duration REPLY_WAIT = Duration.ofMillis(25);

    private static final int OUTPUT_MAX = 128 << 10;

    private final Session.Context context;
    private final Clock clock;
    private final Map<Long, End> ends = new ConcurrentHashMap<>();
    private volatile boolean isClosed;
    private volatile boolean isAccepting = true;

    public Tunnels(Optional<PeerTransport> peers, CellLink cells, Session.Context context) {
        this.context = context;
        this.clock = context.environment().clock();

        for (String service : List.of(TunnelRequest.SEND, TunnelRequest.POLL)) {
            peers.ifPresent(own ->
                    own.serve(
                            service, (_, request) -> answer(TunnelRequest.decode(request), false)));
            cells.serve(service, request -> answer(TunnelRequest.decode(request), true));
        }
        var _ =
                context.environment()
                        .threads()
                        .start(
                                "bolt-tunnels",
                                () -> {
                                    while (!isClosed) {
                                        clock.sleep(Duration.ofSeconds(1));
                                        ends.values().stream()
                                                .filter(End::isSilent)
                                                .forEach(End::remove);
                                    }
                                });
    }

    private byte[] answer(TunnelRequest request, boolean isOfOtherCell) {
        if (request.operation() == TunnelRequest.Operation.OPEN
                && isAccepting
                && ends.size() < context.settings().limits().connections()) {
            var fresh = new End(request.tunnel());
            if (ends.putIfAbsent(request.tunnel(), fresh) == null) {
                var _ =
                        context.environment()
                                .threads()
                                .start(
                                        "bolt",
                                        new Session(
                                                context,
                                                fresh.inbox,
                                                fresh,
                                                new Session.Client.Member(
                                                        request.login(),
                                                        isOfOtherCell,
                                                        request.traceparent())));
            }
        }
        End end = ends.get(request.tunnel());
        if (end == null) {
            throw gone();
        }
        return end.answer(request);
    }

    private static HedgerowException gone() {
        return HedgerowException.of(
                Failure.UNAVAILABLE, "the transaction no longer exists on that member");
    }

    /** Rejects new transactions. Their members then run them themselves. */
    public void stopAccepting() {
        isAccepting = false;
    }

    public boolean isEmpty() {
        return ends.isEmpty();
    }

    /**
     * Takes no more transactions, and lets those that are open answer the requests that they have.
     */
    public void close() {
        stopAccepting();
        isClosed = true;
        ends.values().forEach(end -> end.inbox.end());
        Deadline deadline = clock.deadline(SILENCE_MAX);
        while (ends.values().stream().anyMatch(End::isBusy) && !deadline.passed(clock)) {
            clock.sleep(REPLY_WAIT);
        }
        ends.values().forEach(End::remove);
    }

    private final class End implements Link {
        private final long id;

        /** The near end sends one message at a time, and has accounted for it. */
        private final Inbox inbox = new Inbox(clock, _ -> {});

        private final ReentrantLock lock = new ReentrantLock();
        private final Condition changed = lock.newCondition();
        private final ByteArrayOutputStream output = new ByteArrayOutputStream();
        private volatile Deadline silence = clock.deadline(SILENCE_MAX);
        private volatile byte state = TunnelRequest.IN_TRANSACTION;
        private long messages;
        private long sequence;
        private byte[] lastReply = {};
        private boolean hasEnded;

        End(long id) {
            this.id = id;
        }

        boolean isSilent() {
            return silence.passed(clock);
        }

        boolean isBusy() {
            return state == TunnelRequest.BUSY || output.size() > 0;
        }

        void remove() {
            ends.remove(id);
            inbox.abort();
        }

        byte[] answer(TunnelRequest request) {
            lock.lock();
            try {
                if (request.sequence() == sequence && lastReply.length > 0) {
                    return lastReply;
                }
                if (request.sequence() != sequence + 1) {
                    throw gone();
                }
                sequence++;
                lastReply = new byte[0];
                silence = clock.deadline(SILENCE_MAX);
                apply(request);
                // nobody reads the replies to these, and a failed logon writes at once
                lastReply =
                        reply(
                                request.operation() != TunnelRequest.Operation.PART
                                        && request.operation() != TunnelRequest.Operation.OPEN);
                return lastReply;
            } finally {
                lock.unlock();
            }
        }

        private void apply(TunnelRequest request) {
            switch (request.operation()) {
                case PART -> inbox.put(List.of(request.body()));
                case LAST_PART -> {
                    state = TunnelRequest.BUSY;
                    messages++;
                    inbox.put(List.of(request.body(), new byte[0]));
                }
                case CLOSE -> remove();
                case OPEN, POLL -> {}
            }
        }

        private byte[] reply(boolean takesOutput) {
            Deadline deadline = clock.deadline(REPLY_WAIT);
            while (state == TunnelRequest.BUSY
                    && !hasEnded
                    && output.size() < OUTPUT_MAX
                    && !deadline.passed(clock)) {
                var _ = clock.await(lock, changed, deadline.left(clock));
            }
            if (!takesOutput) {
                return new byte[] {TunnelRequest.BUSY};
            }
            if (hasEnded && output.size() == 0) {
                remove();
                throw gone();
            }
            byte told = hasEnded && state == TunnelRequest.BUSY ? TunnelRequest.FAILED : state;
            byte[] reply =
                    ByteBuffer.allocate(1 + output.size())
                            .put(told)
                            .put(output.toByteArray())
                            .array();
            output.reset();
            changed.signalAll();
            if (told == TunnelRequest.READY || told == TunnelRequest.FAILED) {
                remove();
            }
            return reply;
        }

        @Override
        public boolean send(byte[] chunks) {
            lock.lock();
            try {
                while (output.size() >= OUTPUT_MAX && ends.containsKey(id)) {
                    changed.signalAll();
                    var _ = clock.await(lock, changed, Tunnel.KEEP_ALIVE);
                }
                output.writeBytes(chunks);
                return ends.containsKey(id);
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void idle(long requests, State next) {
            change(() -> {
                if (requests == messages && requests > 0) {
                    state =
                            switch (next) {
                                case READY -> TunnelRequest.READY;
                                case IN_TRANSACTION -> TunnelRequest.IN_TRANSACTION;
                                case FAILED, ANONYMOUS -> TunnelRequest.FAILED;
                            };
                }
            });
        }

        @Override
        public void close() {
            change(() -> hasEnded = true);
        }

        private void change(Runnable change) {
            lock.lock();
            try {
                change.run();
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }
}
