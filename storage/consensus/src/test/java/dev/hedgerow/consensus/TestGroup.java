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
    private final List<InstanceId> members = new ArrayList<>();
    private final LeaderLease lease;

    TestGroup(Environment environment, int count) {
        this.environment = environment;
        start = environment.clock().nanos();
        for (int member = 0; member < count; member++) {
            members.add(new Ids(environment).instance());
            terms.put(members.getLast(), 7L);
        }
        voters = List.of(Set.copyOf(members.subList(0, 3)));
        lease = new LeaderLease(this::membership, this, _ -> {}, environment);
    }

    Environment environment() {
        return environment;
    }

    LeaderLease lease() {
        return lease;
    }

    List<InstanceId> members() {
        return members;
    }

    InstanceId member(int number) {
        return members.get(number);
    }

    private long term(InstanceId member) {
        return Objects.requireNonNull(terms.get(member));
    }

    Membership membership() {
        return new Membership(member(0), term(member(0)), Optional.of(member(0)), voters);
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
    public byte[] request(InstanceId member, String service, byte[] request, Duration timeout) {
        pings++;
        if (silent.contains(member)) {
            environment.clock().sleep(timeout);
            throw HedgerowException.of(Failure.UNAVAILABLE);
        }
        var answer = PingMessage.read(request).answer(term(member), 0).bytes();
        environment.clock().sleep(answerDelay);
        lastAnswer = answer;
        return repeated == null ? answer : repeated;
    }
}
