package dev.hedgerow.query;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.VisibleChanges;
import dev.hedgerow.columns.table.Rows;
import dev.hedgerow.cypher.GraphHistory;
import dev.hedgerow.cypher.GraphHistory.Ends;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Commit.Revision;
import dev.hedgerow.graph.Commit.ValueOrigin;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphMarks;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MaskedRows;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.query.admission.WorkScheduler;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.HiddenProperties;
import dev.hedgerow.schema.NodeType;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The history of a graph as one statement sees it. Logs and lists end at the statement's commit and
 * at releases. A difference of a branch is that of its head, which a merge would take, whatever is
 * released.
 *
 * <p>Committed versions are compared like {@link Graph#diff}, and the changes of a previewed merge
 * are those that its review shows.
 *
 * @param version that the statement reads; the uncommitted writes of its transaction have no
 *     history yet
 */
record QueryHistory(
        Call call,
        GraphVersion version,
        Releases releases,
        WorkScheduler scheduler,
        GraphMarks marks)
        implements GraphHistory {
    private static final int PAGE = 256;

    /** Each revision has two states of a row, and those of the commits that it has merged. */
    private static final int REVISIONS = 16;

    @Override
    public Version current() {
        return new Version(version.commit().toString(), version.epoch());
    }

    private Graph graph() {
        return call.graph();
    }

    /** Masks the properties that are hidden now, if the caller may not read them. */
    private MaskedRows visibleRows() {
        return new MaskedRows(
                call.request().isMasked() ? marks.of(graph().id()) : HiddenProperties.NONE);
    }

    /** Reads the store without a CPU slot. The rows that it decodes count until the work ends. */
    private <T> T read(ResourceAccount account, Supplier<T> work) {
        account.checkpoint();
        return account.offCpu(() ->
                scheduler.runBorrowing(
                        new WorkScheduler.Job(call.request().owner()),
                        memory -> memory.bind(work)));
    }

    /** The statement's commit; for the preview of a merge, that of the target. */
    private ViewAddress.AtCommit own() {
        return new ViewAddress.AtCommit(version.commit());
    }

    /** The end of a difference that names none: {@link #own}, or the head behind a release. */
    private ViewAddress.AtCommit newest() {
        return call.pair().get() == null
                        && call.at() instanceof ViewAddress.Head(String branch)
                        && releases.find(graph(), branch).isPresent()
                ? new ViewAddress.AtCommit(graph().head(branch))
                : own();
    }

    private ViewAddress.AtCommit resolve(Object view) {
        if (view instanceof Instant time) {
            try (GraphView open = graph().view(newest())) {
                return open.addressAt(time);
            }
        }
        try (GraphView open = graph().view(ViewAddress.parse((String) view))) {
            return open.address();
        }
    }

    @Override
    public Rows<Change> changes(ResourceAccount account) {
        Comparison.Versions pair = call.pair().get();
        ViewAddress.AtCommit end = newest();
        return toVersion(
                pair == null ? mergeBase(end) : new ViewAddress.AtCommit(pair.fromCommit()),
                end,
                account);
    }

    /** The statement's branch; for a tag, commit or time, that on which the commit was made. */
    private String branch() {
        if (call.at() instanceof ViewAddress.Head(String name)
                && graph().findBranch(name).isPresent()) {
            return name;
        }
        var tip = version.lineage().tip();
        if (graph().isNamed(tip)) {
            return tip.name();
        }
        throw noBase("the branch of '%s' was deleted".formatted(call.at()));
    }

    private ViewAddress mergeBase(ViewAddress.AtCommit end) {
        String branch = branch();
        Optional<String> parent = graph().branch(branch).parent();
        if (parent.isEmpty()) {
            return end;
        }
        ViewAddress.AtTimestamp base =
                parent.filter(name -> graph().findBranch(name).isPresent())
                        .flatMap(name -> graph().mergeBase(branch, name))
                        .orElseThrow(() ->
                                noBase(
                                        "no single commit is the merge base of '%s' and its parent"
                                                .formatted(branch)));
        try (GraphView view = graph().view(base)) {
            if (!view.commit().isAfter(end.commit())) {
                return base;
            }
            // The statement reads the past, or a concurrent merge has overtaken it.
            if (base.branch().equals(branch)) {
                return end;
            }
        }
        throw noBase(
                "the branch '%s' has merged its parent after the commit that the query reads"
                        .formatted(branch));
    }

    private static HedgerowException noBase(String reason) {
        return HedgerowException.of(
                Failure.WRONG_STATE,
                "hedgerow.changes() cannot find a base commit, because %s. Use hedgerow.diff with an explicit base."
                        .formatted(reason));
    }

    @Override
    public Rows<Change> diff(Object from, Optional<Object> to, ResourceAccount account) {
        return to.isPresent()
                ? new Changes(resolve(from), resolve(to.get()), new LinkedHashMap<>(), account)
                : toVersion(resolve(from), newest(), account);
    }

    private Rows<Change> toVersion(ViewAddress from, ViewAddress own, ResourceAccount account) {
        Comparison.Versions pair = call.pair().get();
        SequencedMap<Object, Change> merged =
                pair == null || pair.merge().isEmpty()
                        ? new LinkedHashMap<>()
                        : read(
                                account,
                                () ->
                                        previewed(
                                                pair.request().orElseThrow(),
                                                pair.merge().get(),
                                                own,
                                                account));
        return new Changes(from, own, merged, account);
    }

    /**
     * The changes of a merge by their {@link Change#row}. Like the result of the merge, they must
     * fit into memory.
     */
    private SequencedMap<Object, Change> previewed(
            MergeRequest request,
            MergePreview wanted,
            ViewAddress target,
            ResourceAccount account) {
        var changes = new LinkedHashMap<Object, Change>();
        ResourceAccount memory = ResourceAccount.current();
        Consumer<Change> add =
                change -> {
                    account.checkpoint();
                    memory.reserve(bytes(change));
                    changes.putIfAbsent(change.row(), change);
                };
        MaskedRows rows = visibleRows();
        var page =
                MergePreview.Page.visiting((_, change, _) ->
                        rows.change(change)
                                .flatMap(each -> VisibleChanges.of(each, version.schema().isOpen()))
                                // A join can leave the target's node as it is.
                                .filter(each -> !change.isJoined() || each.isVisible())
                                .ifPresent(add));
        if (!graph().previewMerge(request, page, wanted.into()).from().equals(wanted.from())) {
            // The merged branch has got another commit.
            changes.clear();
            var earlier = request.part(Optional.of(MergeRequest.Part.upTo(wanted.from())));
            if (!graph().previewMerge(earlier, page, wanted.into()).from().equals(wanted.from())) {
                throw HedgerowException.of(
                        Failure.TRANSACTION_CONFLICT,
                        "The branch '%s' was deleted and created again during the query. Run it again."
                                .formatted(request.from()));
            }
        }
        try (GraphView view = graph().view(target)) {
            for (NodeType type : view.schema().relabelledIn(wanted.schema())) {
                EntityType next = wanted.schema().find(type.number()).orElseThrow();
                view.nodes(type)
                        .forEach(node ->
                                add.accept(VisibleChanges.relabelled(rows.node(node), next)));
            }
        }
        return changes;
    }

    private static long bytes(Change change) {
        return 400
                + Stream.concat(change.before().stream(), change.after().stream())
                        .mapToLong(state -> ValueSizes.of(state.properties()))
                        .sum();
    }

    /** The changes between two committed versions, followed by those of a merge into the second. */
    private final class Changes implements Rows<Change> {
        private final dev.hedgerow.graph.Change.Cursor committed;
        private final SequencedMap<Object, Change> merged;
        private final ResourceAccount account;
        private final MaskedRows rows;
        private long bytes;

        Changes(
                ViewAddress from,
                ViewAddress to,
                SequencedMap<Object, Change> merged,
                ResourceAccount account) {
            this.merged = merged;
            this.account = account;
            reserve(merged.values().stream().mapToLong(QueryHistory::bytes).sum());
            this.committed = graph().candidates(from, to);
            this.rows = visibleRows();
        }

        private void reserve(long more) {
            account.checkpoint();
            account.reserve(more);
            bytes += more;
        }

        @Override
        public @Nullable Change next() {
            while (true) {
                var stored = committed.next(this::reserve);
                if (stored == null && merged.isEmpty()) {
                    return null;
                }
                Optional<Change> change =
                        stored == null
                                ? Optional.of(merged.pollFirstEntry().getValue())
                                : rows.change(stored)
                                        .flatMap(each ->
                                                VisibleChanges.of(each, version.schema().isOpen()))
                                        .map(this::withMerge);
                if (change.filter(Change::isVisible).isPresent()) {
                    return change.get();
                }
            }
        }

        private Change withMerge(Change change) {
            Change later = merged.remove(change.row());
            return later == null ? change : change.then(later);
        }

        @Override
        public void close() {
            committed.close();
            account.release(bytes);
        }
    }

    @Override
    public Rows<Revision> history(String elementId, Optional<Ends> ends, ResourceAccount account) {
        ViewAddress.AtCommit own = own();
        Optional<EntityKey> key =
                VisibleChanges.key(version.schema(), elementId, ends)
                        .map(each ->
                                version.schema().isOpen() && ends.isEmpty()
                                        ? orDeletedEdge(own, (EntityKey.NodeKey) each, account)
                                        : each);
        MaskedRows rows = visibleRows();
        return Rows.paged(last ->
                key.isEmpty() || last.filter(each -> !each.isComplete()).isPresent()
                        ? List.of()
                        : read(
                                account,
                                () ->
                                        revisions(
                                                key.get(),
                                                before(last.map(Revision::commit)),
                                                rows)));
    }

    /** The next page that has a visible change; empty at the end. */
    private List<Revision> revisions(
            EntityKey key, Optional<CommitTimestamp> before, MaskedRows rows) {
        while (true) {
            var stored = graph().history(own(), version.schema(), key, before, REVISIONS);
            List<Revision> visible =
                    stored.stream().flatMap(each -> revision(each, rows).stream()).toList();
            if (!visible.isEmpty() || stored.isEmpty() || !stored.getLast().complete()) {
                return visible;
            }
            before = Optional.of(stored.getLast().commit().id());
        }
    }

    /**
     * The id of an open graph's relationship does not name its ends, so only the log has the key of
     * a deleted one.
     */
    private EntityKey orDeletedEdge(
            ViewAddress.AtCommit own, EntityKey.NodeKey node, ResourceAccount account) {
        try (GraphView view = graph().view(own)) {
            if (view.node(node).isPresent()
                    || !read(
                                    account,
                                    () ->
                                            graph().history(
                                                            own,
                                                            version.schema(),
                                                            node,
                                                            before(Optional.empty()),
                                                            1))
                            .isEmpty()) {
                return node;
            }
            return view.findChangedSince(
                            CommitTimestamp.ZERO,
                            key -> {
                                account.checkpoint();
                                return key instanceof EntityKey.EdgeKey edge
                                        && edge.key().getLast().equals(node.key().getFirst());
                            })
                    .orElse(node);
        }
    }

    private Optional<Revision> revision(
            dev.hedgerow.graph.Commit.Revision stored, MaskedRows rows) {
        var blame = new TreeMap<String, Origin>();
        stored.blame()
                .forEach((field, origin) -> {
                    if (field.kind() == ValueOrigin.Kind.PROPERTY) {
                        blame.put(
                                field.name(),
                                new Origin(
                                        origin.author(),
                                        origin.commit().map(each -> each.id().toString()),
                                        origin.review()));
                    }
                });
        return rows.change(stored.change())
                .flatMap(each -> VisibleChanges.of(each, version.schema().isOpen()))
                .map(change ->
                        new Revision(
                                commit(stored.commit()),
                                change,
                                stored.complete(),
                                stored.merged().stream()
                                        .flatMap(each -> revision(each, rows).stream())
                                        .toList(),
                                stored.mergedTruncated(),
                                stored.author(),
                                rows.hidden().isEmpty() ? blame : visible(blame, change)));
    }

    private static Map<String, Origin> visible(Map<String, Origin> blame, Change change) {
        var visible = new TreeMap<>(blame);
        visible.keySet().retainAll(change.changed());
        return visible;
    }

    private Optional<CommitTimestamp> before(Optional<Commit> last) {
        return last.isPresent()
                ? CommitTimestamp.parse(last.get().id())
                : Optional.of(version.commit().next());
    }

    private Commit commit(dev.hedgerow.graph.Commit stored) {
        // The author of a stored text need not be the caller, whose messages it could copy.
        String reader =
                call.request().text().endsWith(QueryRequest.MASKED)
                        ? ""
                        : call.request().dbms().user();
        return new Commit(
                stored.id().toString(),
                stored.time(),
                stored.actor(),
                version.hidden().isEmpty() ? stored.message() : MaskedRows.message(stored, reader));
    }

    @Override
    public Rows<Commit> log(ResourceAccount account) {

        return Rows.paged(last ->
                read(
                        account,
                        () ->
                                graph().log(own(), before(last), PAGE).stream()
                                        .map(this::commit)
                                        .toList()));
    }

    @Override
    public Rows<Branch> branches(ResourceAccount account) {
        return Rows.paged(last ->
                read(
                        account,
                        () ->
                                graph().branches(last.map(Branch::name), PAGE).stream()
                                        .flatMap(each -> branch(each).stream())
                                        .toList()));
    }

    /** Empty if it was deleted meanwhile. */
    private Optional<Branch> branch(dev.hedgerow.graph.Branch stored) {
        try {
            CommitTimestamp head =
                    releases.find(graph(), stored.name())
                            .map(Release::commit)
                            .orElseGet(() -> graph().head(stored.name()));
            return Optional.of(
                    new Branch(
                            stored.name(),
                            head.toString(),
                            stored.parent(),
                            stored.rules().isProtected()));
        } catch (HedgerowException e) {
            if (e.failure() != Failure.BRANCH_NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
