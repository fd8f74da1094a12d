package dev.hedgerow.sources;

import dev.hedgerow.connectors.SourceSchema;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.Feature;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.GraphPart;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.releases.Promotions;
import dev.hedgerow.reviews.Reviews;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.sources.clone.Clones;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Graphs that follow other databases, tables and files. */
public final class Sources implements Feature {
    private final Core core;
    private final SourceContext context;
    private final RefreshSource refresh;
    private final Clones clones;
    private final List<Route> routes;
    private volatile Optional<Sensor> sensor = Optional.empty();

    /**
     * @param workers of the server's operations; rebuilds leave one to others
     * @param isManaged whether a program has opened this server's directory
     */
    public Sources(
            Core core,
            Reviews reviews,
            Promotions promotions,
            Events events,
            int workers,
            boolean isManaged) {
        this.core = core;
        context = new SourceContext(core, core.authorizer(), events);
        context.workers().release(Math.max(0, workers - 2));
        refresh =
                new RefreshSource(
                        context, core.branches(), reviews.reviews(), reviews.checks(), promotions);
        core.staleness().add(new SourceLag(core.store()));
        core.staleness().add(new LostSource());
        core.staleness().setPositions(new AwaitedPositions(context));
        core.schemas().managed().setDeclaredSchemas(Sources::declared);
        core.branches().beforeProtectingMain(SourceContext::checkMayProtect);
        clones = new Clones(core, reviews, isManaged);
        core.catalog().setSourceLag(new SourceViews(context)::behind);
        var resource = new SourceResource(core, refresh);
        core.deploySourcesWith((caller, text, given, branch) ->
                new SourceRollout(context, resource, caller, text, given, branch, workers > 1));
        routes = Feature.join(Stream.of(resource.routes(), clones.routes()));
    }

    /** A lost source counts, because its return needs the rows that have annotations. */
    private static Optional<Schema> declared(Reader reader, GraphId graph) {
        return SourceStore.DEFINITION
                .find(reader, graph.value())
                .or(() ->
                        SourceStore.lost(reader, graph.value())
                                .map(each -> each.source().definition()))
                .map(each -> SourceSchema.parse(each.schema()).declared());
    }

    @Override
    public List<Route> routes() {
        return routes;
    }

    @Override
    public List<OperationType<?>> operationTypes() {
        return List.of(refresh, new VerifySource(refresh));
    }

    @Override
    public List<GraphPart> parts() {
        return Stream.concat(Stream.of(new SourcePart(core)), clones.parts().stream()).toList();
    }

    @Override
    public void start() {
        clones.start();
        sensor = Optional.of(new Sensor(refresh));
    }

    @Override
    public void close() {
        clones.close();
        sensor.ifPresent(Sensor::close);
    }

    /** What the sources in the store of a restored server need, one line for each connection. */
    public static List<String> afterRestore(Store store) {
        var counts = new TreeMap<String, Integer>();
        try (var now = store.snapshot()) {
            for (SourceStore.Settings each : SourceStore.SETTINGS.all(now).values()) {
                String address = Passwords.connection(each.address());
                String setting =
                        SourceContext.isFiles(address) ? "source-locations" : "source-hosts";
                if (!SourceContext.isTable(address)) {
                    counts.merge(
                            "%s: allow it in %s%s"
                                    .formatted(
                                            address,
                                            setting,
                                            Passwords.of(now, each).isEmpty()
                                                    ? ""
                                                    : "; then "
                                                            + SourceContext.passwordAdvice(
                                                                    address)),
                            1,
                            Integer::sum);
                }
            }
        }
        return counts.entrySet().stream()
                .map(each ->
                        "%,d %s of %s"
                                .formatted(
                                        each.getValue(),
                                        each.getValue() == 1 ? "source" : "sources",
                                        each.getKey()))
                .toList();
    }

    public Totals totals() {
        return sensor.map(Sensor::totals).orElse(Totals.NONE);
    }

    /** The commits of this server's followers. */
    public long commits() {
        return context.commits().sum();
    }
}
