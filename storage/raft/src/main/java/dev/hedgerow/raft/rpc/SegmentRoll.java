package dev.hedgerow.raft.rpc;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;

/**
 * Closes the open segment of a log, as Apache Ratis 3.3.0 does when it is full. Ratis deletes only
 * closed segments, and has no public method for this (docs/internals/store.md).
 */
public final class SegmentRoll {
    private static final String PACKAGE = "raftlog.segmented.";
    private static final Field CACHE = RatisInternals.field(PACKAGE + "SegmentedRaftLog", "cache");
    private static final Field WORKER =
            RatisInternals.field(PACKAGE + "SegmentedRaftLog", "fileLogWorker");
    private static final Method OPEN_SEGMENT =
            RatisInternals.find(PACKAGE + "SegmentedRaftLogCache", "getOpenSegment");
    private static final Method ROLL_CACHE =
            RatisInternals.find(
                    PACKAGE + "SegmentedRaftLogCache", "rollOpenSegment", boolean.class);
    private static final Method ROLL_FILE =
            RatisInternals.find(
                    PACKAGE + "SegmentedRaftLogWorker", "rollLogSegment", LogSegment.class);
    private static final Method ENTRIES =
            RatisInternals.find(PACKAGE + "LogSegment", "numOfEntries");

    private SegmentRoll() {}

    /** Returns the index of the last entry in a closed segment, or -1. */
    public static long roll(RaftLog log) {
        try (var _ = ((SegmentedRaftLog) log).writeLock()) {
            Object cache = CACHE.get(log);
            Object open = OPEN_SEGMENT.invoke(cache);
            if (open != null && (int) ENTRIES.invoke(open) > 0) {
                ROLL_CACHE.invoke(cache, true);
                ROLL_FILE.invoke(WORKER.get(log), open);
            }
            var last = log.getLastEntryTermIndex();
            return last == null ? RaftLog.INVALID_LOG_INDEX : last.getIndex();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(RatisInternals.UNSUPPORTED, e);
        }
    }
}
