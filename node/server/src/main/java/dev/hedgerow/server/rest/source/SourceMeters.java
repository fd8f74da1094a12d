package dev.hedgerow.server.rest.source;

import dev.hedgerow.service.SourceUseCases;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/** The metrics of sources. In a cluster, the leader has them. */
public final class SourceMeters {
    private SourceMeters() {}

    public static void register(SourceUseCases sources, MeterRegistry registry) {
        Gauge.builder("hedgerow.sources", () -> sources.totals().sources())
                .description("Graphs with a source")
                .register(registry);
        Gauge.builder("hedgerow.sources.behind", () -> sources.totals().behind())
                .description("Sources that are stale, behind or paused")
                .register(registry);
        Gauge.builder("hedgerow.source.lag", () -> sources.totals().lag().toMillis() / 1000.0)
                .description("The longest time for which a source has not been fresh")
                .baseUnit("seconds")
                .register(registry);
        Gauge.builder("hedgerow.source.retained", () -> sources.totals().retainedBytes())
                .description("The most log that a database keeps for a replication slot")
                .baseUnit("bytes")
                .register(registry);
        FunctionCounter.builder("hedgerow.source.commits", sources, SourceUseCases::commits)
                .description("Commits from the logs of sources")
                .register(registry);
    }
}
