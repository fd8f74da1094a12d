package dev.hedgerow.store.group;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.cluster.GroupClient;
import dev.hedgerow.store.cluster.GroupClients;
import dev.hedgerow.store.commit.Proposal;
import dev.hedgerow.store.commit.Proposal.Verdict;
import dev.hedgerow.store.range.Participants;
import dev.hedgerow.store.range.SystemKeys;
import dev.hedgerow.store.replica.ReplicaState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Two-phase commit across the Raft groups that own a transaction's keys, with presumed abort (Mohan
 * et al., "Transaction Management in the R* Distributed Database Management System", TODS 1986).
 * The server that ran the function is the coordinator.
 *
 * <ol>
 *   <li>Prepare: each group but the lowest validates its part, and writes an intent.
 *   <li>Commit: the lowest group commits its part together with the transaction record. This entry
 *       is the commit point, and has the commit timestamp. It is the last-agent optimization
 *       (Samaras et al., "Two-Phase Commit Optimizations", 1993).
 *   <li>The caller gets the outcome, and the other groups resolve their intents.
 * </ol>
 *
 * <p>The coordinator has no durable state. If it fails, {@link IntentRecovery} finishes the
 * transaction.
 */
public final class TwoPhaseCommit {
    private static final Duration RESOLVE_MAX = Duration.ofSeconds(5);

    private final GroupClients clients;
    private final Environment environment;

    public TwoPhaseCommit(GroupClients clients, Environment environment) {
        this.clients = clients;
        this.environment = environment;
    }

    /**
     * Submits a transaction without blocking. One with a single group needs one entry and no
     * record.
     */
    public void submit(Proposal proposal, ReplicaState state, Deadline deadline) {
        var participants = Participants.of(proposal, state.catalog(), state.groups());
        Optional<Verdict> refusal = participants.refusal();
        if (refusal.isPresent()) {
            proposal.decide(refusal.get());
            return;
        }
        Optional<GroupClient> home =
                clients.find(participants.home()).filter(GroupClient::hasSession);
        if (home.isPresent() && participants.others().isEmpty()) {
            home.get().submit(proposal, deadline);
        } else {
            environment
                    .threads()
                    .start("store-commit", () -> run(proposal, participants, deadline));
        }
    }

    private void run(Proposal proposal, Participants participants, Deadline deadline) {
        try {
            proposal.decide(commit(participants, proposal.reads().stamp(), deadline));
        } catch (RuntimeException e) {
            proposal.decide(
                    new Verdict.Failed(
                            HedgerowException.causedBy(
                                    e,
                                    Failure.OUTCOME_UNKNOWN,
                                    Failure.OUTCOME_UNKNOWN.sentence()
                                            + "; check whether it was applied before you repeat it")));
        }
    }

    private Verdict commit(Participants participants, CommitTimestamp read, Deadline deadline) {
        Key record = SystemKeys.record(participants.home(), read, environment.random());
        var prepared = new ArrayList<Integer>();
        for (int group : participants.others()) {
            Verdict verdict =
                    propose(participants, group, new Proposal.Phase.Prepare(record), deadline);
            if (!(verdict instanceof Verdict.Accepted)) {
                resolve(prepared, record, Optional.empty());
                return isUnknown(verdict) ? notPrepared(group) : verdict;
            }
            prepared.add(group);
        }
        if (!prepared.isEmpty()) {
            participants.addRecord(record);
        }
        Verdict verdict =
                propose(participants, participants.home(), Proposal.Phase.COMMIT, deadline);
        if (!isUnknown(verdict)) {
            resolve(
                    prepared,
                    record,
                    verdict instanceof Verdict.Accepted(var stamp)
                            ? Optional.of(stamp)
                            : Optional.empty());
        }
        return verdict;
    }

    private Verdict propose(
            Participants participants, int group, Proposal.Phase phase, Deadline deadline) {
        GroupClient client;
        try {
            client = clients.get(group, deadline);
        } catch (HedgerowException e) {
            return new Verdict.Failed(e);
        }
        return client.propose(
                participants.reads(group), participants.writes(group, phase), deadline);
    }

    private static boolean isUnknown(Verdict verdict) {
        return verdict instanceof Verdict.Failed(var failure)
                && failure.failure() == Failure.OUTCOME_UNKNOWN;
    }

    private static Verdict notPrepared(int group) {
        return new Verdict.Failed(
                HedgerowException.of(
                        Failure.NOT_READY,
                        "The leader of group %d does not answer; nothing was written, try again"
                                .formatted(group)));
    }

    /** Waits for no verdict, because the recovery repeats what is lost. */
    private void resolve(List<Integer> groups, Key record, Optional<CommitTimestamp> commit) {
        Deadline deadline = environment.clock().deadline(RESOLVE_MAX);
        for (int group : groups) {
            clients.get(group, deadline)
                    .submit(
                            new Proposal(
                                    Proposal.Reads.NONE,
                                    Proposal.Writes.resolve(record, commit),
                                    _ -> {}),
                            deadline);
        }
    }
}
