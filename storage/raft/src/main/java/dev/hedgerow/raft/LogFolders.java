package dev.hedgerow.raft;

import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import org.apache.ratis.protocol.RaftPeer;

/**
 * The files of all logs of a server. The public methods read them while no log is started.
 *
 * @param options of the system group
 */
public record LogFolders(RaftGroupOptions options) {
    /** The index of the oldest entry in the log of a group; empty without a log. */
    public OptionalLong firstIndex(int group) {
        return LogSegments.firstIndexIn(segments(group));
    }

    /**
     * The newest members of the cluster that this server has stored, with their addresses.
     *
     * @throws HedgerowException INPUT_OUTPUT or CORRUPT
     */
    public Map<InstanceId, String> members() {
        var members = new LinkedHashMap<InstanceId, String>();
        for (RaftPeer peer : configuration(RaftGroups.SYSTEM).members()) {
            members.put(new InstanceId(peer.getId().toString()), peer.getAddress());
        }
        return members;
    }

    /** The size of the files of a group. Files that are deleted meanwhile count as empty. */
    long bytes(int group) {
        File[] files = segments(group).toFile().listFiles();
        return files == null ? 0 : Arrays.stream(files).mapToLong(File::length).sum();
    }

    UUID id(int group) {
        return new UUID(
                options.group().getMostSignificantBits(),
                options.group().getLeastSignificantBits() + group);
    }

    Path folder(int group) {
        return group == RaftGroups.SYSTEM
                ? options.folder()
                : options.folder().resolveSibling(options.folder().getFileName() + "-" + group);
    }

    ConfigurationFile configuration(int group) {
        return new ConfigurationFile(storage(group));
    }

    Path segments(int group) {
        return storage(group).resolve("current");
    }

    private Path storage(int group) {
        return folder(group).resolve(id(group).toString());
    }
}
