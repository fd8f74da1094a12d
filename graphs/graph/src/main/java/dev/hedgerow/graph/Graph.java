package dev.hedgerow.graph;

import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.Commit.ValueOrigin;
import dev.hedgerow.graph.baseline.Datasets;
import dev.hedgerow.graph.branch.BranchRetention;
import dev.hedgerow.graph.branch.Branches;
import dev.hedgerow.graph.branch.CommitPath;
import dev.hedgerow.graph.branch.EntityHistory;
import dev.hedgerow.graph.branch.FeedReader;
import dev.hedgerow.graph.branch.History;
import dev.hedgerow.graph.branch.RowFields;
import dev.hedgerow.graph.branch.Tags;
import dev.hedgerow.graph.branch.ValueOrigins;
import dev.hedgerow.graph.commit.Committer;
import dev.hedgerow.graph.dataset.Importer;
import dev.hedgerow.graph.index.IndexBackfill;
import dev.hedgerow.graph.load.Loader;
import dev.hedgerow.graph.merge.Differences;
import dev.hedgerow.graph.merge.Merger;
import dev.hedgerow.graph.merge.MissingCommits;
import dev.hedgerow.graph.migration.SchemaMigration;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.MigrationRecords;
import dev.hedgerow.graph.storage.ResolvedView;
import dev.hedgerow.graph.storage.RetainedBranches;
import dev.hedgerow.graph.write.StatementWriter;
import dev.hedgerow.graph.write.Writer;
import dev.hedgerow.kernel.AppliedMigration;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HashKey;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SchemaAdvice;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One graph: writes, branches, merges, history and views. Instances are thread-safe and cheap to
 * create. Each method that can commit takes a {@link CommitPolicy}.
 */
public final class Graph {
    final GraphContext graphContext;
    private final CatalogEntry entry;
    private final Writer writer;
    private final Loader loader;
    private final Branches branches;
    private final Merger merger;

    private final History history;
    private final EntityHistory entityHistory;
    private final SchemaMigration schemas;
    private final IndexBackfill indexBackfill;
    private final Differences differences;

    Graph(GraphContext graphContext, CatalogEntry entry) {
        this.graphContext = graphContext;
        this.entry = entry;
        this.writer = new Writer(graphContext);
        this.loader = Datasets.loader(graphContext);
        this.branches = new Branches(graphContext);
        this.merger = new Merger(graphContext);
        this.history = new History(graphContext);
        this.entityHistory = new EntityHistory(graphContext);
        this.schemas = new SchemaMigration(graphContext);
        this.indexBackfill = new IndexBackfill(graphContext);
        this.differences = new Differences(graphContext);
    }

    public GraphId id() {
        return graphContext.id();
    }

    /** The catalog entry as of the opening of the graph. A later rename does not change it. */
    public CatalogEntry entry() {
        return entry;
    }

    /** The keys of the store that hold the branches, rows and history of this graph. */
    public KeyRange keys() {
        return GraphKeys.all(id());
    }

    /**
     * The secret key of the graph's hashes, such as {@code id()}. It never changes, and moves and
     * dumps keep it. Hash with a {@linkplain HashKey#derived derived} key, and show neither to a
     * caller.
     */
    public HashKey hashKey() {
        try (var now = graphContext.store().snapshot()) {
            return GraphKeys.hashKey(now, id());
        }
    }

    /** The schema of a branch or tag. */
    public Schema schema(String branch) {
        return graphContext.rows(branches.schemaVersion(branch)).schema();
    }

    /** A version of the graph's schema, from any branch. */
    public Schema schema(int version) {
        return graphContext.rows(version).schema();
    }

    /**
     * Plans the migration of a branch to another schema, without changing anything. A plan without
     * steps means that the branch has the schema already.
     *
     * @param rowsMax the number of rows that are searched for obstacles
     * @throws dev.hedgerow.kernel.HedgerowException SCHEMA_INVALID for an invalid conversion
     */
    public SchemaMigrationResult.Preview planSchema(String branch, Schema requested, long rowsMax) {
        return schemas.assess(branch, requested, rowsMax);
    }

    /**
     * Migrates a branch to another schema, as one small commit of the caller's transaction. If rows
     * must be checked or converted first, the schema only becomes pending. The caller then calls
     * {@link #completeSchema}, {@link #fillIndexes} and {@link #dropIndexEntries}. A type or
     * property that another branch has added in the same way gets the same number, so that the
     * branches can be merged.
     *
     * @param ifVersion the schema version that the branch must have
     * @throws dev.hedgerow.kernel.HedgerowException SCHEMA_INVALID; PRECONDITION_FAILED; LOCKED
     *     during a large load
     */
    public SchemaMigrationResult changeSchema(
            CommitPolicy policy,
            Transaction tx,
            String branch,
            Schema requested,
            Optional<Integer> ifVersion,
            String actor) {
        return new SchemaMigration(graphContext.with(policy))
                .change(tx, branch, requested, ifVersion, actor);
    }

    /**
     * Checks and converts the stored rows for a pending version, and commits that version. The call
     * resumes where an earlier call was interrupted, and does nothing if the version was committed.
     * Writers continue, except while rows get new keys.
     *
     * @throws dev.hedgerow.kernel.HedgerowException SCHEMA_INVALID with rows that prevent it;
     *     WRONG_STATE if the version was abandoned
     */
    public void completeSchema(
            CommitPolicy policy,
            String branch,
            int version,
            String actor,
            SchemaMigrationResult.Progress progress) {
        new SchemaMigration(graphContext.with(policy)).complete(branch, version, actor, progress);
    }

    /** Abandons a schema version if it is still pending, so that writers no longer obey it. */
    public void abandonSchema(String branch, int version) {
        schemas.abandon(branch, version);
    }

    /**
     * Adds existing rows to incomplete indexes in small transactions. The call resumes where an
     * earlier call was interrupted. Readers and writers continue.
     *
     * @return the number of rows that this call added
     */
    public long fillIndexes(String branch, FillProgress progress) {
        return graphContext.written(branch, indexBackfill.fill(branch, progress::at));
    }

    /** Receives the progress of an index backfill, and can throw to end the backfill. */
    @FunctionalInterface
    public interface FillProgress {
        /** Receives the number of rows added so far, after each transaction. */
        void at(long rows);
    }

    /** Removes the index entries of dropped rules on the branch. The call is idempotent. */
    public void dropIndexEntries(String branch, List<SchemaMigrationResult.Dropped> dropped) {
        indexBackfill.clear(branch, dropped);
    }

    /**
     * The rules with index entries that the last schema change of a branch has dropped; none while
     * another is pending.
     */
    public List<SchemaMigrationResult.Dropped> droppedRules(String branch) {
        return schemas.lastDropped(branch);
    }

    /** The migrations that a branch has had, ordered by number. */
    public List<Migration> migrations(String branch) {
        try (var head = BranchSnapshot.open(graphContext, new ViewAddress.Head(branch))) {
            return MigrationRecords.list(head.layers());
        }
    }

    /**
     * Runs a migration, and records it in the same commit. If it changes nothing, the record is a
     * commit of its own.
     *
     * @param work makes at most one commit, to this branch and with the policy that it receives
     * @throws dev.hedgerow.kernel.HedgerowException WRONG_STATE if the branch has other migrations
     */
    public void migrate(
            CommitPolicy policy,
            CommitPolicy.Step migration,
            String actor,
            Consumer<CommitPolicy> work) {
        GraphContext recording = graphContext.with(policy.recording(migration));
        work.accept(recording.policy());
        var _ = recording.store().transact(tx -> new Writer(recording).recordIfMissing(tx, actor));
    }

    /**
     * Gives a branch the migration records of another graph's branch, as one commit unless it has
     * exactly these. It runs no migration.
     *
     * @throws dev.hedgerow.kernel.HedgerowException INVALID_REQUEST
     */
    public void replaceMigrations(
            CommitPolicy policy, String branch, List<AppliedMigration> records, String actor) {
        var recording = new Writer(graphContext.with(policy));
        var _ =
                graphContext
                        .store()
                        .transact(tx -> recording.replaceMigrations(tx, branch, records, actor));
    }

    /**
     * Writes rows as one commit.
     *
     * @throws dev.hedgerow.kernel.HedgerowException BRANCH_NOT_FOUND; LIMIT_EXCEEDED if the rows do
     *     not fit into one transaction; TOKEN_REUSED; TRANSACTION_CONFLICT if concurrent writers
     *     repeatedly changed the same rows
     */
    public WriteOutcome write(CommitPolicy policy, WriteRequest request) {
        return written(request.branch(), new Writer(graphContext.with(policy)).write(request));
    }

    /** Reports a write, and completes the commands that its violations suggest. */
    private WriteOutcome written(String branch, WriteOutcome outcome) {
        return graphContext.written(branch, outcome)
                        instanceof WriteOutcome.Rejected(var violations, long total)
                ? new WriteOutcome.Rejected(
                        SchemaAdvice.addressed(violations, entry.name(), branch), total)
                : outcome;
    }

    /**
     * Loads inputs of any size as one commit. While a load that does not fit into one transaction
     * is checked and written, other writers of the branch get LOCKED.
     *
     * @throws dev.hedgerow.kernel.HedgerowException like {@link #write}; LOCKED while another load
     *     is written
     */
    public WriteOutcome load(CommitPolicy policy, LoadRequest request) {
        return written(request.branch(), Datasets.loader(graphContext.with(policy)).load(request));
    }

    /**
     * Commits the changes of a statement, of any size, with the checks of {@link #load}.
     *
     * @param submitter see {@code TransactionOptions.withSubmitter}
     * @return a conflict if a later commit has changed the schema, or what the statement read or
     *     wrote
     * @throws dev.hedgerow.kernel.HedgerowException like {@link #load}
     */
    public WriteOutcome commit(CommitPolicy policy, Statement.Write write, Executor submitter) {
        var statement = new StatementWriter(graphContext.with(policy), write, submitter);
        return written(write.branch(), statement.commit());
    }

    /** The number of rows from which a writer does some of its work once for all of them. */
    public int batchRowsMin() {
        return graphContext.loads().bulkRows();
    }

    /** Creates the record of the unique values that a new transaction takes and releases. */
    public UniqueClaims uniqueClaims() {
        return new UniqueClaims(graphContext);
    }

    /**
     * The outcome of an earlier write with the same idempotency key and statement.
     *
     * @param statement the text of {@link Statement}
     * @throws dev.hedgerow.kernel.HedgerowException TOKEN_REUSED for a key of another request
     */
    public Optional<WriteOutcome.Committed> replay(
            IdempotencyKey key, String branch, String statement) {
        return new Committer(graphContext)
                .replay(key, IdempotencyRecord.digestOfStatement(branch, statement));
    }

    /**
     * Previews a load, without writing anything.
     *
     * @throws dev.hedgerow.kernel.HedgerowException ROWS_INVALID if the load would be refused
     */
    public LoadRequest.Preview previewLoad(LoadRequest request) {
        try {
            return loader.preview(request);
        } catch (HedgerowException e) {
            throw SchemaAdvice.addressed(e, entry.name(), request.branch());
        }
    }

    /**
     * Merges files into a branch, as one commit that also updates their dataset.
     *
     * @param load names the branch, message and actor, and receives the progress; it has no sources
     * @throws dev.hedgerow.kernel.HedgerowException ROWS_INVALID; WRONG_STATE if the mapping has
     *     changed since the files were read; like {@link #load}
     */
    public ImportRequest.Outcome importFiles(
            CommitPolicy policy, LoadRequest load, ImportRequest request) {
        ImportRequest.Outcome outcome = new Importer(graphContext.with(policy)).run(load, request);
        return request.isPreview() ? outcome : graphContext.written(load.branch(), outcome);
    }

    /**
     * Deletes the mapping and baseline of a dataset, as one commit. Its nodes and relationships
     * stay.
     *
     * @param load as for {@link #importFiles}
     * @throws dev.hedgerow.kernel.HedgerowException NOT_FOUND
     */
    public WriteOutcome.Committed deleteDataset(
            CommitPolicy policy, LoadRequest load, String dataset) {
        return graphContext.written(
                load.branch(), new Importer(graphContext.with(policy)).delete(load, dataset));
    }

    /**
     * Creates a branch with one small write, whatever the size of the graph.
     *
     * @throws dev.hedgerow.kernel.HedgerowException ALREADY_EXISTS, LIMIT_EXCEEDED if branches are
     *     nested too deeply
     */
    public Branch createBranch(CreateBranch request) {
        return createBranch(request, Branch.Quota.NONE);
    }

    /** Creates a branch within a quota, beyond which the call fails with LIMIT_EXCEEDED. */
    public Branch createBranch(CreateBranch request, Branch.Quota quota) {
        return createBranch(request, quota, _ -> {});
    }

    /** The same with further work in its transaction. */
    public Branch createBranch(
            CreateBranch request, Branch.Quota quota, Consumer<Transaction> joined) {
        return branches.create(request, quota, joined);
    }

    /** At most {@code limit} branches after the given name, ordered by name. */
    public List<Branch> branches(Optional<String> after, int limit) {
        return branches.list(after, limit);
    }

    /** Returns the branch with this name, or fails with BRANCH_NOT_FOUND. */
    public Branch branch(String name) {
        return branches.find(name);
    }

    public Optional<Branch> findBranch(Reader reader, String name) {
        return BranchRecord.find(reader, id(), name).map(BranchRecord::branch);
    }

    public Optional<Branch> findBranch(String name) {
        try (var now = graphContext.store().snapshot()) {
            return findBranch(now, name);
        }
    }

    /**
     * Sets whether only merges of reviews change a branch.
     *
     * @param selfMerge whether authors may merge their own reviews into it
     */
    public void protect(
            Transaction tx, String name, boolean protect, boolean selfMerge, int approvals) {
        branches.protect(tx, name, protect, selfMerge, approvals);
    }

    /** Whether any branch is protected at the reader's timestamp. */
    public boolean hasProtectedBranch(Reader reader) {
        return branches.anyProtected(reader);
    }

    /**
     * The branches besides its source on which commits were made that a merge would bring, in the
     * order of their creation. A deleted branch that was merged only once counts as the branch that
     * has merged it, unless that is a private one of another owner.
     *
     * @param isOfInterest selects the branches that get a {@linkplain Branch.Third#holder holder},
     *     and those that can be one
     */
    public List<Branch.Third> thirdBranches(MergeRequest merge, Predicate<Branch> isOfInterest) {
        return MissingCommits.thirdBranches(graphContext, merge, isOfInterest);
    }

    /**
     * The ancestors of a merge's source, also deleted ones, that the target lacks; the nearest
     * first.
     */
    public List<Branch.Inherited> inheritedBy(MergeRequest merge) {
        return MissingCommits.inheritedBy(graphContext, merge);
    }

    /** Whether a matching actor made a commit that {@code in} contains and {@code of} does not. */
    public boolean hasMissingCommitBy(Predicate<String> actor, String in, String of) {
        return MissingCommits.anyBy(graphContext, in, of, actor);
    }

    /**
     * Counts the commits in the log of {@code in} that {@code of} does not contain, up to {@link
     * MissingCommits#MAX}.
     */
    public int missingCommits(String in, String of) {
        return MissingCommits.count(graphContext, in, of);
    }

    /**
     * Deletes a branch. Its forks keep their state and history, and get its parent as theirs. Later
     * merges of other branches have the same result as without the deletion.
     *
     * @throws dev.hedgerow.kernel.HedgerowException WRONG_STATE for main
     */
    public void deleteBranch(String name) {
        graphContext
                .store()
                .transact(tx -> {
                    branches.delete(tx, name);
                    return name;
                });
        purgeDeletedBranches();
    }

    /**
     * The branches that have this one as their parent, oldest first. A transaction that reads them
     * conflicts with a new one.
     *
     * @throws dev.hedgerow.kernel.HedgerowException WRONG_STATE for main, because they are listed
     *     for a deletion
     */
    public List<Branch> forks(Reader reader, String name) {
        return branches.children(reader, BranchRecord.read(reader, id(), name)).stream()
                .map(BranchRecord::branch)
                .toList();
    }

    /**
     * Deletes a branch in the caller's transaction. The caller then calls {@link
     * #purgeDeletedBranches}.
     */
    public void deleteBranch(Transaction tx, String name) {
        branches.delete(tx, name);
    }

    /**
     * Tags a view with one small write. The tag outlasts the retention, and the deletion of its
     * branch.
     *
     * @throws dev.hedgerow.kernel.HedgerowException ALREADY_EXISTS, LIMIT_EXCEEDED
     */
    public void createTag(
            Transaction tx, CreateBranch request, String message, Branch.Quota quota) {
        new Tags(graphContext).create(tx, request, message, quota);
    }

    /** Returns the tag with this name, or fails with BRANCH_NOT_FOUND. */
    public Branch.Tag tag(String name) {
        return new Tags(graphContext).find(name);
    }

    /** At most {@code limit} tags after the given name, ordered by name. */
    public List<Branch.Tag> tags(Optional<String> after, int limit) {
        return new Tags(graphContext).list(after, limit);
    }

    /** Deletes a tag. The caller then calls {@link #purgeDeletedBranches}. */
    public Branch.Tag deleteTag(Transaction tx, String name) {
        return new Tags(graphContext).delete(tx, name);
    }

    /** Hands the rows of deleted branches to garbage collection, also after a crash. */
    public void purgeDeletedBranches() {
        BranchRetention.purge(graphContext.store(), id(), graphContext.loads().bulkRows());
    }

    /** Previews a merge without resolutions, with its first changes and conflicts. */
    public MergePreview previewMerge(String from, String into) {
        return previewMerge(MergeRequest.of(from, into, ""), MergePreview.Page.FIRST);
    }

    /** Previews a merge with its resolutions, and ignores the expected heads of the request. */
    public MergePreview previewMerge(MergeRequest request, MergePreview.Page listing) {
        return merger.preview(request, listing, Optional.empty());
    }

    /** Previews a merge into an earlier commit of the target branch. */
    public MergePreview previewMerge(
            MergeRequest request, MergePreview.Page listing, CommitTimestamp into) {
        return merger.preview(request, listing, Optional.of(into));
    }

    /**
     * Returns the merge base, unless it is merged from several states, or on a deleted branch that
     * is no ancestor of the source.
     */
    public Optional<ViewAddress.AtTimestamp> mergeBase(String from, String into) {
        return merger.base(from, into);
    }

    /** The newest commit that a merge would bring now, or the one that is picked or reverted. */
    public CommitTimestamp sourceCommit(MergeRequest request) {
        return request.part()
                .map(MergeRequest.Part::upTo)
                .orElseGet(() ->
                        request.source() == MergeRequest.Source.BRANCH
                                ? head(request.from())
                                : commit(ViewAddress.parse(request.from())));
    }

    /**
     * The rows that the merged branch has changed since the merge base, also those in conflict.
     *
     * @throws dev.hedgerow.kernel.HedgerowException LIMIT_EXCEEDED beyond 100,000 rows
     */
    public Set<EntityKey> changedBySource(MergeRequest request) {
        return merger.changedBySource(request);
    }

    public MergeOutcome merge(CommitPolicy policy, MergeRequest request) {
        return merge(policy, request, _ -> {});
    }

    /**
     * Merges the new commits of one branch into another, or reverts or cherry-picks one commit, as
     * one commit. If the changes do not fit into one transaction, other writers of the target
     * branch get LOCKED meanwhile.
     *
     * @throws dev.hedgerow.kernel.HedgerowException BRANCH_NOT_FOUND; HISTORY_GONE if the merge
     *     base was collected; WRONG_STATE if the schemas cannot be merged; LOCKED while a load or
     *     another large merge is written; TOKEN_REUSED; TRANSACTION_CONFLICT
     */
    public MergeOutcome merge(
            CommitPolicy policy, MergeRequest request, MergeRequest.Progress progress) {
        return graphContext.written(
                request.into(), new Merger(graphContext.with(policy)).merge(request, progress));
    }

    /**
     * Reverts a branch to the nodes and relationships that it had earlier, as one commit. The
     * entities get their earlier keys and generated ids. The branch keeps its history, and its
     * schema if that has only grown since; otherwise the earlier schema returns too. If the changes
     * do not fit into one transaction, other writers of the branch get LOCKED meanwhile.
     *
     * @throws dev.hedgerow.kernel.HedgerowException BRANCH_NOT_FOUND; COMMIT_NOT_FOUND;
     *     HISTORY_GONE; INVALID_REQUEST for a commit that is not in the history of the branch;
     *     LOCKED; TOKEN_REUSED
     */
    public WriteOutcome revertTo(
            CommitPolicy policy, MergeRequest.RevertTo request, MergeRequest.Progress progress) {
        return graphContext.written(
                request.branch(),
                new Merger(graphContext.with(policy)).revertTo(request, progress));
    }

    /** Previews a revert, without writing anything. */
    public LoadRequest.Preview previewRevertTo(MergeRequest.RevertTo request) {
        return merger.preview(request);
    }

    /**
     * Opens a view of the graph.
     *
     * @throws dev.hedgerow.kernel.HedgerowException BRANCH_NOT_FOUND, COMMIT_NOT_FOUND,
     *     INVALID_REQUEST for a time in the future
     */
    public GraphView view(ViewAddress address) {
        return GraphView.of(graphContext, BranchSnapshot.open(graphContext, address));
    }

    /**
     * Opens the head of a branch in a snapshot of the newest state. Closing the view closes the
     * snapshot.
     */
    public GraphView view(Store.Snapshot now, ViewAddress.Head head) {
        return GraphView.of(graphContext, BranchSnapshot.open(graphContext, now, head));
    }

    /**
     * The timestamp to {@linkplain Transaction#protect protect} so that a commit stays readable. It
     * can be later than the commit, whose own timestamp may be beyond the retention already.
     *
     * @throws dev.hedgerow.kernel.HedgerowException COMMIT_NOT_FOUND
     */
    public CommitTimestamp timestampToProtect(Reader now, CommitTimestamp commit) {
        return ResolvedView.forReading(now, graphContext, new ViewAddress.AtCommit(commit)).at();
    }

    /** The newest commit of a branch, including inherited commits. */
    public CommitTimestamp head(String branch) {
        return writer.head(branch);
    }

    /** Reads the head in a transaction, which then conflicts with the branch's next commit. */
    public CommitTimestamp head(Transaction tx, String branch) {
        return branches.head(tx, branch);
    }

    /** Makes a transaction conflict with other commits of a branch, even if it has written one. */
    public void excludeCommits(Transaction tx, String branch) {
        branches.excludeCommits(tx, branch);
    }

    /** Makes a transaction conflict with the commits that change a stored query of a branch. */
    public void excludeChangesOfQueries(Transaction tx, String branch) {
        branches.excludeChangesOfQueries(tx, branch);
    }

    /**
     * Returns the position of any commit, also beyond the retention, or fails with
     * COMMIT_NOT_FOUND.
     */
    public Commit.Lineage lineage(CommitTimestamp commit) {
        return CommitPath.lineage(graphContext, commit);
    }

    /**
     * Whether the commit was made on any branch of this graph. That is false for a commit that a
     * restore has lost. A commit of a deleted branch counts while the history of a merge keeps it.
     */
    public boolean hasCommit(CommitTimestamp commit) {
        return history.hasCommit(commit);
    }

    /** The commits of a branch before the given one, newest first, including inherited commits. */
    public List<Commit> log(String branch, Optional<CommitTimestamp> before, int limit) {
        return log(new ViewAddress.Head(branch), before, limit);
    }

    /** The same for the history of any view. */
    public List<Commit> log(ViewAddress address, Optional<CommitTimestamp> before, int limit) {
        return history.log(address, before, limit);
    }

    /**
     * Whether the log of a branch has a commit. A branch that has only reused the name of the
     * commit's branch does not.
     */
    public boolean hasInLog(String branch, CommitTimestamp commit) {
        return log(branch, Optional.of(commit.next()), 1).stream()
                .anyMatch(each -> each.id().equals(commit));
    }

    /** Whether the branch of a segment still has its name, which a later branch can reuse. */
    public boolean isNamed(Segment segment) {
        try (var now = graphContext.store().snapshot()) {
            return RetainedBranches.isNamed(now, id(), segment);
        }
    }

    /**
     * The commit that gave a branch a version of its schema.
     *
     * @param before a commit of the branch with an earlier version
     */
    public Commit firstWithSchema(String branch, int schemaVersion, CommitTimestamp before) {
        return history.firstWithSchema(branch, schemaVersion, before);
    }

    /**
     * Lists the commits before the given commit that changed a node or relationship of a branch,
     * newest first, each with its old and new state. An entry that is not complete ends the list.
     */
    public List<Commit.Revision> history(
            String branch, EntityKey entity, Optional<CommitTimestamp> before, int limit) {
        return history(new ViewAddress.Head(branch), schema(branch), entity, before, limit);
    }

    /** The same for any view, and a key with the names of a schema that it has had. */
    public List<Commit.Revision> history(
            ViewAddress address,
            Schema names,
            EntityKey entity,
            Optional<CommitTimestamp> before,
            int limit) {
        return entityHistory.of(address, names, entity, before, limit);
    }

    /**
     * Finds who wrote each field of a node or relationship. The result is empty if the view lacks
     * the entity.
     */
    public Map<ValueOrigin.Field, ValueOrigin> blame(ViewAddress address, EntityKey entity) {
        try (var origins = new ValueOrigins(graphContext)) {
            return origins.blame(address, entity);
        }
    }

    /**
     * Finds who wrote one property of several nodes.
     *
     * @param value reads the property from a row's values by number. The result omits the nodes for
     *     which it returns null.
     */
    public Map<EntityKey.NodeKey, ValueOrigin> origins(
            ViewAddress address,
            List<EntityKey.NodeKey> nodes,
            String property,
            Function<Map<Integer, Object>, @Nullable Object> value) {
        return ValueOrigins.ofNodes(
                graphContext,
                address,
                nodes,
                new RowFields.Part(
                        Optional.of(property), row -> row == null ? null : value.apply(row)));
    }

    /** The commit that an address names. A complete commit id is returned without a read. */
    public CommitTimestamp commit(ViewAddress address) {
        try (var now = graphContext.store().snapshot()) {
            return ResolvedView.commit(now, graphContext, address);
        }
    }

    /**
     * The nodes that the last commits of a view have inserted or updated, those of the newest
     * commit first. It lists as many whole commits as have {@code limit} changes together.
     */
    public List<EntityKey.NodeKey> lastWritten(ViewAddress address, int limit) {
        return history.lastWritten(address, limit);
    }

    /**
     * Reads the commits of a branch after a position, oldest first, with their changes. A page also
     * ends after about 4 MiB of rows, or 0.5% of the heap if that is less. A commit that does not
     * fit continues on the next page.
     *
     * @param commits the maximum number of commits, at least 1
     * @param rows the maximum number of changed rows, at least 1
     * @throws dev.hedgerow.kernel.HedgerowException COMMIT_NOT_FOUND if the branch does not contain
     *     the commit of the position; HISTORY_GONE if the next commit is older than the retention,
     *     or if the position is inside a commit and the epoch has changed
     */
    public Feed feed(String branch, Feed.Position after, int commits, int rows) {
        return FeedReader.read(graphContext, branch, after, commits, rows);
    }

    /**
     * The difference between two views, also of different branches. The cost depends on the number
     * of changes since the common ancestor, not on the size of the graph.
     */
    public Difference diff(ViewAddress from, ViewAddress to, Difference.Selection selection) {
        return differences.between(from, to, selection);
    }

    /**
     * The rows of {@link #diff} without a limit and in no order, each once. It adds those that only
     * have other names or labels, and some that are equal: the caller compares their states.
     */
    public Change.Cursor candidates(ViewAddress from, ViewAddress to) {
        return differences.candidates(from, to, false);
    }

    /** The same, in which an entity that was deleted and created again has its new incarnation. */
    public Change.Cursor storedChanges(ViewAddress from, ViewAddress to) {
        return differences.candidates(from, to, true);
    }

    /** The range to watch for every commit and every change of a branch. */
    public KeyRange changes() {
        return GraphKeys.all(graphContext.id());
    }

    /** Watches the branch's head. Create the watch, read the feed, then wait. */
    public Store.Watch watch(String branch) {
        return branches.watch(branch);
    }
}
