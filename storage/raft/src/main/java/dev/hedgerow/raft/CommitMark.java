package dev.hedgerow.raft;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * A lower bound of this server's commit index in one group, which outlives the process. Raft
 * assumes that a server keeps what it has acknowledged (Ongaro and Ousterhout, section 5.4). One
 * that has lost entries can elect a leader without them, so it must stop instead. The mark detects
 * lost log files; what other members know about this server detects a data directory that was
 * replaced by an older copy, mark included.
 *
 * <p>The file is beside the log's directory, and has the index and its complement. It is not
 * synced, because an older or unreadable mark is still a lower bound.
 */
final class CommitMark {

    /** What an operator does with a member whose log cannot be used. */
    static final String REMEDY =
            "Remove this member with 'hedgerow cluster remove' on another one, and let it join again with an empty data directory. If no majority is left, see 'hedgerow cluster recover --help'";

    private static final int BYTES = 2 * Long.BYTES;

    private final Path folder;
    private final Path file;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile long index;

    /**
     * @param folder of the group's log
     */
    CommitMark(Path folder) {
        this.folder = folder;
        file = folder.resolveSibling(folder.getFileName() + ".committed");
        index = read();
    }

    private long read() {
        try {
            var in = ByteBuffer.wrap(Files.exists(file) ? Files.readAllBytes(file) : new byte[0]);
            return in.remaining() == BYTES && in.getLong(0) == ~in.getLong(Long.BYTES)
                    ? in.getLong(0)
                    : RaftLog.INVALID_LOG_INDEX;
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "%s could not be read".formatted(file));
        }
    }

    /** Records that this server has known this entry as committed. */
    void raise(long committed) {
        lock.lock();
        try {
            if (committed > index) {
                index = committed;
                // unlike a channel, it is not closed by an interrupt
                try (var out = new RandomAccessFile(file.toFile(), "rw")) {
                    out.write(
                            ByteBuffer.allocate(BYTES)
                                    .putLong(committed)
                                    .putLong(~committed)
                                    .array());
                }
            }
        } catch (IOException _) {
            // the older mark stays valid, and the log reports a disk that fails
        } finally {
            lock.unlock();
        }
    }

    /**
     * Checks the files of a stopped group.
     *
     * @param current the directory of the segments
     * @param applied the newest entry in the store
     * @throws HedgerowException CORRUPT if entries or the vote are missing
     */
    void checkFiles(Path current, long applied) {
        requireUpTo(Math.max(applied, LogSegments.lastIndexIn(current)));
        if (index >= 0 && !Files.exists(current.resolve("raft-meta"))) {
            throw corrupt(
                    "%s is missing, so this member could vote twice"
                            .formatted(current.resolve("raft-meta")));
        }
        LogSegments.requireContinues(current, applied);
    }

    private void requireUpTo(long last) {
        if (last < index) {
            throw corrupt(
                    "The log in %s ends at entry %d, but this member had committed entry %d: its data directory went back to an older copy, or has lost files"
                            .formatted(folder, last, index));
        }
    }

    /**
     * Checks a request of the leader before Ratis acts on it.
     *
     * @throws HedgerowException CORRUPT if this server has lost entries, or the leader has
     */
    void checkRequest(AppendEntriesRequestProto request, RaftServer.Division group) {
        RaftLog log = group.getRaftLog();
        // a deposed leader can have entries that were never committed
        if (!log.isOpened() || request.getLeaderTerm() < group.getInfo().getCurrentTerm()) {
            return;
        }
        for (CommitInfoProto known : request.getCommitInfosList()) {
            if (known.getServer().getId().equals(group.getId().toByteString())
                    && known.getCommitIndex() > log.getLastCommittedIndex()) {
                long last = Math.max(log.getNextIndex() - 1, log.getSnapshotIndex());
                if (known.getCommitIndex() > last) {
                    raise(known.getCommitIndex());
                    requireUpTo(last);
                }
            }
        }
        if (request.hasPreviousLog()) {
            requireSame(TermIndex.valueOf(request.getPreviousLog()), group);
        }
        request.getEntriesList().forEach(entry -> requireSame(TermIndex.valueOf(entry), group));
    }

    private void requireSame(TermIndex leaders, RaftServer.Division group) {
        RaftLog log = group.getRaftLog();
        if (leaders.getIndex() > Math.max(index, log.getLastCommittedIndex())) {
            return;
        }
        TermIndex own = log.getTermIndex(leaders.getIndex());
        if (own != null && !own.equals(leaders)) {
            throw HedgerowException.of(
                    Failure.CORRUPT,
                    "The leader would overwrite the committed entry %d in %s (term %d) with one of term %d: the other members have lost acknowledged writes, probably because a data directory was restored. Keep this directory; 'hedgerow cluster recover' reads the writes from it"
                            .formatted(own.getIndex(), folder, own.getTerm(), leaders.getTerm()));
        }
    }

    static HedgerowException corrupt(String finding) {
        return HedgerowException.of(Failure.CORRUPT, finding + ". " + REMEDY);
    }
}
