package dev.hedgerow.torture;

import dev.hedgerow.packagednode.PackagedNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;

/** Where the nodes of a cluster answer now. Each start of a node has other ports. */
final class Endpoints implements AutoCloseable {
    private final AtomicReferenceArray<Endpoint> all;
    private final TableClients tables;
    private final BoltDrivers drivers;

    Endpoints(List<PackagedNode> nodes) {
        tables = new TableClients(nodes.getFirst());
        drivers = new BoltDrivers(nodes.getFirst().token().orElseThrow());
        all = new AtomicReferenceArray<>(nodes.size());
        for (int node = 0; node < nodes.size(); node++) {
            connect(node, nodes.get(node));
        }
    }

    /** The clients of a node continue at the address of its newest start. */
    void connect(int node, PackagedNode started) {
        all.set(
                node,
                new Endpoint(
                        started.client(Duration.ZERO),
                        tables.connect(started),
                        drivers.connect(node, started),
                        drivers.routed()));
    }

    int size() {
        return all.length();
    }

    Endpoint get(int node) {
        return all.get(node);
    }

    @Override
    public void close() {
        drivers.close();
    }
}
