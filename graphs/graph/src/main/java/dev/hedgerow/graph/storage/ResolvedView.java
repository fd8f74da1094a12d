package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Segment;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * A resolved address: a branch, and the timestamp up to which it is read.
 *
 * @param at not later than the timestamp of the reader that resolved it
 */
public record ResolvedView(BranchRecord branch, CommitTimestamp at) {
    /** A time without a zone includes its whole minute, which may not be over; see ViewTime. */
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** A date includes its whole day. */
    private static final Duration DAY = Duration.ofDays(1);

    private static final int LOG_PAGE = 100;

    /**
     * Resolves an address.
     *
     * @param now a reader of the newest state
     */
    public static ResolvedView resolve(Reader now, GraphContext context, ViewAddress address) {
        return exact(now, context, address).readable(now, context);
    }

    /**
     * Resolves an address for reading. A commit is read as late as possible, because index
     * backfills add entries after it without a commit of their own.
     */
    public static ResolvedView forReading(Reader now, GraphContext context, ViewAddress address) {
        ResolvedView exact = exact(now, context, address);
        return (address instanceof ViewAddress.AtCommit
                        || address instanceof ViewAddress.Ancestor
                        || address instanceof ViewAddress.Abbreviated)
                ? exact.newest(now, context)
                : exact.readable(now, context);
    }

    /** This view, or the same state at a later timestamp if this one is before the horizon. */
    public ResolvedView readable(Reader now, GraphContext context) {
        return at.equals(now.stamp()) || !GraphKeys.scope(now, context.id()).horizon().isAfter(at)
                ? this
                : newest(now, context);
    }

    /**
     * The same state at the newest timestamp that the store keeps; this view if it keeps none. A
     * state lasts until the next commit of its branch, so a tag, fork point, merge base or release
     * keeps its commit readable by protecting any timestamp of that interval
     * (docs/internals/graphs.md).
     */
    private ResolvedView newest(Reader now, GraphContext context) {
        Segment lineage = context.lineage(branch, now.stamp());
        boolean isInherited =
                branch.fork().filter(fork -> fork.base().upTo().isAfter(at)).isPresent();
        long owner = isInherited ? lineage.asOf(at).branch() : branch.number();
        CommitTimestamp until =
                unchangedUntil(now, new BranchKeys(context.id(), owner), at)
                        .min(lineage.upTo(owner));
        return new ResolvedView(
                branch,
                GraphKeys.scope(now, context.id()).newestReadable(now, at, until).orElse(at));
    }

    /** The last timestamp at which the branch has the state that it has at the given one. */
    public static CommitTimestamp unchangedUntil(Reader now, BranchKeys keys, CommitTimestamp at) {
        return now.scan(keys.log().after(keys.commit(at)), 1, Reader.Direction.ASCENDING).stream()
                .findFirst()
                .map(next -> new CommitTimestamp(next.stamp().value() - 1))
                .orElse(now.stamp());
    }

    /** The commit that an address names. A complete commit id is returned without a read. */
    public static CommitTimestamp commit(Reader now, GraphContext context, ViewAddress address) {
        return address instanceof ViewAddress.AtCommit(CommitTimestamp commit)
                ? commit
                : ancestor(now, context, new ViewAddress.Ancestor(address, 0));
    }

    private static CommitTimestamp ancestor(
            Reader now, GraphContext context, ViewAddress.Ancestor address) {
        ResolvedView view = exact(now, context, address.of());
        int remaining = address.steps() + 1;
        for (Segment segment = context.lineage(view.branch, view.at);
                segment != null;
                segment = segment.base()) {
            var keys = new BranchKeys(context.id(), segment.branch());
            KeyRange range = keys.log().before(keys.commit(segment.upTo().min(view.at).next()));
            while (true) {
                List<Reader.Entry> page =
                        now.scan(range, Math.min(remaining, LOG_PAGE), Reader.Direction.DESCENDING);
                if (page.isEmpty()) {
                    break;
                }
                remaining -= page.size();
                if (remaining == 0) {
                    return CommitCodec.stamp(page.getLast().key());
                }
                range = range.before(page.getLast().key());
            }
        }
        throw HedgerowException.of(
                Failure.COMMIT_NOT_FOUND,
                "Unknown revision '%s': the log of '%s' ends at %2$s~%d"
                        .formatted(
                                address, address.of(), Math.max(0, address.steps() - remaining)));
    }

    private static ViewAddress expanded(
            Reader now, GraphId graph, ViewAddress.Abbreviated address) {
        var main = new BranchKeys(graph, BranchRecord.MAIN);
        List<CommitTimestamp> commits =
                CommitTimestamp.expand(
                                address.id(),
                                BranchRecord.read(now, graph, Branch.MAIN).created(),
                                now.stamp())
                        .filter(each ->
                                now.get(main.commit(each)).isPresent()
                                        || now.get(GraphKeys.commitBranch(graph, each)).isPresent())
                        .toList();
        if (commits.isEmpty()) {
            throw noCommit(address.id());
        }
        if (commits.size() > 1) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The commit id %s is ambiguous: use one of %s"
                            .formatted(address.id(), commits));
        }
        return address.branch()
                .<ViewAddress>map(name -> new ViewAddress.AtTimestamp(name, commits.getFirst()))
                .orElseGet(() -> new ViewAddress.AtCommit(commits.getFirst()));
    }

    private static ResolvedView exact(Reader now, GraphContext context, ViewAddress address) {
        GraphId graph = context.id();
        return switch (address) {
            case ViewAddress.Ancestor ancestor ->
                    exact(now, context, new ViewAddress.AtCommit(ancestor(now, context, ancestor)));
            case ViewAddress.Abbreviated id -> exact(now, context, expanded(now, graph, id));
            case ViewAddress.Head head ->
                    new ResolvedView(BranchRecord.readable(now, graph, head.branch()), now.stamp());
            case ViewAddress.AtCommit atCommit -> ofCommit(now, graph, atCommit.commit());
            case ViewAddress.AtTime at -> {
                BranchRecord branch = BranchRecord.readable(now, graph, at.branch());
                CommitTimestamp stamp = stamp(now, at.time(), context.environment().clock());
                Optional<OriginIndex> pulled =
                        OriginIndex.of(now, graph).filter(_ -> at.branch().equals(Branch.MAIN));
                if (pulled.isPresent()) {
                    yield new ResolvedView(
                            branch,
                            pulled.get()
                                    .floor(CommitTimestamp.endOf(at.time()))
                                    .orElseThrow(() ->
                                            HedgerowException.of(
                                                    Failure.COMMIT_NOT_FOUND,
                                                    "The clone has no commit up to %s: choose a later time, or send the request to its origin server"
                                                            .formatted(at.time()))));
                }
                checkExists(now, graph, stamp);
                yield new ResolvedView(branch, stamp);
            }
            case ViewAddress.AtTimestamp at ->
                    new ResolvedView(
                            BranchRecord.readable(now, graph, at.branch()),
                            at.timestamp().min(now.stamp()));
        };
    }

    /** A local id comes first, because the server itself addresses states by those. */
    private static ResolvedView ofCommit(Reader now, GraphId graph, CommitTimestamp commit) {
        try {
            return new ResolvedView(branchOf(now, graph, commit), commit);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.COMMIT_NOT_FOUND) {
                throw e;
            }
            CommitTimestamp at =
                    OriginIndex.of(now, graph)
                            .flatMap(index -> index.exactly(commit))
                            .orElseThrow(() -> e);
            return new ResolvedView(BranchRecord.read(now, graph, Branch.MAIN), at);
        }
    }

    private static CommitTimestamp stamp(Reader now, Instant time, Clock clock) {
        Instant present = clock.instant();
        boolean endsADay = time.plusMillis(1).truncatedTo(ChronoUnit.DAYS).isAfter(time);
        if (time.isAfter(present.plus(endsADay ? DAY : MINUTE))) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "%s is in the future: the current time is %s"
                            .formatted(time, present.truncatedTo(ChronoUnit.SECONDS)));
        }
        return CommitTimestamp.endOf(time).min(now.stamp());
    }

    /** Fails for a time before the graph was created. Its first commit is that of main. */
    private static void checkExists(Reader now, GraphId graph, CommitTimestamp at) {
        CommitTimestamp created = BranchRecord.read(now, graph, Branch.MAIN).created();
        if (created.isAfter(at)) {
            throw HedgerowException.of(
                    Failure.COMMIT_NOT_FOUND,
                    "The graph did not exist at %s: it was created at %s"
                            .formatted(
                                    at.instant(),
                                    created.instant().truncatedTo(ChronoUnit.SECONDS)));
        }
    }

    /**
     * The branch a commit was made on. A deleted one counts while a tag or branch inherits the
     * commit.
     */
    public static BranchRecord branchOf(Reader now, GraphId graph, CommitTimestamp commit) {
        if (!commit.isAfter(now.stamp())) {
            var main = BranchRecord.read(now, graph, Branch.MAIN);
            if (now.get(new BranchKeys(graph, main.number()).commit(commit)).isPresent()) {
                return main;
            }
            Optional<BranchRecord> branch =
                    now.get(GraphKeys.commitBranch(graph, commit))
                            .flatMap(entry ->
                                    RetainedBranches.find(now, graph, entry.tuple().number(0)))
                            .filter(each ->
                                    RetainedBranches.isInherited(
                                            now, graph, each.number(), commit));
            if (branch.isPresent()) {
                return branch.get();
            }
        }
        throw noCommit(commit.toString());
    }

    private static HedgerowException noCommit(String commit) {
        return HedgerowException.of(
                Failure.COMMIT_NOT_FOUND,
                "The graph has no commit %s, or its branch was deleted".formatted(commit));
    }
}
