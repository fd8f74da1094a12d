package dev.hedgerow.store.purge;

import dev.hedgerow.kernel.InstanceId;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** The other members and the Raft logs, as a purge needs them. */
public interface Members {
    /** This server; empty if it runs alone. */
    Optional<InstanceId> self();

    /** The other servers that have a replica now. */
    List<InstanceId> others();

    /** Answers their requests from now on. */
    void serve(UnaryOperator<byte[]> handler);

    /** See {@code PeerTransport.request}. */
    byte[] request(InstanceId member, byte[] request);

    /** Appends an entry without effect to the log of each group. */
    void appendToAllGroups();

    /** {@code ReplicatedLog.roll} for all groups. */
    List<BooleanSupplier> rollLogs();

    /** See {@code RaftGroups.hasCopies}. */
    boolean hasCopies();

    /** For a server that runs alone. */
    static Members alone() {
        return new Members() {
            @Override
            public Optional<InstanceId> self() {
                return Optional.empty();
            }

            @Override
            public List<InstanceId> others() {
                return List.of();
            }

            @Override
            public void serve(UnaryOperator<byte[]> handler) {}

            @Override
            public byte[] request(InstanceId member, byte[] request) {
                throw new IllegalArgumentException(
                        "Internal error, please report it: a standalone server tried to contact the member %s"
                                .formatted(member));
            }

            @Override
            public void appendToAllGroups() {}

            @Override
            public boolean hasCopies() {
                return false;
            }

            @Override
            public List<BooleanSupplier> rollLogs() {
                return List.of();
            }
        };
    }
}
