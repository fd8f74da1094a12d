package dev.hedgerow.simulation.cluster;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** The requests of one process over a simulated network, which can also repeat them. */
public final class SimulatedTransport implements PeerTransport {
    /** What the network transports. */
    sealed interface Message {}

    private record Request(long number, String service, byte[] body) implements Message {}

    private record Answer(long number, byte[] body, @Nullable HedgerowException failure)
            implements Message {}

    /** A request that waits for its answer. */
    private static final class Call {
        private final Condition answered;
        private @Nullable Answer answer;

        Call(Condition answered) {
            this.answered = answered;
        }
    }

    private final InstanceId self;
    private final Environment environment;
    private final SimulatedNetwork<Message> network;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Long, Call> calls = new HashMap<>();
    private final Map<String, Handler> handlers = new HashMap<>();

    SimulatedTransport(
            InstanceId self, Environment environment, SimulatedNetwork<Message> network) {
        this.self = self;
        this.environment = environment;
        this.network = network;
        network.connect(self, environment, this::receive);
    }

    @Override
    public void serve(String service, Handler handler) {
        handlers.put(service, handler);
    }

    @Override
    public byte[] request(InstanceId server, String service, byte[] request, Duration timeout) {
        Clock clock = environment.clock();
        var deadline = clock.deadline(timeout);
        long number = environment.random().nextLong();
        lock.lock();
        try {
            var call = new Call(lock.newCondition());
            calls.put(number, call);
            network.send(self, server, new Request(number, service, request));
            while (call.answer == null) {
                if (deadline.passed(clock)) {
                    throw HedgerowException.of(Failure.UNAVAILABLE, server + " does not answer");
                }
                clock.await(lock, call.answered, deadline.left(clock));
            }
            if (call.answer.failure() != null) {
                throw call.answer.failure();
            }
            return call.answer.body();
        } finally {
            calls.remove(number);
            lock.unlock();
        }
    }

    private void receive(InstanceId from, Message message) {
        switch (message) {
            case Request request -> network.send(self, from, answer(from, request));
            case Answer answer -> {
                lock.lock();
                try {
                    var call = calls.get(answer.number());
                    if (call != null) {
                        call.answer = answer;
                        call.answered.signal();
                    }
                } finally {
                    lock.unlock();
                }
            }
        }
    }

    private Answer answer(InstanceId from, Request request) {
        var handler = handlers.get(request.service());
        try {
            if (handler == null) {
                throw HedgerowException.of(Failure.UNAVAILABLE, self + " has just started");
            }
            return new Answer(request.number(), handler.answer(from, request.body()), null);
        } catch (HedgerowException e) {
            return new Answer(request.number(), new byte[0], e);
        }
    }
}
