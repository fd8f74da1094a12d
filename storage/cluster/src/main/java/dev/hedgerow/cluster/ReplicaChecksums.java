package dev.hedgerow.cluster;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.Store;
import java.nio.ByteBuffer;
import java.time.Duration;

/** Checksums of the other members' stores. A member reads all its rows for one. */
final class ReplicaChecksums {
    private static final String SERVICE = "checksums";
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private ReplicaChecksums() {}

    static void serve(Store store, PeerTransport transport) {
        transport.serve(
                SERVICE,
                (_, request) -> {
                    long at = ByteBuffer.wrap(request).getLong();
                    Store.Checksum checksum = store.checksum(new CommitTimestamp(at));
                    return ByteBuffer.allocate(2 * Long.BYTES)
                            .putLong(checksum.rows())
                            .putLong(checksum.crc())
                            .array();
                });
    }

    static Store.Checksum of(InstanceId member, CommitTimestamp at, PeerTransport transport) {
        byte[] request = ByteBuffer.allocate(Long.BYTES).putLong(at.value()).array();
        var answer = ByteBuffer.wrap(transport.request(member, SERVICE, request, TIMEOUT));
        return new Store.Checksum(answer.getLong(), answer.getLong());
    }
}
