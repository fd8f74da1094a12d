package dev.hedgerow.simulation.cluster;

import dev.hedgerow.consensus.LogPosition;
import dev.hedgerow.consensus.Membership;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.cluster.RaftMessage.AppendAnswer;
import dev.hedgerow.simulation.cluster.RaftMessage.AppendRequest;
import dev.hedgerow.simulation.cluster.RaftMessage.Transfer;
import dev.hedgerow.simulation.cluster.RaftMessage.Vote;
import dev.hedgerow.simulation.cluster.RaftMessage.VoteRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * One server of a Raft group, with joint configurations as in Ongaro's dissertation. Every server
 * of the cluster gets the log, also if it is not a voter.
 *
 * <p>The caller holds a lock. No message leaves before the term, the vote and the entries that it
 * depends on are synced.
 */
final class Raft {
    /** A leader that has not heard from a majority for this time steps down. */
    private static final long LEADER_PATIENCE = Duration.ofMillis(1500).toNanos();

    private static final long ELECTION_TIMEOUT_MIN = Duration.ofMillis(300).toNanos();
    private static final long ELECTION_TIMEOUT_MAX = Duration.ofMillis(1200).toNanos();

    private enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    /** What a leader knows about another server: the same part of the log, and its last answer. */
    private record Progress(long match, long next, long heard) {}

    private final InstanceId self;
    private final List<InstanceId> others;
    private final RaftDisk disk;
    private final SimulatedNetwork<RaftMessage> network;
    private final Environment environment;
    private final GroupInvariants invariants;

    private long term;
    private Optional<InstanceId> vote;
    private final List<RaftEntry> log;

    /** The index of the newest configuration in the log; 0 if there is none. */
    private long configurationIndex;

    private boolean isSynced = true;
    private long synced;
    private long commit;

    private Role role = Role.FOLLOWER;
    private Optional<InstanceId> leader = Optional.empty();
    private final Set<InstanceId> votes = new HashSet<>();
    private final Map<InstanceId, Progress> progress = new HashMap<>();
    private long timeout;

    Raft(
            InstanceId self,
            List<InstanceId> others,
            RaftDisk disk,
            SimulatedNetwork<RaftMessage> network,
            Environment environment,
            GroupInvariants invariants) {
        this.self = self;
        this.others = others;
        this.disk = disk;
        this.network = network;
        this.environment = environment;
        this.invariants = invariants;
        var stored = disk.read();
        term = stored.term();
        vote = stored.vote();
        log = new ArrayList<>(stored.log());
        configurationIndex = configurationUpTo(log.size());
        synced = log.size();
        postponeElection();
    }

    Membership membership() {
        return new Membership(self, term, leader, voters());
    }

    @Override
    public String toString() {
        return "%s in term %d, %d of %d entries committed, voters %s"
                .formatted(role, term, commit, log.size(), voters());
    }

    /** The term in which this server leads; 0 if it does not. */
    long leads() {
        return role == Role.LEADER ? term : 0;
    }

    /** The number of committed entries that this server knows of. */
    long commit() {
        return commit;
    }

    RaftEntry entry(long index) {
        return log.get(Math.toIntExact(index - 1));
    }

    /** The term of an entry; 0 if there is no such entry. */
    long termAt(long index) {
        return index < 1 || index > log.size() ? 0 : entry(index).term();
    }

    private LogPosition position(long index) {
        return new LogPosition(termAt(index), index);
    }

    /** Puts an entry at this index, and drops those that were there or after it. */
    private void put(long index, RaftEntry entry) {
        log.subList(Math.toIntExact(index - 1), log.size()).clear();
        log.add(entry);
        if (configurationIndex >= index || !entry.voters().isEmpty()) {
            configurationIndex = configurationUpTo(index);
        }
        isSynced = false;
    }

    private long configurationUpTo(long last) {
        long index = last;
        while (index > 0 && entry(index).voters().isEmpty()) {
            index--;
        }
        return index;
    }

    /** A configuration is in force as soon as it is in the log. */
    List<Set<InstanceId>> voters() {
        return configurationIndex == 0 ? List.of() : entry(configurationIndex).voters();
    }

    private boolean isMajority(Predicate<InstanceId> servers) {
        return voters().stream()
                .allMatch(voters -> 2 * voters.stream().filter(servers).count() > voters.size());
    }

    private long now() {
        return environment.clock().nanos();
    }

    private void postponeElection() {
        long wait = environment.random().nextLong(ELECTION_TIMEOUT_MIN, ELECTION_TIMEOUT_MAX);
        timeout = now() + wait;
    }

    private void sync() {
        if (!isSynced) {
            disk.write(new RaftDisk.State(term, vote, List.copyOf(log)), environment.clock());
            isSynced = true;
        }
        synced = log.size();
    }

    private void send(InstanceId server, RaftMessage message) {
        sync();
        network.send(self, server, message);
    }

    /** Called again and again: sends heartbeats, or starts an election after the timeout. */
    void tick() {
        long now = now();
        if (role != Role.LEADER) {
            if (now >= timeout) {
                campaign();
            }
        } else if (isMajority(server -> isHeard(server, now))) {
            others.forEach(this::sendEntries);
        } else {
            stepDown();
        }
    }

    private Progress progress(InstanceId server) {
        return Objects.requireNonNull(progress.get(server));
    }

    private boolean isHeard(InstanceId server, long now) {
        return server.equals(self) || now - progress(server).heard() < LEADER_PATIENCE;
    }

    void stepDown() {
        role = Role.FOLLOWER;
        leader = Optional.empty();
        postponeElection();
    }

    /** Starts an election, unless this server leads or cannot be elected. */
    void campaign() {
        postponeElection();
        if (role == Role.LEADER || !mayCampaign()) {
            return;
        }
        beginTerm(term + 1);
        role = Role.CANDIDATE;
        vote = Optional.of(self);
        votes.clear();
        votes.add(self);
        var request = new VoteRequest(term, position(log.size()));
        others.forEach(server -> send(server, request));
        leadIfElected();
    }

    /**
     * Until its removal is committed, only a removed server may have the newest log (dissertation,
     * section 4.2.2).
     */
    private boolean mayCampaign() {
        long newest = configurationIndex;
        return isVoterAt(newest) || (commit < newest && isVoterAt(configurationUpTo(newest - 1)));
    }

    private boolean isVoterAt(long index) {
        return index > 0
                && entry(index).voters().stream().anyMatch(voters -> voters.contains(self));
    }

    private void beginTerm(long next) {
        term = next;
        vote = Optional.empty();
        role = Role.FOLLOWER;
        leader = Optional.empty();
        isSynced = false;
    }

    private void leadIfElected() {
        if (isMajority(votes::contains)) {
            invariants.elected(term, self);
            role = Role.LEADER;
            leader = Optional.of(self);
            var unknown = new Progress(0, log.size() + 1, now());
            others.forEach(server -> progress.put(server, unknown));
            append(RaftEntry.first(term));
        }
    }

    /** Appends an entry of the leader and returns its index. */
    long append(RaftEntry entry) {
        long index = log.size() + 1L;
        put(index, entry);
        // a majority can store the entry before this server does
        others.forEach(this::sendEntries);
        sync();
        commitMore();
        return index;
    }

    private void sendEntries(InstanceId server) {
        long next = progress(server).next();
        var entries = List.copyOf(log.subList(Math.toIntExact(next - 1), log.size()));
        network.send(self, server, new AppendRequest(term, position(next - 1), entries, commit));
    }

    /** Commits what a majority has, if the last of it is from this term. */
    private void commitMore() {
        long index = log.size();
        while (index > commit && !isStored(index)) {
            index--;
        }
        if (index > commit && termAt(index) == term) {
            commit = index;
            endChange();
        }
    }

    private boolean isStored(long index) {
        return isMajority(
                server -> (server.equals(self) ? synced : progress(server).match()) >= index);
    }

    /** Replaces the voters, unless this server does not lead or another change has not ended. */
    void change(Set<InstanceId> next) {
        var voters = voters();
        boolean isIdle = commit >= configurationIndex && termAt(commit) == term;
        if (role == Role.LEADER && isIdle && !voters.equals(List.of(next))) {
            append(RaftEntry.configuration(term, List.of(next, voters.getFirst())));
        }
    }

    private void endChange() {
        var voters = voters();
        if (commit < configurationIndex) {
            return;
        }
        if (voters.size() == 2) {
            append(RaftEntry.configuration(term, List.of(voters.getFirst())));
        } else if (!voters.getFirst().contains(self)) {
            stepDown();
        }
    }

    /** Asks a server to become the leader, if it has the whole log. */
    void transfer(InstanceId server) {
        if (role == Role.LEADER && progress(server).match() == log.size()) {
            send(server, new Transfer(term));
        }
    }

    void receive(InstanceId from, RaftMessage message) {
        if (message.term() > term) {
            beginTerm(message.term());
        }
        switch (message) {
            case VoteRequest request -> vote(from, request);
            case Vote(long of, boolean isGranted) -> {
                if (isGranted && of == term && role == Role.CANDIDATE) {
                    votes.add(from);
                    leadIfElected();
                }
            }
            case AppendRequest request -> append(from, request);
            case AppendAnswer answer -> {
                if (answer.term() == term && role == Role.LEADER) {
                    learn(from, answer);
                }
            }
            case Transfer(long of) -> {
                if (of == term) {
                    campaign();
                }
            }
        }
    }

    private void vote(InstanceId candidate, VoteRequest request) {
        var last = position(log.size());
        boolean isComplete =
                request.last().term() > last.term()
                        || (request.last().term() == last.term()
                                && request.last().index() >= last.index());
        boolean isGranted =
                request.term() == term && isComplete && vote.orElse(candidate).equals(candidate);
        if (isGranted) {
            vote = Optional.of(candidate);
            isSynced = false;
            postponeElection();
        }
        send(candidate, new Vote(term, isGranted));
    }

    private void append(InstanceId from, AppendRequest request) {
        if (request.term() < term) {
            send(from, new AppendAnswer(term, 0, false));
            return;
        }
        role = Role.FOLLOWER;
        leader = Optional.of(from);
        postponeElection();
        long index = request.previous().index();
        if (!position(index).equals(request.previous())) {
            // committed entries are the same everywhere
            send(from, new AppendAnswer(term, commit, false));
            return;
        }
        for (RaftEntry entry : request.entries()) {
            index++;
            if (termAt(index) != entry.term()) {
                InvariantViolation.unless(index > commit, "%s drops committed entries", self);
                put(index, entry);
            }
        }
        commit = Math.max(commit, Math.min(request.commit(), index));
        send(from, new AppendAnswer(term, index, true));
    }

    private void learn(InstanceId server, AppendAnswer answer) {
        long match = Math.max(progress(server).match(), answer.index());
        progress.put(server, new Progress(match, match + 1, now()));
        if (answer.isAppended()) {
            commitMore();
        } else {
            sendEntries(server);
        }
    }
}
