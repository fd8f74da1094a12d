package dev.hedgerow.graph.write;

import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.graph.commit.CheckOptions;
import dev.hedgerow.graph.commit.CheckedChanges;
import dev.hedgerow.graph.commit.Committer;
import dev.hedgerow.graph.commit.ReadCheck;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.commit.TargetBranch;
import dev.hedgerow.graph.open.RowIdentities;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitRequest;
import dev.hedgerow.graph.storage.CommitWriter;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.MigrationRecords;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.storage.WriteRejected;
import dev.hedgerow.kernel.AppliedMigration;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.MemoryReservation;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses the rows of write requests and commits them to a branch. */
public final class Writer {
    /** The maximum number of attempts. A write starts again if the schema changes concurrently. */
    private static final int SCHEMA_ATTEMPTS = 5;

    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

    private final GraphContext graphContext;
    private final Committer committer;

    public Writer(GraphContext graphContext) {
        this.graphContext = graphContext;
        this.committer = new Committer(graphContext);
    }

    public WriteOutcome write(WriteRequest request) {
        byte[] digest = digest(request);
        var commit =
                new CommitRequest(
                        request.branch(),
                        request.message(),
                        request.actor(),
                        request.idempotencyKey(),
                        digest,
                        WRITE_TIMEOUT);
        for (int attempt = 0; attempt < SCHEMA_ATTEMPTS; attempt++) {
            try {
                TypedRows typed = typed(request);
                return committer.commit(commit, (tx, branch) -> check(tx, branch, request, typed));
            } catch (Committer.SchemaChanged moved) {
                graphContext
                        .schemas()
                        .follows(graphContext.id(), request.branch(), moved.version());
            }
        }
        throw HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "The schema changed repeatedly during the write; try again");
    }

    /**
     * The parsed rows of a request under one version of the schema.
     *
     * @param list in the order of the request
     * @param violations problems that need no stored data
     */
    private record TypedRows(int schemaVersion, List<TypedRow> list, Violations violations) {}

    private CheckedChanges check(
            Transaction tx, BranchRecord branch, WriteRequest request, TypedRows typed) {
        Committer.requireSchema(branch, typed.schemaVersion());
        WriteRejected.throwIfAny(typed.violations());
        request.ifHead().ifPresent(head -> committer.requireHead(tx, branch, head));
        var target =
                TargetBranch.in(
                        tx, graphContext, branch, typed.list().size(), new SourceLocations());
        RowMapper rows = target.rows();
        request.statement()
                .ifPresent(statement -> {
                    var reads = new ReadCheck(statement.reads(), rows);
                    reads.depend(tx, target.state().space());
                    var _ =
                            reads.validate(
                                    branch, BranchOverlay.snapshot(graphContext, branch, tx));
                });
        try (var memory = new MemoryReservation()) {
            var changeSet = new ChangeSet(rows.schema());
            Violations violations = typed.violations().fresh();
            var applier =
                    new RowApplier(
                            changeSet,
                            new ChangeSetReader(target.state(), changeSet, rows, memory),
                            rows,
                            violations);
            typed.list().forEach(applier::apply);
            if (!applier.outdated().isEmpty()) {
                throw new WriteRejected(
                        new WriteOutcome.Conflict(target.state().head(), applier.outdated()));
            }
            CheckedChanges changes =
                    changeSet.check(graphContext, target, violations, CheckOptions.direct());
            WriteRejected.throwIfAny(violations);
            return changes;
        }
    }

    /** Commits the record of the policy's migration alone, unless the branch has it. */
    public boolean recordIfMissing(Transaction tx, String actor) {
        CommitPolicy.Step migration = graphContext.policy().migration().orElseThrow();
        BranchRecord now = BranchRecord.read(tx, graphContext.id(), migration.branch());
        BranchOverlay state = BranchOverlay.of(graphContext, now, tx);
        boolean isMissing = !MigrationRecords.list(state).contains(migration.next());
        if (isMissing) {
            String message = "apply " + migration.next().file();
            var head = new CommitCodec.Head(actor, message, Optional.empty(), now.schemaVersion());
            new CommitWriter(graphContext, tx, state.space()).write(head, Counts.NONE, List.of());
        }
        return isMissing;
    }

    /** See {@code Graph.replaceMigrations}. Returns whether that changes the records. */
    public boolean replaceMigrations(
            Transaction tx, String branch, List<AppliedMigration> records, String actor) {
        BranchRecord now = BranchRecord.read(tx, graphContext.id(), branch);
        BranchOverlay state = BranchOverlay.of(graphContext, now, tx);
        List<CommitCodec.ChangedKey> changed = MigrationRecords.replace(tx, state, records);
        if (!changed.isEmpty()) {
            var tally = new Counts.Tally();
            changed.forEach(each -> tally.add(Schema.MIGRATION.name(), each.kind()));
            var head =
                    new CommitCodec.Head(
                            actor,
                            "record applied migrations",
                            Optional.empty(),
                            now.schemaVersion());
            new CommitWriter(graphContext, tx, state.space()).write(head, tally.counts(), changed);
        }
        return !changed.isEmpty();
    }

    private static byte[] digest(WriteRequest request) {
        if (request.idempotencyKey().isEmpty()) {
            return new byte[0];
        }
        return request.statement()
                .map(statement ->
                        IdempotencyRecord.digestOfStatement(request.branch(), statement.text()))
                .orElseGet(() ->
                        IdempotencyRecord.digestOf(
                                "write", request.branch(), request.ifHead(), request.rows()));
    }

    private TypedRows typed(WriteRequest request) {
        RowMapper rows = rows(request.branch());
        var list = new ArrayList<TypedRow>();
        var typing =
                new RowValidator(
                        rows, ids(), Optional.empty(), WriteOutcome.VIOLATIONS_MAX, list::add);
        try (var actorIds =
                new ActorIds(
                        graphContext,
                        request.branch(),
                        rows,
                        request.actor(),
                        new LoadRequest.IdMap(request.mapsIds(), false))) {
            request.rows().stream()
                    .map(actorIds::mapped)
                    .map(new RowIdentities(graphContext, request.branch(), rows)::identified)
                    .forEach(typing::add);
        }
        return new TypedRows(rows.schema().version(), list, typing.violations());
    }

    private Ids ids() {
        return new Ids(graphContext.environment());
    }

    /** Uses the last known schema of the branch. The commit checks whether it has changed. */
    private RowMapper rows(String branch) {
        int version = graphContext.schemas().followed(graphContext.id(), branch);
        if (version == 0) {
            try (var now = graphContext.store().snapshot()) {
                version = BranchRecord.read(now, graphContext.id(), branch).schemaVersion();
            }
            graphContext.schemas().follows(graphContext.id(), branch, version);
        }
        return graphContext.rows(version);
    }

    /** The head of the branch. */
    public CommitTimestamp head(String branch) {
        try (var open = BranchSnapshot.open(graphContext, new ViewAddress.Head(branch))) {
            return open.layers().head();
        }
    }
}
