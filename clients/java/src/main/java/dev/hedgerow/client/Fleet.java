package dev.hedgerow.client;

import dev.hedgerow.api.Instance;
import dev.hedgerow.api.Volume;
import dev.hedgerow.api.Volume.Placement;
import dev.hedgerow.client.http.Paths;
import dev.hedgerow.client.http.Transport;
import java.util.List;

/** Lists instances, volumes and placements. */
public final class Fleet {
    private final Transport transport;

    Fleet(Transport transport) {
        this.transport = transport;
    }

    public List<Instance> instances() {
        return transport.get("/v1/instances", Instance.Page.class).instances();
    }

    public List<Volume> volumes() {
        return transport.get("/v1/volumes", Volume.Page.class).volumes();
    }

    /** Fails with {@code placement_not_found} when the graph has none. */
    public Placement placement(String graph) {
        return transport.get("/v1/placements/" + Paths.segment(graph), Placement.class);
    }
}
