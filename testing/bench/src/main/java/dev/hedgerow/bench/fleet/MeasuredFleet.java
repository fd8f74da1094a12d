package dev.hedgerow.bench.fleet;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.Cell;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Token;
import dev.hedgerow.bench.MeasuredServer;
import dev.hedgerow.client.Address;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Cells of one packaged server each, with the highest quotas. */
final class MeasuredFleet implements AutoCloseable {
    static final int TENANT_GRAPHS = 50_000;

    private final Path folder;
    private final List<MeasuredServer> servers = new ArrayList<>();

    /** Starts the control cell. */
    MeasuredFleet(Path folder) {
        this.folder = folder;
        String quota = Integer.toString(TENANT_GRAPHS);
        servers.add(
                MeasuredServer.start(
                        folder.resolve("control"),
                        "--max-graphs-per-tenant",
                        quota,
                        "--max-graphs-per-token",
                        quota));
    }

    void add(String... cells) {
        for (String cell : cells) {
            String token =
                    control()
                            .client()
                            .call(
                                    FleetEndpoints.CREATE_CELL,
                                    new Cell.CreateCell(cell, Optional.empty()))
                            .token()
                            .orElseThrow();
            servers.add(MeasuredServer.start(folder.resolve(cell), "--cell-token", token));
        }
    }

    MeasuredServer control() {
        return servers.getFirst();
    }

    List<MeasuredServer> servers() {
        return List.copyOf(servers);
    }

    /** The operator, at the server of a cell. */
    Side through(int cell) {
        return new Side(
                new Address(servers.get(cell).address().url(), control().address().token()),
                this::cpuNanos);
    }

    /** A new tenant, at the control cell. */
    Side tenant(String name) {
        return new Side(
                new Address(
                        control().address().url(),
                        control()
                                .client()
                                .call(AccessEndpoints.CREATE_TENANT, new Token.CreateTenant(name))
                                .token()),
                this::cpuNanos);
    }

    long cpuNanos() {
        return servers.stream().mapToLong(MeasuredServer::processorNanos).sum();
    }

    @Override
    public void close() {
        servers.reversed().forEach(MeasuredServer::close);
    }
}
