package dev.hedgerow.server.runtime;

import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.Membership;
import dev.hedgerow.cluster.ClusterSetup;
import dev.hedgerow.database.host.Identity;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.machines.Provider;
import dev.hedgerow.machines.VolumeHost;
import dev.hedgerow.store.Store;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Starts a server whose data directory is on a volume of a provider. */
public final class VolumeStart {
    private VolumeStart() {}

    /**
     * Waits for a volume, and returns the configuration of the server on it. The caller holds the
     * lock of the machine's own directory.
     *
     * @param report gets lines for the operator
     */
    public static ServerConfiguration await(
            ServerConfiguration given,
            List<String> flags,
            Environment environment,
            Consumer<String> report) {
        if (Identity.read(given.data()).isPresent()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "%s already contains a database, which --on-volume would ignore; choose a new directory with --data"
                            .formatted(given.data()));
        }
        requireFreePort(given.listening());
        CellOptions cell = given.cell();
        var host =
                new VolumeHost(
                        cell.provider().orElseThrow(),
                        given.data(),
                        Optional.of(cell.zone())
                                .filter(zone -> !zone.equals(ServerOption.ZONE.fallback())),
                        cell.token().isPresent(),
                        environment);
        report.accept("the instance %s waits for a volume".formatted(host.id()));
        if (host.wantsEmptyVolume()) {
            report.accept(
                    "give it one with: "
                            + ShellWords.of(
                                    "hedgerow fleet volume create", host.id(), "--size", "100GiB"));
        }
        VolumeHost.Mount mount = host.await();
        host.renewWhileStarting();
        // the token is that of the machine's first volume
        boolean mayJoin = cell.token().isPresent() && mount.disk().epoch() <= 1;
        try (var _ = ServerFiles.lock(mount.data())) {
            adopt(mount, host.id(), mayJoin);
        }
        host.markUsed();
        var all = new ArrayList<>(flags);
        all.addAll(List.of("--data", mount.data().toString(), "--zone", mount.disk().zone()));
        if (!mayJoin) {
            all.addAll(List.of("--cell-token", ServerOption.CELL_TOKEN.fallback()));
        }
        return ConfigurationReader.read(all, System.getenv());
    }

    /**
     * A spare listens only after the old instance has stopped, which is too late to find its port
     * taken.
     */
    static void requireFreePort(ServerConfiguration.ListenAddress address) {
        try (var socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(address.bind(), address.port()));
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_CONFIGURATION,
                    "Cannot listen at %s:%d (%s); choose another --port"
                            .formatted(address.bind(), address.port(), e.getMessage()));
        }
    }

    /**
     * Without {@code on-volume}, the directory of an instance would become an empty server at its
     * address.
     */
    public static void refuseInstance(Path data) {
        if (VolumeHost.owns(data)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "%s belongs to an instance that keeps its data on a volume: add --on-volume"
                            .formatted(data));
        }
    }

    static void adopt(VolumeHost.Mount mount, InstanceId self, boolean mayJoin) {
        Optional<Identity> before = Identity.read(mount.data());
        VolumeId volume = mount.disk().id();
        boolean hasStore = !DurableFiles.names(mount.data().resolve("store")).isEmpty();
        if (!before.map(
                        known ->
                                known.volume().equals(volume)
                                        && (hasStore || (mayJoin && known.incarnation() == 0)))
                .orElse(mount.isNew() && !hasStore)) {
            throw HedgerowException.of(
                    Failure.CORRUPT,
                    "Cannot start: %s does not contain the data of the volume %s; restore that data first"
                            .formatted(mount.data(), volume));
        }
        if (ClusterSetup.isMember(mount.data())) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "%s belongs to a cluster member: start it with --data and without --on-volume"
                            .formatted(mount.data()));
        }
        new Identity(
                        self,
                        volume,
                        before.map(Identity::incarnation).orElse(0L),
                        before.map(Identity::epoch).orElse(0L))
                .write(mount.data());
    }

    /** Reads {@code provider}, and checks {@code on-volume}. */
    static Optional<Provider> provider(ConfigurationReader reader) {
        if (reader.isSet(ServerOption.ON_VOLUME)) {
            if (!reader.text(ServerOption.ON_VOLUME).equals("true")) {
                reader.reject(ServerOption.ON_VOLUME, "expected true or false", "");
            }
            if (!reader.isSet(ServerOption.PROVIDER)) {
                reader.reject(
                        ServerOption.ON_VOLUME,
                        "requires --provider",
                        "use the same provider as the control cell");
            }
            Stream.of(ServerOption.JOIN, ServerOption.PEERS, ServerOption.TLS)
                    .filter(reader::isSet)
                    .forEach(option ->
                            reader.reject(
                                    option,
                                    "applies only to clusters, and cannot be combined with --on-volume",
                                    "remove it"));
        }
        return reader.isSet(ServerOption.PROVIDER)
                ? reader.parsed(ServerOption.PROVIDER, Provider::of)
                : Optional.empty();
    }

    /** The load with the capacity of a volume that shares its file system. */
    static Cell.Load limited(Cell.Load load, ServerConfiguration configuration) {
        if (!configuration.cell().isOnVolume()) {
            return load;
        }
        long size =
                configuration
                        .cell()
                        .provider()
                        .orElseThrow()
                        .quota(Identity.read(configuration.data()).orElseThrow().volume())
                        .orElse(load.disk());
        return new Cell.Load(
                load.stored(),
                Math.clamp(size - load.stored(), 0, load.free()),
                size,
                load.queryMemory());
    }

    /** Any other store would become the control cell of a new fleet. */
    static void requireCell(Store store, VolumeId volume) {
        if (!Membership.hasJoined(store)) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The store on the volume %s does not belong to a cell: restore its data, or pass --cell-token for a new cell"
                            .formatted(volume));
        }
    }
}
