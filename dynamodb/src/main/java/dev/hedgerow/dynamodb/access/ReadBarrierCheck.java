package dev.hedgerow.dynamodb.access;

import dev.hedgerow.dynamodb.ReadBarrier;
import dev.hedgerow.dynamodb.ReadBarrier.Confirmation;
import dev.hedgerow.dynamodb.ReadBarrier.Owner;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.KeyRange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks the owners of a read for confirmation: in parallel, each once, and until the deadline. */
final class ReadBarrierCheck {
    private final ReadBarrier readBarrier;
    private final Environment environment;

    ReadBarrierCheck(ReadBarrier readBarrier, Environment environment) {
        this.readBarrier = readBarrier;
        this.environment = environment;
    }

    /** Owners that have confirmed this read. */
    static final class ConfirmedOwners {
        private final Set<Owner> owners = new HashSet<>();
    }

    /** Whether the barrier never needs a confirmation. */
    boolean needsNoConfirmation() {
        return readBarrier.equals(ReadBarrier.NONE);
    }

    /**
     * Waits until every owner of the ranges has confirmed them, also new owners of ranges that have
     * moved.
     *
     * @return whether there was an owner to ask
     * @throws dev.hedgerow.dynamodb.error.ApiException if an owner fails or the deadline passes
     */
    boolean pass(List<KeyRange> ranges, ConfirmedOwners confirmedOwners, Deadline deadline) {
        if (needsNoConfirmation()) {
            return false;
        }
        boolean asked = false;
        while (true) {
            Supplier<List<Owner>> find = () -> readBarrier.owners(ranges, deadline);
            List<Owner> owners = all(List.of(find), deadline).getFirst();
            List<Owner> toAsk = new ArrayList<>();
            for (Owner owner : owners) {
                if (!confirmedOwners.owners.contains(owner)) {
                    toAsk.add(owner);
                }
            }
            if (toAsk.isEmpty()) {
                return asked;
            }
            asked = true;
            var questions = new ArrayList<Supplier<Confirmation>>();
            for (Owner owner : toAsk) {
                questions.add(() -> owner.confirm(deadline));
            }
            List<Confirmation> answers = all(questions, deadline);
            for (int i = 0; i < toAsk.size(); i++) {
                if (answers.get(i) == Confirmation.OWNS) {
                    confirmedOwners.owners.add(toAsk.get(i));
                }
            }
            if (!answers.contains(Confirmation.MOVED)) {
                return true;
            }
        }
    }

    /** The responses to all requests for confirmation, which are sent at the same time. */
    private <T> List<T> all(List<Supplier<T>> questions, Deadline deadline) {
        if (deadline.passed(environment.clock())) {
            throw ErrorMessage.SERVICE_UNAVAILABLE.refusal();
        }
        var pendingConfirmations =
                new PendingConfirmations<T>(questions.size(), environment.clock());
        for (int i = 0; i < questions.size(); i++) {
            int place = i;
            Supplier<T> question = questions.get(i);
            environment.threads().start("fence", () -> pendingConfirmations.run(place, question));
        }
        return pendingConfirmations.await(deadline);
    }

    /** Requests for confirmation in progress. */
    private static final class PendingConfirmations<T> {
        private final ReentrantLock lock = new ReentrantLock();
        private final Condition changed = lock.newCondition();
        private final Clock clock;
        private final List<@Nullable T> answers = new ArrayList<>();
        private int open;
        private boolean failed;

        PendingConfirmations(int questions, Clock clock) {
            this.clock = clock;
            open = questions;
            for (int i = 0; i < questions; i++) {
                answers.add(null);
            }
        }

        void run(int place, Supplier<T> question) {
            @Nullable T answer = null;
            try {
                answer = question.get();
            } catch (RuntimeException _) {
                // the owner did not confirm its ranges, whatever the reason
                answer = null;
            }
            lock.lock();
            try {
                answers.set(place, answer);
                failed |= answer == null;
                open--;
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        }

        List<T> await(Deadline deadline) {
            lock.lock();
            try {
                while (open > 0 && !failed) {
                    if (deadline.passed(clock)) {
                        throw ErrorMessage.SERVICE_UNAVAILABLE.refusal();
                    }
                    clock.await(lock, changed, deadline.left(clock));
                }
                var all = new ArrayList<T>();
                for (T answer : answers) {
                    if (answer == null) {
                        throw ErrorMessage.INTERNAL_ERROR.refusal();
                    }
                    all.add(answer);
                }
                return all;
            } finally {
                lock.unlock();
            }
        }
    }
}
