package dev.hedgerow.raft;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.SizeInBytes;

/**
 * The file in which Ratis keeps the newest applied members of a group.
 *
 * <p>A copy of the store lets a server skip entries of each log, and changes of the members are
 * among them. Without this file of the same source, the server would count majorities of earlier
 * members.
 */
record ConfigurationFile(Path groupFolder) {
    private Path file() {
        return groupFolder.resolve("current").resolve("raft-meta.conf");
    }

    /** Empty if there is no file. */
    byte[] read() {
        try {
            return Files.exists(file()) ? Files.readAllBytes(file()) : new byte[0];
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "%s could not be read".formatted(file()));
        }
    }

    /** The voters and learners; empty if there is no file. */
    List<RaftPeer> members() {
        RaftConfigurationProto members = stored().getConfigurationEntry();
        return Stream.concat(
                        members.getPeersList().stream()
                                .map(peer -> member(peer, RaftPeerRole.FOLLOWER)),
                        members.getListenersList().stream()
                                .map(peer -> member(peer, RaftPeerRole.LISTENER)))
                .toList();
    }

    private LogEntryProto stored() {
        try {
            return LogEntryProto.parseFrom(read());
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e, Failure.CORRUPT, "%s is damaged. %s".formatted(file(), CommitMark.REMEDY));
        }
    }

    private static RaftPeer member(RaftPeerProto peer, RaftPeerRole role) {
        return RaftPeer.newBuilder(ProtoUtils.toRaftPeer(peer)).setStartupRole(role).build();
    }

    /**
     * Takes over newer content. Ratis does not run. A server that is no member yet gets the entry
     * that adds it.
     */
    void install(byte[] content, InstanceId self) {
        try {
            var entry = LogEntryProto.parseFrom(content);
            if (!contains(entry.getConfigurationEntry(), self)
                    || entry.getIndex() <= stored().getIndex()) {
                return;
            }
            if (!Files.isDirectory(groupFolder)) {
                format();
            }
            VoteFile.write(file(), content);
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "%s could not be written".formatted(file()));
        }
    }

    private static boolean contains(RaftConfigurationProto members, InstanceId member) {
        return Stream.of(
                        members.getPeersList(),
                        members.getOldPeersList(),
                        members.getListenersList())
                .flatMap(List::stream)
                .anyMatch(peer -> peer.getId().toStringUtf8().equals(member.value()));
    }

    private void format() throws IOException {
        try (var storage =
                RaftStorage.newBuilder()
                        .setDirectory(groupFolder.toFile())
                        .setOption(RaftStorage.StartupOption.FORMAT)
                        .setStorageFreeSpaceMin(SizeInBytes.ZERO)
                        .build()) {
            storage.initialize();
        }
    }
}
