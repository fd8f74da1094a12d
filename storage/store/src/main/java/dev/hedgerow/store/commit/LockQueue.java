package dev.hedgerow.store.commit;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.range.Participants;
import dev.hedgerow.store.replica.ReplicaState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The lock table of a Raft group: decides which proposals enter the next log entry. Those that meet
 * an intent wait in order of priority and arrival, so blind writes still never abort.
 *
 * <p>A transaction prepares in descending order of groups and waits only for transactions that need
 * lower ones, so resource ordering prevents deadlock. Confined to the sequencer's thread.
 */
final class LockQueue {
    /**
     * Shorter than the time for which a server waits for a verdict. The transaction then runs
     * again.
     */
    private static final Duration WAIT_MAX = Duration.ofMillis(400);

    private static final int WAITERS_MAX = 1_024;

    private final int group;
    private final Clock clock;
    private final List<Request> waiters = new ArrayList<>();

    /**
     * A change of a global row needs a group without intents. Earlier waiters for a contended key
     * would place one after the other until its wait is over. So it overtakes them, but each only
     * once.
     */
    private enum Priority {
        OVERTAKEN,
        GLOBAL,
        NORMAL
    }

    private record Request(Proposal proposal, Deadline end, Priority priority) {
        static Request of(Proposal proposal, Deadline end) {
            return new Request(
                    proposal, end, proposal.writes.areGlobal() ? Priority.GLOBAL : Priority.NORMAL);
        }

        Request overtaken() {
            return priority == Priority.NORMAL
                    ? new Request(proposal, end, Priority.OVERTAKEN)
                    : this;
        }
    }

    LockQueue(int group, Clock clock) {
        this.group = group;
        this.clock = clock;
    }

    boolean isEmpty() {
        return waiters.isEmpty();
    }

    /**
     * The proposals that can be validated now, among those that wait and those that have arrived.
     */
    List<Proposal> admit(List<Proposal> arrived, ReplicaState state) {
        if (state.hasOneGroup()) {
            return arrived;
        }
        var requests = new ArrayList<>(waiters);
        waiters.clear();
        requests.sort(Comparator.comparing(Request::priority));
        Deadline end = clock.deadline(WAIT_MAX);
        arrived.forEach(proposal -> requests.add(Request.of(proposal, end)));
        var held = new KeyLocks();
        state.group(group).intents().values().forEach(intent -> held.addAll(intent.locks()));
        var admitted = new ArrayList<Proposal>();
        boolean hasGlobal = false;
        for (Request request : requests) {
            if (admit(request, held, state)) {
                admitted.add(request.proposal);
                hasGlobal |= request.priority == Priority.GLOBAL;
            }
        }
        if (hasGlobal) {
            waiters.replaceAll(Request::overtaken);
        }
        return admitted;
    }

    private boolean admit(Request request, KeyLocks held, ReplicaState state) {
        Proposal proposal = request.proposal;
        if (proposal.isBarrier()) {
            // no transaction of an earlier session may commit after it
            rejectAll();
            return true;
        }
        if (proposal.writes.phase() instanceof Proposal.Phase.Resolve) {
            return true;
        }
        Optional<Key> moved = Participants.foreignKey(proposal, group, state.catalog());
        if (moved.isPresent()) {
            proposal.decide(new Proposal.Verdict.RangeMoved(moved.get()));
            return false;
        }
        if (!state.hasEarlierOwners() && hasCounters(proposal)) {
            enqueue(request);
            return false;
        }
        boolean keepsLocks =
                proposal.writes.phase() instanceof Proposal.Phase.Prepare
                        || request.priority == Priority.GLOBAL;
        if (held.isEmpty() && !keepsLocks) {
            return true;
        }
        var locks = KeyLocks.of(proposal.reads, proposal.writes);
        boolean isBlocked = held.block(locks);
        if (isBlocked) {
            enqueue(request);
        }
        if (isBlocked || keepsLocks) {
            held.addAll(locks);
        }
        return !isBlocked;
    }

    /** The leader reads the values of counters from its replica. */
    private static boolean hasCounters(Proposal proposal) {
        return proposal.writes.changes().values().stream()
                .anyMatch(Change.InPlace.class::isInstance);
    }

    private void enqueue(Request request) {
        if (request.end.passed(clock) || waiters.size() >= WAITERS_MAX) {
            reject(request);
        } else {
            waiters.add(request);
        }
    }

    /** Lets all transactions that wait run again. */
    void rejectAll() {
        waiters.forEach(LockQueue::reject);
        waiters.clear();
    }

    private static void reject(Request request) {
        request.proposal.decide(new Proposal.Verdict.Conflicted(null));
    }
}
