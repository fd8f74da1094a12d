package dev.hedgerow.raft;

import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.storage.RaftStorage;

/** Fits the files of a log to its store, before Ratis opens them. */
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

    /**
     * Deletes the oldest files until about this size is left, if the store has their entries.
     * {@link LogRetention} counts only the entries of one process, so the log of a node that often
     * restarts would grow without limit.
     */
    static void trim(RaftStorage storage, TermIndex applied, long bytesMax) throws IOException {
        List<LogSegmentPath> segments = LogSegmentPath.getLogSegmentPaths(storage);
        long left = 0;
        for (LogSegmentPath segment : segments) {
            left += Files.size(segment.getPath());
        }
        // the start of the next file is known also if that one is still open
        for (int i = 0; i + 1 < segments.size(); i++) {
            Path oldest = segments.get(i).getPath();
            left -= Files.size(oldest);
            if (left < bytesMax + LogRetention.PART_BYTES
                    || firstIndex(segments.get(i + 1)) > applied.getIndex()) {
                return;
            }
            Files.delete(oldest);
        }
    }

    /** The index of the oldest entry; empty if the folder has no segment or does not exist. */
    static OptionalLong firstIndexIn(Path folder) {
        if (!Files.isDirectory(folder)) {
            return OptionalLong.empty();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(LogSegmentPath::matchLogSegment)
                    .filter(Objects::nonNull)
                    .mapToLong(LogSegments::firstIndex)
                    .min();
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "%s could not be read".formatted(folder));
        }
    }

    /** Ratis names its files {@code log_FIRST-LAST} and {@code log_inprogress_FIRST}. */
    private static long firstIndex(LogSegmentPath segment) {
        String name = String.valueOf(segment.getPath().getFileName());
        return Long.parseLong(name.substring(name.lastIndexOf('_') + 1).split("-", 2)[0]);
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
