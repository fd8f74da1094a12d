package dev.hedgerow.core.row;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.api.History;
import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.api.RowEndpoints.FeedRequest;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.exports.Manifest;
import dev.hedgerow.files.JsonRows;
import dev.hedgerow.graph.Feed;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Migration;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Serves the change feed of a branch. */
public final class FeedResource {
    private static final String READ_FEED = "read the feed";

    private static final Duration RECENT = Duration.ofHours(1);
    private static final int READERS_MAX = 10_000;

    private record Reader(GraphId graph, String credential, String address) {}

    private record Visit(Principal principal, Instant at) {}

    private final Cache<Reader, Visit> readers =
            Caffeine.newBuilder().maximumSize(READERS_MAX).executor(Runnable::run).build();
    private final Engine engine;
    private final Authorizer authorizer;

    FeedResource(Engine engine, Authorizer authorizer) {
        this.engine = engine;
        this.authorizer = authorizer;
    }

    /** Who has read the feed of a graph from this server in the last hour, as replicas do. */
    public List<Principal> readers(GraphId graph) {
        Instant since = engine.environment().clock().instant().minus(RECENT);
        return readers.asMap().entrySet().stream()
                .filter(each ->
                        each.getKey().graph().equals(graph) && each.getValue().at().isAfter(since))
                .map(each -> each.getValue().principal())
                .toList();
    }

    Route route() {
        return Route.of(RowEndpoints.FEED, this::feed);
    }

    /** The release is read before the page, so that it is never newer than the head. */
    private record Page(Optional<String> release, Feed feed) {}

    private History.Feed feed(Call call, FeedRequest request) {
        Principal principal = call.principal();
        String branch = Parameters.branch(request.on());
        Feed.Position after =
                request.page().after().map(Feed.Position::parse).orElse(Feed.Position.START);
        Duration wait = Duration.ofMillis(request.waitMs());
        Graph graph = authorizer.graph(principal, Privilege.READ, READ_FEED, request.graph());
        readers.put(
                new Reader(
                        graph.id(), principal.credential().id(), principal.credential().address()),
                new Visit(principal, engine.environment().clock().instant()));
        Supplier<Page> read =
                () ->
                        new Page(
                                engine.queries()
                                        .releases()
                                        .find(graph, branch)
                                        .map(release -> release.commit().toString()),
                                graph.feed(
                                        branch, after, request.page().limit(), request.maxRows()));
        Page page;
        try (Store.Watch watch = graph.watch(branch)) {
            page = read.get();
            if (page.feed().parts().isEmpty() && wait.isPositive() && watch.await(wait)) {
                page = read.get();
            }
        }
        // The caller can have lost the graph during the wait.
        Principal reader = wait.isPositive() ? call.reauthenticate() : principal;
        Feed feed = page.feed();
        Manifest.Settings settings;
        try (GraphView head = graph.view(new ViewAddress.Head(branch))) {
            settings = GraphSettings.forClones(engine, graph.id(), head);
        }
        return new History.Feed(
                authorizer.entry(reader, Privilege.READ, READ_FEED, graph.id().value()).name(),
                graph.id().value(),
                branch,
                feed.epoch(),
                feed.head().toString(),
                page.release(),
                feed.parts().stream().map(FeedResource::delta).toList(),
                feed.next().toString(),
                Optional.of(graph.schema(branch))
                        .filter(schema ->
                                schema.isOpen()
                                        && Authorizer.allows(
                                                reader, Privilege.WRITE, graph.entry()))
                        .map(Schema::seed),
                settings.captions(),
                settings.datasets(),
                settings.hidden());
    }

    /** A commit, or a part of one, as the feed and publications have it. */
    public static History.Delta delta(Feed.Part part) {
        return new History.Delta(
                part.commit().id().toString(),
                ResponseFormats.time(part.commit().time()),
                part.commit().actor(),
                part.commit().author(),
                part.commit().message(),
                part.migration().map(Feed.Migration::text),
                part.migration().filter(Feed.Migration::needsSnapshot).isPresent(),
                part.records(),
                part.records().flatMap(all -> Migration.ranBy(part.commit(), all)),
                part.rows().stream().map(JsonRows::write).toList(),
                part.isLast());
    }
}
