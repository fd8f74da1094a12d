package dev.hedgerow.consensus;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The first server of a group, and the answers of the other servers, which a test changes. */
final class TestGroup implements PeerTransport {
    final Map<InstanceId, Long> terms = new HashMap<>();
    final Set<InstanceId> silent = new HashSet<>();
    List<Set<InstanceId>> voters;
    Duration answerDelay = Duration.ofMillis(1);
    byte @Nullable [] lastAnswer;

    /** Replaces every answer. */
    byte @Nullable [] repeated;

    /** What the first server answers to other leaders. */
    @Nullable Handler handler;

    int pings;
    private final Environment environment;
    private final long start;
    private final List<InstanceId> nodes = new ArrayList<>();
    private final LeaderLease lease;

    TestGroup(Environment environment, int count) {
        this.environment = environment;
        start = environment.clock().nanos();
        for (int node = 0; node < count; node++) {
            nodes.add(new Ids(environment).instance());
            terms.put(nodes.getLast(), 7L);
        }
        voters = List.of(Set.copyOf(nodes.subList(0, 3)));
        lease = new LeaderLease(this::membership, this, _ -> {}, environment);
    }

    Environment environment() {
        return environment;
    }

    LeaderLease lease() {
        return lease;
    }

    List<InstanceId> nodes() {
        return nodes;
    }

    InstanceId node(int number) {
        return nodes.get(number);
    }

    private long term(InstanceId node) {
        return Objects.requireNonNull(terms.get(node));
    }

    Membership membership() {
        return new Membership(node(0), term(node(0)), Optional.of(node(0)), voters);
    }

    /** Milliseconds since the start of the test. */
    long millis() {
        return Duration.ofNanos(environment.clock().nanos() - start).toMillis();
    }

    void sleepUntil(long millis) {
        environment.clock().sleep(Duration.ofMillis(millis - millis()));
    }

    @Override
    public void serve(String service, Handler handler) {
        this.handler = handler;
    }

    @Override
    public byte[] request(InstanceId node, String service, byte[] request, Duration timeout) {
        pings++;
        if (silent.contains(node)) {
            environment.clock().sleep(timeout);
            throw HedgerowException.of(Failure.UNAVAILABLE);
        }
        var answer = PingMessage.read(request).answer(term(node), 0).bytes();
        environment.clock().sleep(answerDelay);
        lastAnswer = answer;
        return repeated == null ? answer : repeated;
    }
}
