package dev.hedgerow.simulation.store;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store.Outcome;
import dev.hedgerow.store.TransactionOptions.Token;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The requests and responses of clients. It is outside of the server, so a crash does not lose it.
 */
final class History {
    /** The result of a read at a timestamp, for the comparison with the model. */
    record Observation(
            RandomTransaction.ReadOnly look, CommitTimestamp stamp, ObservedReads reads) {}

    private final List<ClientTransaction> attempts = new ArrayList<>();
    private final List<Observation> observations = new ArrayList<>();
    private final List<CommitTimestamp> known = new ArrayList<>();
    private final List<ClientTransaction> repeated = new ArrayList<>();
    private final WorkloadStatistics.Counts counts = new WorkloadStatistics.Counts();
    private CommitTimestamp floor = CommitTimestamp.ZERO;

    /** Records an outcome. A second one for the same request would belong to another request. */
    void verdict(ClientTransaction clientTransaction, boolean isFirst) {
        if (!isFirst) {
            repeated.add(clientTransaction);
        }
    }

    /** Fails if a transaction had more than one outcome. */
    void checkVerdicts() {
        InvariantViolation.unless(repeated.isEmpty(), "%s had more than one verdict", repeated);
    }

    ClientTransaction begin(RandomTransaction randomTransaction, Optional<Token> token) {
        var clientTransaction =
                new ClientTransaction(attempts.size(), randomTransaction, token, floor);
        attempts.add(clientTransaction);
        return clientTransaction;
    }

    List<ClientTransaction> attempts() {
        return attempts;
    }

    List<Observation> observations() {
        return observations;
    }

    WorkloadStatistics.Counts counts() {
        return counts;
    }

    /** Every acknowledged timestamp is at or below this one. */
    CommitTimestamp floor() {
        return floor;
    }

    /** The timestamp of an earlier acknowledgement; empty before the first one. */
    Optional<CommitTimestamp> earlier(RandomGenerator random) {
        return known.isEmpty()
                ? Optional.empty()
                : Optional.of(known.get(random.nextInt(known.size())));
    }

    void acknowledged(ClientTransaction clientTransaction, Outcome<ObservedReads> outcome) {
        CommitTimestamp commitTimestamp = outcome.stamp();
        switch (outcome) {
            case Outcome.Committed<ObservedReads>(ObservedReads reads, _) ->
                    committed(clientTransaction, reads, commitTimestamp);
            case Outcome.Replayed<ObservedReads>(byte[] receipt, _) -> {
                InvariantViolation.unless(
                        Arrays.equals(receipt, RandomTransaction.bytes(clientTransaction.number())),
                        "%s was answered with the receipt of another",
                        clientTransaction);
                counts.replay();
            }
        }
        clientTransaction
                .stamp()
                .ifPresent(before ->
                        InvariantViolation.unless(
                                clientTransaction.onlyReads() || before.equals(commitTimestamp),
                                "%s happened at %s and at %s",
                                clientTransaction,
                                before,
                                commitTimestamp));
        clientTransaction.acknowledge(commitTimestamp);
        known(commitTimestamp);
    }

    private void committed(
            ClientTransaction clientTransaction,
            ObservedReads reads,
            CommitTimestamp commitTimestamp) {
        if (clientTransaction.program() instanceof RandomTransaction.ReadOnly readOnly) {
            observed(readOnly, clientTransaction.floor(), commitTimestamp, reads);
        } else {
            counts.acknowledge();
        }
    }

    /** A read at a timestamp, which must not be before any earlier acknowledgement. */
    void observed(
            RandomTransaction.ReadOnly readOnly,
            CommitTimestamp before,
            CommitTimestamp commitTimestamp,
            ObservedReads reads) {
        InvariantViolation.unless(
                !before.isAfter(commitTimestamp),
                "a read saw %s after %s had been acknowledged",
                commitTimestamp,
                before);
        observations.add(new Observation(readOnly, commitTimestamp, reads));
        known(commitTimestamp);
    }

    /** A read of an old timestamp. */
    void observedPast(long seed, Reader past) {
        var readOnly = new RandomTransaction.ReadOnly(seed);
        observations.add(new Observation(readOnly, past.stamp(), readOnly.reads(past)));
    }

    private void known(CommitTimestamp commitTimestamp) {
        known.add(commitTimestamp);
        floor = commitTimestamp.isAfter(floor) ? commitTimestamp : floor;
    }

    void refused(ClientTransaction clientTransaction) {
        clientTransaction.refuse();
        counts.refuse();
    }
}
