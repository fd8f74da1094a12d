package dev.hedgerow.raft;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.raft.rpc.PeerRpcType;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** The settings of Apache Ratis, most of which differ from its defaults. */
final class RatisSettings {
    /** A larger entry makes the leader step down. */
    static final int ENTRY_BYTES_MAX = 1 << 20;

    static final SizeInBytes APPEND_MAX = SizeInBytes.valueOf(3 * ENTRY_BYTES_MAX / 2);
    private static final SizeInBytes WRITE_BUFFER = SizeInBytes.valueOf("2MB");
    private static final SizeInBytes SEGMENT = SizeInBytes.valueOf("8MB");
    private static final SizeInBytes CACHE = SizeInBytes.valueOf("16MB");

    /** Each term begins a segment, and the first entry waits until so many zeros are synced. */
    private static final SizeInBytes PREALLOCATED = SizeInBytes.valueOf("256KB");

    /** After so many entries the log drops what it does not need any more. */
    private static final int TRUNCATE_ENTRIES = 64;

    /**
     * A follower sees after one to two of these times that its leader is lost. Pauses of a process
     * are shorter.
     */
    private static final TimeDuration ELECTION_MIN =
            TimeDuration.valueOf(600, TimeUnit.MILLISECONDS);

    private static final TimeDuration ELECTION_MAX =
            TimeDuration.valueOf(900, TimeUnit.MILLISECONDS);

    /**
     * A server that starts does not know of a leader; if there is one, the others refuse to vote.
     */
    private static final TimeDuration FIRST_MIN = TimeDuration.valueOf(150, TimeUnit.MILLISECONDS);

    private static final TimeDuration FIRST_MAX = TimeDuration.valueOf(400, TimeUnit.MILLISECONDS);

    /** How long a new server can take for its first entries, also on a busy machine. */
    private static final TimeDuration STAGING_MAX = TimeDuration.valueOf(20, TimeUnit.SECONDS);

    /** Ratis closes itself after a longer pause of the process, and the server would not notice. */
    private static final TimeDuration PAUSE_MAX = TimeDuration.valueOf(36_500, TimeUnit.DAYS);

    /**
     * How long a leader that has lost its majority starts no election. If only it has the newest
     * entry, no other server can win one meanwhile.
     */
    private static final TimeDuration STEP_DOWN_WAIT =
            TimeDuration.valueOf(1_500, TimeUnit.MILLISECONDS);

    /** No request is repeated, so answers need not be kept. */
    private static final TimeDuration ANSWERS_KEPT = TimeDuration.valueOf(5, TimeUnit.SECONDS);

    private RatisSettings() {}

    static RaftProperties of(RaftGroupOptions options) {
        var properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(options.folder().toFile()));
        RaftConfigKeys.Rpc.setType(properties, new PeerRpcType());
        log(properties);
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, ELECTION_MIN);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, ELECTION_MAX);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, FIRST_MIN);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, FIRST_MAX);
        RaftServerConfigKeys.setStagingTimeout(properties, STAGING_MAX);
        RaftServerConfigKeys.setCloseThreshold(properties, PAUSE_MAX);
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, STEP_DOWN_WAIT);
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, ANSWERS_KEPT);
        return properties;
    }

    /**
     * Reads the settings as a server does. Ratis ignores keys that it does not know, and accepts
     * combinations that lose acknowledged entries or end each leadership.
     *
     * @throws HedgerowException INTERNAL
     */
    static void check(RaftProperties used) {
        long appendMax = RaftServerConfigKeys.Log.Appender.bufferByteLimit(used).getSize();
        require(
                !RaftServerConfigKeys.Log.unsafeFlushEnabled(used)
                        && !RaftServerConfigKeys.Log.asyncFlushEnabled(used),
                "wait for the sync of each entry");
        require(
                !RaftServerConfigKeys.Log.logMetadataEnabled(used),
                "write no entries with the commit index");
        require(
                !RaftServerConfigKeys.Log.Appender.installSnapshotEnabled(used),
                "leave copies of the store to Hedgerow");
        require(
                RaftServerConfigKeys.Log.purgeUptoSnapshotIndex(used)
                        && RaftServerConfigKeys.Log.purgeGap(used) == 1,
                "drop entries also while a member is down");
        require(
                ENTRY_BYTES_MAX < appendMax
                        && appendMax < RaftServerConfigKeys.Log.writeBufferSize(used).getSize(),
                "have buffers for the largest entry");
    }

    private static void require(boolean holds, String duty) {
        if (!holds) {
            throw HedgerowException.of(
                    Failure.INTERNAL,
                    "The Raft library Apache Ratis must %s, but is not configured to: use the unmodified libraries shipped with Hedgerow"
                            .formatted(duty));
        }
    }

    private static void log(RaftProperties properties) {
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, TRUNCATE_ENTRIES);
        // an entry counts only after its sync, whatever the defaults of a later version are
        RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
        RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
        // one sync for each entry instead of two; followers get the commit index anyway
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, WRITE_BUFFER);
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SEGMENT);
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, PREALLOCATED);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, CACHE);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        // one request at a time appends, so Ratis need not queue them
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, APPEND_MAX);
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, false);
    }
}
