package dev.hedgerow.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.storage.RaftStorage;

/** Fits the files of a log to a store that was copied from another node. */
final class LogSegments {
    private LogSegments() {}

    /**
     * Deletes the log unless it has the newest entry of the store, or begins after it (Ongaro and
     * Ousterhout, figure 13, rules 6 and 7). Ratis 3.3.0 would keep its open segment, and then
     * refuse every entry because of the gap.
     */
    static void discardUnlessContinues(RaftStorage storage, TermIndex applied) throws IOException {
        List<LogSegmentPath> segments = LogSegmentPath.getLogSegmentPaths(storage);
        for (LogSegmentPath segment : segments.reversed()) {
            List<TermIndex> entries = entries(segment);
            if (entries.contains(applied)) {
                return;
            }
            if (!entries.isEmpty() && entries.getFirst().getIndex() <= applied.getIndex()) {
                // the newest first, so that the next start continues after a crash
                for (LogSegmentPath each : segments.reversed()) {
                    Files.delete(each.getPath());
                }
                return;
            }
        }
    }

    private static List<TermIndex> entries(LogSegmentPath segment) throws IOException {
        var entries = new ArrayList<TermIndex>();
        LogSegment.readSegmentFile(
                segment.getPath().toFile(),
                segment.getStartEnd(),
                RatisSettings.APPEND_MAX,
                CorruptionPolicy.EXCEPTION,
                null,
                entry -> entries.add(TermIndex.valueOf(entry)));
        return entries;
    }
}
