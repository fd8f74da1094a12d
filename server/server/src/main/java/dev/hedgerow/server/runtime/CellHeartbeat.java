package dev.hedgerow.server.runtime;

import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellStatus;
import dev.hedgerow.cells.Cells;
import dev.hedgerow.cells.Membership;
import dev.hedgerow.core.Core;
import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.fleet.Instance;
import dev.hedgerow.fleet.InstanceState;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.placement.GraphPlacement;
import dev.hedgerow.server.cell.CellClient;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a server does for its fleet every {@link Membership#BEAT}. Each duty has its own thread, so
 * a cell that hangs delays no other.
 */
final class CellHeartbeat implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(CellHeartbeat.class.getName());
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");
    private final ServerConfiguration configuration;
    private final Core core;
    private final Fleet fleet;
    private final InstanceId self;
    private final long started;
    private final boolean isManaged;
    private volatile boolean isClosed;
    private volatile long contact;
    private volatile long findings;
    private volatile long silent;

    CellHeartbeat(
            ServerConfiguration configuration,
            Core core,
            Fleet fleet,
            InstanceId self,
            boolean isManaged) {
        this.isManaged = isManaged;
        this.configuration = configuration;
        this.core = core;
        this.fleet = fleet;
        this.self = self;
        this.started = core.environment().clock().millis();
        this.contact = core.environment().clock().nanos();
    }

    /**
     * The first report is sent before this returns, so that the server is a route as soon as it is
     * ready.
     */
    void start(GraphPlacement placement, CellClient client) {
        Cells cells = core.cells();
        var _ = attempt(() -> cells.membership().beat(Optional.of(report())), "");
        repeat(
                "cell-report",
                () -> cells.membership().beat(leads() ? Optional.of(report()) : Optional.empty()));
        repeat(
                "revocations",
                () -> {
                    core.accessTokens().followRevocations();
                    contact = core.environment().clock().nanos();
                });
        repeat("cell-probes", client::probe);
        if (cells.link().isControl()) {
            cells.membership().announce(_ -> true);
            repeat(
                    "registry",
                    () -> {
                        if (!cells.link().topology().isDistributed()) {
                            return;
                        }
                        findings = placement.findings();
                        silent =
                                core.store().transact(cells.registry()::statuses).stream()
                                        .filter(CellStatus::isSilent)
                                        .count();
                        if (leads()) {
                            cells.catalog().recover();
                            cells.membership().announce(CellStatus::isSilent);
                        }
                    });
        }
    }

    /** A fenced store must not go on with its backups, sources and moves. */
    void whenRemoved(Consumer<HedgerowException> end) {
        repeat("cell-removal", () -> core.cells().link().removal().ifPresent(end));
    }

    void measure(MeterRegistry meters) {
        Gauge.builder("hedgerow.fleet.findings", () -> findings)
                .description(
                        "Differences between the registry and the cells after the last reconciliation (control cell only)")
                .strongReference(true)
                .register(meters);
        Gauge.builder(
                        "hedgerow.writes.refused",
                        () -> core.store().writeFailure().isPresent() ? 1 : 0)
                .description(
                        "1 while this server cannot commit: its log has failed or hangs, or its disk is full")
                .strongReference(true)
                .register(meters);
        Gauge.builder("hedgerow.cells.silent", () -> silent)
                .description("Cells with missing heartbeats (control cell only)")
                .strongReference(true)
                .register(meters);
        Gauge.builder(
                        "hedgerow.registry.contact.age",
                        () -> (core.environment().clock().nanos() - contact) / 1e9)
                .description(
                        "Time since this server last fetched token revocations; it rejects all tokens after token-cache-grace")
                .baseUnit("seconds")
                .strongReference(true)
                .register(meters);
        Gauge.builder("hedgerow.cells", () -> core.cells().link().topology().peers().size())
                .description("Cells in the fleet")
                .strongReference(true)
                .register(meters);
    }

    private boolean leads() {
        return core.cluster().map(cluster -> !cluster.heard().isEmpty()).orElse(true);
    }

    private void repeat(String name, Runnable duty) {
        Clock clock = core.environment().clock();
        core.environment()
                .threads()
                .start(
                        name,
                        () -> {
                            String trouble = "";
                            for (clock.sleep(pause()); !isClosed; clock.sleep(pause())) {
                                trouble = attempt(duty, trouble);
                            }
                        });
    }

    /** Logs a failure unless it is the same as the last one, and returns it. */
    private String attempt(Runnable duty, String before) {
        try {
            duty.run();
            return "";
        } catch (RuntimeException e) {
            String message = String.valueOf(e.getMessage());
            if (!isClosed
                    && !message.equals(before)
                    && core.cells().link().topology().isDistributed()) {
                LOG.log(System.Logger.Level.WARNING, "A fleet heartbeat failed: {0}", message);
            }
            return message;
        }
    }

    private Cell.Report report() {
        List<Cell.Member> members =
                fleet.instances(Page.Request.first(Page.Request.LIMIT_MAX)).items().stream()
                        .filter(each ->
                                each.id().equals(self)
                                        || (core.cluster().isPresent()
                                                && each.state() == InstanceState.READY))
                        .sorted(Comparator.comparing(each -> !each.id().equals(self)))
                        .map(this::member)
                        .toList();
        File disk = configuration.data().toFile();
        return new Cell.Report(
                members,
                authority(),
                VolumeStart.limited(
                        new Cell.Load(
                                core.store().bytes(),
                                disk.getUsableSpace(),
                                disk.getTotalSpace(),
                                core.queries().bytes()),
                        configuration),
                Optional.of(started),
                core.store()
                        .writeFailure()
                        .map(failure -> "%.300s".formatted(failure.getMessage())));
    }

    private Cell.Member member(Instance instance) {
        return new Cell.Member(
                instance.id().value(),
                (configuration.listening().tls().isPresent() ? "https://" : "http://")
                        + instance.spec().address(),
                instance.spec().zone(),
                fleet.volumesOf(instance.id()).stream()
                        .map(volume -> volume.id().value())
                        .toList());
    }

    /** Only certificates, because the file can have a key too. */
    private String authority() {
        Optional<Path> file =
                configuration
                        .listening()
                        .tls()
                        .flatMap(tls ->
                                tls.files().isPresent()
                                        ? configuration.cell().authority()
                                        : Optional.of(
                                                configuration
                                                        .data()
                                                        .resolve("cluster/authority.pem")));
        try {
            return file.isEmpty()
                    ? ""
                    : CERTIFICATE
                            .matcher(Files.readString(file.get()))
                            .results()
                            .map(MatchResult::group)
                            .collect(Collectors.joining("\n"));
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e, "Cannot read the CA certificate %s".formatted(file.get()));
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }

    /** No other server waits for the heartbeats of a directory that a program has opened. */
    private boolean isAlone() {
        return isManaged && !core.cells().link().topology().isDistributed();
    }

    private Duration pause() {
        return isAlone() ? Duration.ofMinutes(1) : Membership.BEAT;
    }
}
