package dev.hedgerow.raft;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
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
     * {@link LogRetention} counts only the entries of one process, so the log of a server that
     * often restarts would grow without limit.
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
        return segmentsIn(folder).stream().mapToLong(LogSegments::firstIndex).min();
    }

    /** The index of the newest entry, or -1. */
    static long lastIndexIn(Path folder) {
        for (LogSegmentPath segment : segmentsIn(folder).reversed()) {
            List<TermIndex> entries = entries(segment);
            if (!entries.isEmpty()) {
                return entries.getLast().getIndex();
            }
        }
        return RaftLog.INVALID_LOG_INDEX;
    }

    /** Fails with CORRUPT if entries between the store and the log are missing. */
    static void requireContinues(Path folder, long applied) {
        long first = firstIndexIn(folder).orElse(0);
        if (first > applied + 1) {
            throw CommitMark.corrupt(
                    "The database has applied Raft log entries up to %d, but the log in %s begins at %d: database or log files are missing or old"
                            .formatted(applied, folder, first));
        }
    }

    /**
     * Reads all entries in order.
     *
     * @throws HedgerowException CORRUPT with the name of a damaged file, or of the file after a gap
     */
    static void readAll(Path folder, Consumer<LogEntryProto> visitor) {
        var next = new AtomicLong(firstIndexIn(folder).orElse(0));
        for (LogSegmentPath segment : segmentsIn(folder)) {
            if (firstIndex(segment) != next.get()) {
                throw CommitMark.corrupt(
                        "The Raft log lacks the entries from %d, before %s"
                                .formatted(next.get(), segment.getPath()));
            }
            read(
                    segment,
                    entry -> {
                        next.incrementAndGet();
                        visitor.accept(entry);
                    });
        }
    }

    /** The segments in the order of their entries; empty if the folder does not exist. */
    private static List<LogSegmentPath> segmentsIn(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(LogSegmentPath::matchLogSegment)
                    .filter(Objects::nonNull)
                    .sorted(Comparator.comparingLong(LogSegments::firstIndex))
                    .toList();
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "%s could not be read".formatted(folder));
        }
    }

    /** Ratis names its files {@code log_FIRST-LAST} and {@code log_inprogress_FIRST}. */
    private static long firstIndex(LogSegmentPath segment) {
        String name = String.valueOf(segment.getPath().getFileName());
        return Long.parseLong(name.substring(name.lastIndexOf('_') + 1).split("-", 2)[0]);
    }

    private static List<TermIndex> entries(LogSegmentPath segment) {
        var entries = new ArrayList<TermIndex>();
        read(segment, entry -> entries.add(TermIndex.valueOf(entry)));
        return entries;
    }

    private static void read(LogSegmentPath segment, Consumer<LogEntryProto> visitor) {
        try {
            LogSegment.readSegmentFile(
                    segment.getPath().toFile(),
                    segment.getStartEnd(),
                    RatisSettings.APPEND_MAX,
                    CorruptionPolicy.EXCEPTION,
                    null,
                    visitor);
        } catch (IOException | IllegalStateException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.CORRUPT,
                    "The Raft log file %s is damaged (%s). %s"
                            .formatted(segment.getPath(), e.getMessage(), CommitMark.REMEDY));
        }
    }
}
