package dev.hedgerow.core.cypher;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.api.Source;
import dev.hedgerow.core.access.MaskedCallers;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CacheBudget;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.Release;
import dev.hedgerow.query.Releases;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Why the result of a query is behind its branch or its source. Most branches have neither a
 * release nor a source, and that is cached, so their queries read nothing. Thread-safe.
 */
public final class Staleness {
    private static final long GRAPHS_MAX = CacheBudget.FRESHNESS.entries(250);

    private static final String PINNED = "a release is pinned, and there are newer commits";

    private record Released(GraphId graph, CommitTimestamp commit) {}

    private record Head(GraphId graph, String branch) {}

    /** What feeds the branch main of some graphs. */
    public interface Upstream {
        /** The rows that change when a graph gets one. */
        KeyRange catalog();

        /** For a result that contains this commit; empty for a graph that it does not feed. */
        Optional<Status> status(Reader reader, GraphId graph, CommitTimestamp commit);
    }

    /**
     * @param position as in {@link Source.Freshness}
     * @param isLatest whether the result has the upstream's last commit
     */
    public record Status(
            String state,
            Optional<String> position,
            Optional<Source.Period> behind,
            boolean isLatest) {
        /** The status without its reason, which can quote a row that has failed. */
        Status masked() {
            return new Status(
                    state,
                    position,
                    behind.map(each -> each.with(MaskedCallers.WITHHELD)),
                    isLatest);
        }
    }

    /** Waits for the log of a source. */
    public interface Positions {
        /**
         * Returns the position that readers of main have reached.
         *
         * @param check is called while it waits, and can throw
         * @throws HedgerowException BEHIND after the timeout
         */
        String await(Graph graph, String position, Duration timeout, Runnable check);

        /**
         * Waits until main has all that its source has committed, if it has one.
         *
         * @throws HedgerowException BEHIND; WRONG_STATE if no log can bring it there
         */
        void catchUp(Graph graph, Duration timeout);
    }

    /** What a result says about its freshness. */
    public record Report(List<String> warnings, Optional<Source.Freshness> source) {
        static final Report NONE = new Report(List.of(), Optional.empty());

        /** The source's freshness as a map, for a protocol that cannot send records. */
        public Optional<Map<String, Object>> sourceFields() {
            return source.map(each -> {
                var fields = new LinkedHashMap<String, Object>();
                fields.put("state", each.state());
                each.position().ifPresent(position -> fields.put("position", position));
                fields.put("lagMs", each.lagMs());
                each.reason().ifPresent(reason -> fields.put("reason", reason));
                return fields;
            });
        }

        /** With a position that the result is known to have. */
        Report at(Optional<String> position) {
            return position.isEmpty()
                    ? this
                    : new Report(
                            warnings,
                            source.map(each ->
                                    new Source.Freshness(
                                            each.state(), position, each.lagMs(), each.reason())));
        }
    }

    private final Store store;
    private final Queries queries;
    private final List<Upstream> upstreams = new CopyOnWriteArrayList<>();
    private final List<Store.LastModified> catalogs = new CopyOnWriteArrayList<>();

    /** When a branch was seen without a release and an upstream. */
    private final Cache<Head, CommitTimestamp> plain =
            Caffeine.newBuilder().maximumSize(GRAPHS_MAX).executor(Runnable::run).build();

    /** The time of the first commit that a release hides. */
    private final Cache<Released, Instant> hiddenSince =
            Caffeine.newBuilder().maximumSize(GRAPHS_MAX).executor(Runnable::run).build();

    private volatile Optional<Positions> positions = Optional.empty();

    public Staleness(Store store, Queries queries) {
        this.store = store;
        this.queries = queries;
        catalogs.add(store.lastModified(Releases.keys()));
    }

    /** Adds an upstream, before the server serves. */
    public void add(Upstream upstream) {
        upstreams.add(upstream);
        catalogs.add(store.lastModified(upstream.catalog()));
    }

    /** Sets the implementation of {@link Positions}. Called before the server accepts requests. */
    public void setPositions(Positions waiter) {
        positions = Optional.of(waiter);
    }

    /** As {@link Positions#catchUp}. */
    public void catchUp(Graph graph, Duration timeout) {
        positions.ifPresent(each -> each.catchUp(graph, timeout));
    }

    /** As {@link Positions#await}. */
    public String await(
            Principal principal,
            Graph graph,
            ViewAddress at,
            String position,
            Duration timeout,
            Cancellation cancellation) {
        try {
            return await(graph, at, position, timeout, cancellation);
        } catch (HedgerowException e) {
            if (MaskedCallers.includes(principal, graph.entry())
                    && (e.failure() == Failure.BEHIND || e.failure() == Failure.WRONG_STATE)) {
                throw HedgerowException.of(
                        e.failure(),
                        "The graph has not reached that position of its source; "
                                + MaskedCallers.WITHHELD);
            }
            throw e;
        }
    }

    private String await(
            Graph graph,
            ViewAddress at,
            String position,
            Duration timeout,
            Cancellation cancellation) {
        if (!at.equals(ViewAddress.MAIN)) {
            throw Call.invalid(
                    "A query with 'minSourcePosition' must read main, which the source feeds, got '%.100s'"
                            .formatted(at));
        }
        return positions
                .orElseThrow()
                .await(
                        graph,
                        position,
                        timeout,
                        () -> {
                            if (cancellation.isRequested()) {
                                throw cancellation
                                        .reason()
                                        .orElseGet(() ->
                                                HedgerowException.of(
                                                        Failure.CANCELLED,
                                                        "The query was cancelled"));
                            }
                        });
    }

    /** For a result that contains this commit. */
    public Report of(Principal principal, Graph graph, ViewAddress at, CommitTimestamp commit) {
        if (!(at instanceof ViewAddress.Head(String branch))) {
            return Report.NONE;
        }
        var head = new Head(graph.id(), branch);
        CommitTimestamp seen = plain.getIfPresent(head);
        if (seen != null && catalogs.stream().noneMatch(each -> each.stamp().isAfter(seen))) {
            return Report.NONE;
        }
        try (var now = store.snapshot()) {
            Optional<Release> release = Releases.find(now, graph, branch);
            Optional<Status> status =
                    upstreams.stream()
                            .filter(_ -> branch.equals(Branch.MAIN))
                            .flatMap(each -> each.status(now, graph.id(), commit).stream())
                            .map(each ->
                                    MaskedCallers.includes(principal, graph.entry())
                                            ? each.masked()
                                            : each)
                            .findFirst();
            if (release.isEmpty() && status.isEmpty()) {
                plain.put(head, now.stamp());
            }
            boolean isHidden =
                    release.filter(each ->
                                    each.commit().equals(commit)
                                            && graph.head(branch).isAfter(commit))
                            .isPresent();
            var warnings = new ArrayList<String>();
            if (isHidden) {
                warnings.add("behind %s: %s".formatted(branch, PINNED));
            }
            status.flatMap(Status::behind)
                    .ifPresent(each ->
                            warnings.add(
                                    "behind the source since %s: %s"
                                            .formatted(
                                                    each.since().truncatedTo(ChronoUnit.SECONDS),
                                                    each.reason())));
            return new Report(
                    warnings,
                    status.map(each -> freshness(isHidden ? released(each, graph, commit) : each)));
        } catch (HedgerowException e) {
            // the query has its result, and can have committed
            return new Report(
                    List.of(
                            "perhaps behind: the freshness is unknown (%s)"
                                    .formatted(e.failure().code())),
                    Optional.empty());
        }
    }

    private Status released(Status ofMain, Graph graph, CommitTimestamp release) {
        if (ofMain.isLatest() || ofMain.behind().isPresent()) {
            return ofMain;
        }
        Instant since =
                hiddenSince.get(
                        new Released(graph.id(), release),
                        _ -> store.time().minus(queries.freshness(graph, Branch.MAIN).lag()));
        return new Status(
                "behind",
                ofMain.position(),
                Optional.of(new Source.Period(since, Optional.empty(), PINNED)),
                false);
    }

    private Source.Freshness freshness(Status status) {
        return new Source.Freshness(
                status.state(),
                status.position(),
                status.behind()
                        .map(each ->
                                Math.max(
                                        0, Duration.between(each.since(), store.time()).toMillis()))
                        .orElse(0L),
                status.behind().map(Source.Period::reason));
    }
}
