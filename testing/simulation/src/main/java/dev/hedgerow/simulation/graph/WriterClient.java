package dev.hedgerow.simulation.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.TransactionOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A simulated client that writes to branches of a graph. It sends one request after another, and
 * repeats requests without a response.
 */
final class WriterClient {
    /** The graph in the current run of the server. */
    record Session(Store store, Graph graph, Environment environment) {}

    private final int number;
    private final ClientHistory clientHistory;
    private final RandomGenerator random;
    private final CommandGenerator commandGenerator;
    private @Nullable Request open;
    private String complaint = "";
    private int asked;

    WriterClient(int number, ClientHistory clientHistory, RandomGenerator random) {
        this.number = number;
        this.clientHistory = clientHistory;
        this.random = random;
        this.commandGenerator = new CommandGenerator(clientHistory, random);
    }

    String name() {
        return "writer-" + number;
    }

    /** Sends requests until its thread ends. */
    void work(Session session) {
        giveUpWithoutKey();
        while (true) {
            session.environment().clock().sleep(Duration.ofNanos(random.nextLong(3_000_000)));
            var request = open == null ? next(session.environment()) : open;
            open = request;
            boolean settled = ask(request, session);
            boolean done = !request.answers().isEmpty() && request.key().isPresent();
            boolean lost = settled && done && random.nextInt(8) == 0;
            open = settled && !lost ? null : request;
        }
    }

    /**
     * Grows a line of branches before the faults begin. The last one stays, so it is read and
     * merged while the others are deleted.
     */
    void growLine(Session session, int depth) {
        String parent = Branch.MAIN;
        for (int level = 1; level <= depth; level++) {
            String name = (level < depth ? "spare-line-" : "b-line-") + level;
            for (Command command :
                    List.of(
                            new Command.Fork(name, new ViewAddress.Head(parent)),
                            commandGenerator.write(name))) {
                var _ = ask(clientHistory.begin(command, Optional.empty()), session);
            }
            parent = name;
        }
    }

    /** Repeats the last request until its outcome is known. There are no faults any more. */
    void settle(Session session) {
        giveUpWithoutKey();
        var request = open;
        if (request != null && ask(request, session)) {
            open = null;
        }
    }

    boolean hasSettled() {
        return open == null;
    }

    String complaint() {
        return "%s: %s".formatted(open, complaint);
    }

    private void giveUpWithoutKey() {
        if (open != null && open.key().isEmpty()) {
            clientHistory.counts().lose();
            open = null;
        }
    }

    private Request next(Environment environment) {
        String name = number + "-" + asked++;
        var command = commandGenerator.draw(name);
        boolean careful =
                !(command instanceof Command.Drop || command instanceof Command.Apply)
                        && random.nextInt(4) > 0;
        Optional<IdempotencyKey> key =
                careful
                        ? Optional.of(new IdempotencyKey(name, environment.clock().instant()))
                        : Optional.empty();
        return clientHistory.begin(command, key);
    }

    /** Sends the request. Returns whether the outcome is known. */
    private boolean ask(Request request, Session session) {
        request.asked();
        try {
            switch (request.act()) {
                case Command.Write write -> write(request, write, session);
                case Command.Apply apply -> apply(request, apply, session);
                case Command.Merge merge -> merge(request, merge, session);
                case Command.Fork fork -> fork(request, fork, session.graph());
                case Command.Drop(String name) -> {
                    session.graph().deleteBranch(name);
                    clientHistory.dropped(name);
                }
            }
            return true;
        } catch (HedgerowException e) {
            complaint = String.valueOf(e);
            return failed(request, e.failure());
        }
    }

    private void write(Request request, Command.Write write, Session session) {
        var rows = new ArrayList<Row>();
        write.lines().forEach(rowChange -> rows.add(rowChange.row(rows.size() + 1)));
        var asked =
                new WriteRequest(
                        write.branch(), rows, write.ifHead(), "", request.actor(), request.key());
        WriteOutcome outcome =
                write.loaded()
                        ? session.graph().load(TRUSTED, loading(asked))
                        : session.graph().write(TRUSTED, asked);
        switch (outcome) {
            case WriteOutcome.Committed(CommitTimestamp commit, var counts, _) ->
                    clientHistory.done(request, write.branch(), commit, counts.total() > 0);
            case WriteOutcome.Rejected _ ->
                    refused(request, ReferenceSemantics.Result.Rejected.class, session);
            case WriteOutcome.Conflict _ ->
                    refused(request, ReferenceSemantics.Result.Conflict.class, session);
        }
    }

    private static LoadRequest loading(WriteRequest asked) {
        return new LoadRequest(
                asked.branch(),
                List.of(RowSource.of("play", asked.rows())),
                "",
                asked.actor(),
                asked.idempotencyKey(),
                (_, _) -> {});
    }

    private void apply(Request request, Command.Apply apply, Session session) {
        Schema requested = Schemas.parse("town", apply.schema());
        var outcome =
                session.store()
                        .transact(
                                TransactionOptions.DEFAULT,
                                tx ->
                                        session.graph()
                                                .changeSchema(
                                                        TRUSTED,
                                                        tx,
                                                        apply.branch(),
                                                        requested,
                                                        Optional.empty(),
                                                        request.actor()))
                        .committed();
        if (outcome.value().changed()) {
            clientHistory.done(request, apply.branch(), outcome.stamp(), true);
        }
        try {
            session.graph().fillIndexes(apply.branch(), _ -> {});
        } catch (HedgerowException e) {
            // the branch has the schema already, and applying it again succeeds
            complaint = String.valueOf(e);
        }
    }

    private void merge(Request request, Command.Merge merge, Session session) {
        Optional<MergeRequest.Resolution> defaultValue =
                merge.theirs()
                        .map(theirs ->
                                theirs
                                        ? new MergeRequest.Resolution.Theirs()
                                        : new MergeRequest.Resolution.Ours());
        var asked =
                new MergeRequest(
                        MergeRequest.Source.BRANCH,
                        merge.from(),
                        merge.into(),
                        Map.of(),
                        defaultValue,
                        MergeRequest.Heads.ANY,
                        "",
                        request.actor(),
                        request.key());
        switch (session.graph().merge(TRUSTED, asked)) {
            case MergeOutcome.Merged(CommitTimestamp commit, _, _, _) ->
                    clientHistory.done(request, merge.into(), commit, true);
            case MergeOutcome.UpToDate _ ->
                    refused(request, ReferenceSemantics.Result.UpToDate.class, session);
            case MergeOutcome.Conflicts _ ->
                    refused(request, ReferenceSemantics.Result.Conflict.class, session);
            case MergeOutcome.Rejected _ ->
                    refused(request, ReferenceSemantics.Result.Rejected.class, session);
            case MergeOutcome.HeadMoved headMoved ->
                    throw new IllegalStateException(headMoved.toString());
        }
    }

    private void refused(
            Request request, Class<? extends ReferenceSemantics.Result> how, Session session) {
        request.answer(new Request.Answer.Refused(how, session.store().lastCommitted()));
        clientHistory.counts().refuse();
    }

    private void fork(Request request, Command.Fork fork, Graph graph) {
        Branch made =
                graph.createBranch(
                        new CreateBranch(
                                fork.name(),
                                fork.from(),
                                request.actor(),
                                Branch.Rules.NONE,
                                request.key()));
        clientHistory.forked(request, fork.name(), made.created());
    }

    private boolean failed(Request request, Failure failure) {
        boolean unknown = failure == Failure.OUTCOME_UNKNOWN || !request.askedOnce();
        if (!unknown) {
            request.fail();
            return true;
        }
        boolean hopeless =
                switch (failure) {
                    case TOKEN_EXPIRED, BRANCH_NOT_FOUND, ALREADY_EXISTS, COMMIT_NOT_FOUND -> true;
                    // the other branch has got a schema meanwhile that this one does not have
                    case WRONG_STATE -> true;
                    default -> request.key().isEmpty();
                };
        if (hopeless) {
            clientHistory.counts().lose();
        }
        return hopeless;
    }
}
