package dev.hedgerow.server.runtime;

import dev.hedgerow.access.AccessControl;
import dev.hedgerow.archives.Archives;
import dev.hedgerow.automation.Automations;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.Feature;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.core.usage.UsageReports;
import dev.hedgerow.dynamodb.Tables;
import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.memory.Memories;
import dev.hedgerow.placement.GraphPlacement;
import dev.hedgerow.releases.GraphReleases;
import dev.hedgerow.reviews.Reviews;
import dev.hedgerow.sources.Sources;
import dev.hedgerow.tables.TableAccess;
import dev.hedgerow.uploads.Uploads;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The features of a server. Each is built from those before it. */
public record Features(
        Automations automation,
        Reviews reviews,
        GraphReleases releases,
        Memories memories,
        Uploads uploads,
        Sources sources,
        Archives archives,
        GraphPlacement placement,
        TableAccess tables,
        AccessControl access,
        UsageReports usage) {

    static Features of(
            Core core,
            Fleet fleet,
            String id,
            ServerConfiguration configuration,
            boolean isManaged,
            Environment machine) {
        var automation = new Automations(core);
        Events events = automation.events();
        var reviews = new Reviews(core, events, Memories.interpreter());
        var releases = new GraphReleases(core, reviews.checks());
        var archives = new Archives(core, id);
        var tables =
                new Tables(
                        core.store(),
                        core.operations(),
                        machine,
                        RegistryTables.of(fleet, core.cells(), core.operations()));
        return new Features(
                automation,
                reviews,
                releases,
                new Memories(core, reviews.standing()),
                new Uploads(core, reviews.reviews(), configuration.data().resolve("uploads")),
                new Sources(
                        core,
                        reviews,
                        releases.promotions(),
                        events,
                        configuration.workers(),
                        isManaged),
                archives,
                new GraphPlacement(
                        core,
                        archives,
                        events,
                        fleet,
                        configuration.cell().provider(),
                        configuration.cell().replaceAfter()),
                new TableAccess(core, tables),
                new AccessControl(core, configuration.access()),
                new UsageReports(core));
    }

    /** The order is stored: a move carries the states of their parts in it. */
    List<Feature> all() {
        return List.of(
                automation,
                reviews,
                sources,
                archives,
                placement,
                tables,
                access,
                memories,
                uploads,
                releases,
                usage);
    }

    /** What all features have of one kind. */
    <T> List<T> collect(Function<Feature, List<T>> kind) {
        return all().stream().map(kind).flatMap(List::stream).toList();
    }

    void measure(MeterRegistry registry) {
        var meters = new Meters(this, registry);
        meters.counter(
                "hedgerow.reviews.automatic",
                "Reviews merged automatically by a rule",
                reviews.automatic()::merged);
        meters.counter(
                "hedgerow.reviews.declined",
                "Reviews that a rule left for manual review",
                reviews.automatic()::declined);
        meters.counter(
                "hedgerow.branches.ended",
                "Branches deleted on expiry or after a merge",
                reviews.expiry()::deleted);
        meters.counter(
                "hedgerow.webhook.deliveries",
                "Events accepted by webhook receivers",
                automation::delivered);
        meters.counter(
                "hedgerow.webhook.failures",
                "Failed webhook delivery attempts",
                automation::failedDeliveries);
        meters.counter(
                "hedgerow.export.rows",
                "Rows written by completed Parquet or CSV exports",
                () -> archives.figures().exported());
        meters.counter(
                "hedgerow.moves.completed",
                "Graphs that this server moved to another cell",
                () -> placement.moved().completed());
        meters.counter(
                "hedgerow.moves.interrupted",
                "Graph moves from this server that were interrupted by a failure",
                () -> placement.moved().interrupted());
        meters.counter(
                "hedgerow.moves.pause.seconds",
                "Total time that completed moves paused writes",
                () -> placement.moved().paused().toNanos() / 1e9);
        meters.counter(
                "hedgerow.graphs.woken",
                "Hibernated graphs that this server has woken",
                () -> archives.figures().woken());
        meters.counter(
                "hedgerow.source.commits",
                "Commits replicated from source change logs",
                sources::commits);
        meters.counter(
                "hedgerow.access.refusals",
                "Requests and sign-ins rejected for invalid credentials or missing permissions",
                access::refusals);
        measureStates(meters);
    }

    private void measureStates(Meters meters) {
        meters.gauge(
                "hedgerow.graphs.hibernated",
                "Hibernated graphs in this cell",
                () -> archives.figures().hibernated());
        meters.gauge(
                "hedgerow.backup.age.seconds",
                "Time since this cell's last scheduled backup began; 0 without backup-interval",
                () -> seconds(archives.figures().cellBackup()));
        meters.gauge(
                "hedgerow.backup.interval.seconds",
                "The setting backup-interval; 0 without it",
                () -> seconds(archives.figures().backupInterval()));
        meters.gauge(
                "hedgerow.graph.backups.overdue",
                "Graphs whose last backup is older than three runs of their schedule",
                () -> archives.figures().overdueGraphs());
        meters.gauge(
                "hedgerow.backup.checks.failing",
                "Graphs, plus the cell itself, whose last backup check failed",
                () -> archives.figures().failedChecks());
        meters.gauge(
                "hedgerow.graph.backup.age.seconds",
                "The longest time since the last backup among graphs with a backup schedule",
                () -> seconds(archives.figures().graphBackup()));
        meters.gauge("hedgerow.sources", "Graphs with a source", () -> sources.totals().sources());
        meters.gauge(
                "hedgerow.sources.behind",
                "Sources that are stale, behind or paused",
                () -> sources.totals().behind());
        Gauge.builder("hedgerow.source.lag", () -> sources.totals().lag().toMillis() / 1e3)
                .description("The longest time for which a source has not been fresh")
                .baseUnit("seconds")
                .register(meters.registry());
        Gauge.builder("hedgerow.source.retained", () -> sources.totals().retainedBytes())
                .description(
                        "The largest amount of log that a source database retains for a replication slot")
                .baseUnit("bytes")
                .register(meters.registry());
    }

    private static double seconds(Optional<Duration> age) {
        return age.map(each -> each.toMillis() / 1e3).orElse(0.0);
    }

    /**
     * @param owner a counter refers weakly to it
     */
    private record Meters(Features owner, MeterRegistry registry) {
        void counter(String name, String description, Supplier<Number> value) {
            FunctionCounter.builder(name, owner, _ -> value.get().doubleValue())
                    .description(description)
                    .register(registry);
        }

        void gauge(String name, String description, Supplier<Number> value) {
            Gauge.builder(name, value).description(description).register(registry);
        }
    }
}
