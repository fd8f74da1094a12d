package dev.hedgerow.client;

import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Volume;
import dev.hedgerow.client.http.Transport;
import java.util.Optional;

/** The instances and volumes of the fleet's provider. Changes return their operation at once. */
public final class Machines {
    private final Transport transport;

    Machines(Transport transport) {
        this.transport = transport;
    }

    public Volume.Provider show() {
        return transport.get("/v1/provider", Volume.Provider.class);
    }

    /**
     * Stops an instance, and gives its volume to a spare.
     *
     * @param spare empty for any in the zone of the volume
     */
    public Operation replace(String instance, Optional<String> spare) {
        return start(
                new Volume.ProviderTask(
                        "replace-instance", instance, spare, Optional.empty(), Optional.empty()));
    }

    /** Gives an empty volume to an instance that has the token of a new cell. */
    public Operation createVolume(String instance, int gibibytes) {
        return sized("create-volume", instance, gibibytes);
    }

    public Operation grow(String volume, int gibibytes) {
        return sized("grow-volume", volume, gibibytes);
    }

    public Operation snapshot(String volume, String name) {
        return named("snapshot-volume", volume, name);
    }

    public Operation deleteSnapshot(String volume, String name) {
        return named("delete-snapshot", volume, name);
    }

    private Operation sized(String kind, String target, int gibibytes) {
        return start(
                new Volume.ProviderTask(
                        kind, target, Optional.empty(), Optional.of(gibibytes), Optional.empty()));
    }

    private Operation named(String kind, String volume, String name) {
        return start(
                new Volume.ProviderTask(
                        kind, volume, Optional.empty(), Optional.empty(), Optional.of(name)));
    }

    private Operation start(Volume.ProviderTask task) {
        return transport.post("/v1/provider/operations", task, null, Operation.class);
    }
}
