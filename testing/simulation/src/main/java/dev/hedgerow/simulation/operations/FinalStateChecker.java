package dev.hedgerow.simulation.operations;

import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.RecordedStep;
import dev.hedgerow.operations.State;
import dev.hedgerow.operations.Status;
import dev.hedgerow.operations.Target;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Compares the requests and responses with the final state of the operations. */
final class FinalStateChecker {
    private static final int PAGE = 50;
    private static final Pattern NAME = Pattern.compile("job-\\d+-\\d+");

    private final ClientHistory clientHistory;
    private final OperationsClient.Session session;

    FinalStateChecker(ClientHistory clientHistory, OperationsClient.Session session) {
        this.clientHistory = clientHistory;
        this.session = session;
    }

    /** Checks that every acknowledged operation exists. */
    void checkAcknowledged() {
        for (var order : clientHistory.orders().values()) {
            order.acknowledged()
                    .ifPresent(id -> {
                        InvariantViolation.unless(
                                session.operations().find(id).isPresent(),
                                "%s is gone: %s",
                                id,
                                order.job());
                        clientHistory.counts().recover(1);
                    });
        }
    }

    /** The operations that have not ended, by target. */
    List<Operation> open() {
        var open = new ArrayList<Operation>();
        for (String thing : OperationsClient.THINGS) {
            var target = Target.exclusive("thing", thing);
            open.addAll(session.operations().pending(target, Page.Request.first(PAGE)).items());
        }
        return open;
    }

    private List<Operation> all() {
        var all = new ArrayList<Operation>();
        var request = Page.Request.first(PAGE);
        while (true) {
            Page<Operation> page = session.operations().list(request);
            all.addAll(page.items());
            if (page.next().isEmpty()) {
                return all;
            }
            request = request.after(page.next().get());
        }
    }

    void check() {
        Map<String, Operation> byName = new LinkedHashMap<>();
        for (Operation operation : all()) {
            var name = NAME.matcher(operation.work().request());
            InvariantViolation.unless(name.find(), "%s is no job", operation);
            var twice = byName.put(name.group(), operation);
            InvariantViolation.unless(twice == null, "%s was made twice: %s", operation, twice);
        }
        try (var snapshot = session.store().snapshot()) {
            for (var order : clientHistory.orders().values()) {
                check(order, Optional.ofNullable(byName.get(order.job().name())), snapshot);
            }
        }
        for (String thing : OperationsClient.THINGS) {
            Target target = Target.exclusive("thing", thing);
            InvariantViolation.unless(
                    !session.operations().inFlight(target), "%s is still in flight", target);
        }
        for (Operation operation : byName.values()) {
            InvariantViolation.unless(operation.state().ended(), "%s is in no queue", operation);
        }
    }

    private void check(ClientHistory.Order order, Optional<Operation> made, Reader reader) {
        var job = order.job();
        InvariantViolation.unless(
                order.acknowledged().isEmpty()
                        || order.acknowledged().equals(made.map(Operation::id)),
                "%s was made as %s and is there as %s",
                job,
                order.acknowledged(),
                made);
        InvariantViolation.unless(
                !(order.wasRefused() && made.isPresent()),
                "%s was refused and made: %s",
                job,
                made);
        InvariantViolation.unless(
                reader.get(TestOperation.joined(job.name())).isPresent() == made.isPresent(),
                "a part of the transaction that created %s is there: %s",
                job,
                made);
        Set<String> recorded = new TreeSet<>();
        made.ifPresent(operation ->
                session.operations().steps(operation.id()).stream()
                        .map(RecordedStep::name)
                        .forEach(recorded::add));
        for (int step = 0; step < job.steps(); step += 2) {
            long effects =
                    reader.get(TestOperation.effect(job.name(), step))
                            .map(Transaction::counter)
                            .orElse(0L);
            InvariantViolation.unless(
                    effects == (recorded.contains(TestOperation.commit(step)) ? 1 : 0),
                    "step %d of %s had %d effects, and is recorded in %s",
                    step,
                    made,
                    effects,
                    recorded);
        }
        made.ifPresent(operation -> checkEnd(order, operation, recorded.size()));
    }

    private static void checkEnd(ClientHistory.Order order, Operation operation, int recorded) {
        var job = order.job();
        boolean right =
                switch (operation.status()) {
                    case Status.Succeeded _ ->
                            recorded == job.steps()
                                    && job.trouble() != Job.InjectedFault.ALWAYS
                                    && operation.output().equals(Optional.of("" + job.steps()));
                    case Status.Failed(var _, var operationError, var _) ->
                            job.trouble() == Job.InjectedFault.ALWAYS
                                    && operationError.code()
                                            == dev.hedgerow.kernel.Failure.ROWS_INVALID;
                    case Status.Cancelled _ -> order.wasCancelled();
                    case Status.Expired _ -> false;
                    case Status.Waiting _, Status.Ready _, Status.Running _ -> false;
                };
        InvariantViolation.unless(
                right,
                "%s ended wrongly after %d steps: %s, fault %s",
                job,
                recorded,
                operation,
                operation.fault());
        InvariantViolation.unless(
                operation.state() != State.SUCCEEDED || operation.journal().epoch() > 0,
                "%s was never claimed",
                operation);
    }
}
