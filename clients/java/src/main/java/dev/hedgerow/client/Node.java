package dev.hedgerow.client;

import dev.hedgerow.api.NodeStatus.Backup;
import dev.hedgerow.api.NodeStatus.Health;
import dev.hedgerow.api.NodeStatus.Version;
import dev.hedgerow.client.http.Transport;

/** The version and readiness of the node at an address. */
public final class Node {
    private final Transport transport;

    Node(Transport transport) {
        this.transport = transport;
    }

    public Version version() {
        return transport.get("/v1/version", Version.class);
    }

    /**
     * Fails with {@code not_ready} or {@code shutting_down} if the node does not accept requests.
     */
    public Health ready() {
        return transport.get("/readyz", Health.class);
    }

    /**
     * Backs up the store into a folder on the node's machine.
     *
     * @param folder an absolute path to a new or empty folder
     */
    public Backup backup(String folder) {
        return transport.post("/v1/backup", new Backup.CreateBackup(folder), null, Backup.class);
    }
}
