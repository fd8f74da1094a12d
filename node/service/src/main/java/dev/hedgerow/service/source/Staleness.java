package dev.hedgerow.service.source;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Release;
import dev.hedgerow.query.Releases;
import dev.hedgerow.service.SourceUseCases.Period;
import dev.hedgerow.service.UseCases.ServiceDependencies;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says why readers are behind a branch or its source. Reasons have no values of rows. Thread-safe.
 */
public final class Staleness {
    private static final int GRAPHS_MAX = 50_000;

    private record Head(GraphId graph, String branch) {}

    private final ServiceDependencies parts;
    private final List<Store.LastModified> catalogs;

    /** When a branch was seen without source and release, so that its queries read nothing more. */
    private final Cache<Head, CommitTimestamp> plain =
            Caffeine.newBuilder().maximumSize(GRAPHS_MAX).executor(Runnable::run).build();

    public Staleness(ServiceDependencies parts) {
        this.parts = parts;
        this.catalogs =
                List.of(
                        parts.store().lastModified(SourceStore.SETTINGS.range()),
                        parts.store().lastModified(Releases.keys()));
    }

    /** Sentences for the result of a query that has read this commit. */
    public List<String> of(Graph graph, ViewAddress at, CommitTimestamp commit) {
        if (!(at instanceof ViewAddress.Head(String branch))) {
            return List.of();
        }
        var head = new Head(graph.id(), branch);
        CommitTimestamp seen = plain.getIfPresent(head);
        if (seen != null && catalogs.stream().noneMatch(each -> each.stamp().isAfter(seen))) {
            return List.of();
        }
        try (var now = parts.store().snapshot()) {
            String id = graph.id().value();
            Optional<Release> release = Releases.find(now, graph, branch);
            Optional<SourceStore.Settings> source =
                    branch.equals(Branch.MAIN)
                            ? SourceStore.SETTINGS.find(now, id)
                            : Optional.empty();
            if (release.isEmpty() && source.isEmpty()) {
                plain.put(head, now.stamp());
            }
            return Stream.concat(
                            release
                                    .filter(each ->
                                            each.commit().equals(commit)
                                                    && graph.head(branch).isAfter(commit))
                                    .map(_ ->
                                            "behind %s: a release is pinned, and there are newer commits"
                                                    .formatted(branch))
                                    .stream(),
                            source
                                    .flatMap(each -> of(now, id, each, parts.store().time()))
                                    .map(each ->
                                            "behind the source since %s: %s"
                                                    .formatted(
                                                            each.from()
                                                                    .truncatedTo(
                                                                            ChronoUnit.SECONDS),
                                                            each.reason()))
                                    .stream())
                    .toList();
        } catch (HedgerowException e) {
            // the query has its result, and can have committed
            return List.of(
                    "perhaps behind: the freshness is unknown (%s)".formatted(e.failure().code()));
        }
    }

    /** Why main lacks changes of its source, or can lack them. */
    public static Optional<Period> of(
            Reader reader, String graph, SourceStore.Settings settings, Instant now) {
        Optional<SourceStore.Pause> pause = SourceStore.PAUSE.find(reader, graph);
        if (pause.isPresent()) {
            return since(
                    pause.get().since(),
                    pause.get().isFailure() ? "a failure has paused it" : "it is paused");
        }
        SourceStore.Demand demand = SourceStore.DEMAND.require(reader, graph);
        if (SourceStore.isStale(reader, graph)) {
            boolean hasFailed =
                    SourceStore.FAULT
                            .find(reader, graph)
                            .filter(each -> each.time().isAfter(demand.since()))
                            .isPresent();
            return since(
                    demand.since(),
                    demand.reason()
                            + (hasFailed
                                    ? ", and a snapshot has failed"
                                    : ", and a snapshot is pending"));
        }
        if (settings.slot().isEmpty()) {
            return Optional.empty();
        }
        Optional<SourceStore.Heartbeat> beat =
                SourceStore.HEARTBEAT.find(reader, settings.slot().get());
        Instant heard = beat.map(SourceStore.Heartbeat::time).orElse(demand.since());
        Optional<Period> reported =
                beat.flatMap(each ->
                        each.delayed().containsKey(graph)
                                ? since(
                                        each.time(),
                                        "main takes no commits (%s)"
                                                .formatted(each.delayed().get(graph)))
                                : each.behindSince()
                                        .flatMap(time ->
                                                since(
                                                        time,
                                                        each.problem().isPresent()
                                                                ? "its log cannot be read"
                                                                : "its log is not applied yet")));
        return reported.or(() ->
                since(heard, "no node reports on its log")
                        .filter(_ -> heard.plus(Follower.HEARTBEAT.multipliedBy(2)).isBefore(now)));
    }

    private static Optional<Period> since(Instant time, String reason) {
        return Optional.of(new Period(time, Optional.empty(), reason, false));
    }
}
