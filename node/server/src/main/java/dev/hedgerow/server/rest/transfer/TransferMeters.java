package dev.hedgerow.server.rest.transfer;

import dev.hedgerow.service.TransferUseCases;
import dev.hedgerow.service.TransferUseCases.Figures;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** The metrics of moves, hibernation and backups. */
public record TransferMeters(TransferUseCases transfers, MeterRegistry registry) {
    public void register() {
        counter(
                "hedgerow.moves.completed",
                "Graphs that this node has handed to another cell",
                Figures::moved);
        counter(
                "hedgerow.moves.interrupted",
                "Attempts of this node to do so that a failure has ended",
                Figures::interrupted);
        counter(
                "hedgerow.moves.pause.seconds",
                "How long the completed moves have paused writes",
                each -> each.paused().toNanos() / 1e9);
        counter(
                "hedgerow.graphs.woken",
                "Hibernated graphs that this node has woken",
                Figures::woken);
        gauge(
                "hedgerow.graphs.hibernated",
                "Graphs of this cell whose rows are in the archive location",
                Figures::hibernated);
        gauge(
                "hedgerow.backup.age.seconds",
                "Since the last scheduled backup of this cell began; 0 without backup-interval",
                each -> seconds(each.cellBackup()));
        gauge(
                "hedgerow.graph.backup.age.seconds",
                "The oldest last backup among the graphs with a schedule for backups",
                each -> seconds(each.graphBackup()));
    }

    private static double seconds(Optional<Duration> age) {
        return age.map(each -> each.toMillis() / 1e3).orElse(0.0);
    }

    private void counter(String name, String description, ToDoubleFunction<Figures> value) {
        FunctionCounter.builder(name, transfers, each -> value.applyAsDouble(each.figures()))
                .description(description)
                .register(registry);
    }

    private void gauge(String name, String description, ToDoubleFunction<Figures> value) {
        Gauge.builder(name, () -> value.applyAsDouble(transfers.figures()))
                .description(description)
                .register(registry);
    }
}
