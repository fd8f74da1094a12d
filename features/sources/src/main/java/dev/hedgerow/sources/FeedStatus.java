package dev.hedgerow.sources;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.sources.SourceStore.Heartbeat;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a follower tells the other servers about its feed: whether it is behind, and why. It writes
 * when that changes, and otherwise every ten seconds. No clock of the database is involved.
 */
final class FeedStatus {
    /** A shorter lag is normal, and not reported. */
    static final Duration LAG_MAX = Duration.ofSeconds(5);

    static final Duration HEARTBEAT = Duration.ofSeconds(10);

    /** The head of the log at a time. */
    private record Probe(long head, Instant time) {}

    private final SourceContext context;
    private final String slot;
    private Heartbeat last;
    private Optional<Probe> probe = Optional.empty();

    /** A feed that no server has followed for a while stays behind until it has caught up. */
    FeedStatus(SourceContext context, String slot) {
        this.context = context;
        this.slot = slot;
        Optional<Heartbeat> stored = context.read(now -> SourceStore.HEARTBEAT.find(now, slot));
        this.last =
                new Heartbeat(
                        Instant.EPOCH,
                        0,
                        stored.flatMap(each ->
                                each.behindSince()
                                        .or(() ->
                                                Optional.of(each.time())
                                                        .filter(at ->
                                                                isSilent(at, context.now())))),
                        Optional.empty(),
                        Map.of(),
                        Optional.empty());
    }

    static boolean isSilent(Instant heard, Instant now) {
        return heard.plus(HEARTBEAT.multipliedBy(2)).isBefore(now);
    }

    boolean hasProblem() {
        return last.problem().isPresent();
    }

    void unreadable(String problem, Map<String, String> delayed) {
        probe = Optional.empty();
        var _ =
                write(
                        last.retainedBytes(),
                        last.behindSince().or(() -> Optional.of(context.now())),
                        Optional.of(problem),
                        delayed,
                        0);
    }

    /**
     * @param position how far the log is applied; empty if no graph waits for it
     * @param releasable how far the follower wants to release the log
     * @return whether {@code releasable} is stored, so that the follower may release the log
     */
    boolean report(
            Optional<ChangeLog.Extent> extent,
            Optional<Long> position,
            Map<String, String> delayed,
            long releasable) {
        return write(
                extent.map(ChangeLog.Extent::retainedBytes).orElse(0L),
                extent.flatMap(each -> behindSince(each.head(), position)),
                Optional.empty(),
                delayed,
                releasable);
    }

    /**
     * A feed that is behind stays so until it reaches a sampled head of the log within {@link
     * #LAG_MAX}.
     */
    private Optional<Instant> behindSince(long head, Optional<Long> position) {
        Optional<Instant> since =
                probe.isEmpty()
                        ? last.behindSince()
                        : probe.map(Probe::time).filter(time -> context.hasPassed(LAG_MAX, time));
        if (probe.isEmpty() || position.isEmpty() || position.get() >= probe.get().head()) {
            probe = Optional.of(new Probe(head, context.now()));
            return since;
        }
        return since.or(last::behindSince);
    }

    private boolean write(
            long retainedBytes,
            Optional<Instant> behindSince,
            Optional<String> problem,
            Map<String, String> delayed,
            long releasable) {
        if (!context.hasPassed(HEARTBEAT, last.time())
                && List.of(behindSince, problem, delayed)
                        .equals(List.of(last.behindSince(), last.problem(), last.delayed()))) {
            return false;
        }
        last =
                context.core()
                        .store()
                        .transact(tx -> {
                            var next =
                                    new Heartbeat(
                                            context.now(),
                                            retainedBytes,
                                            behindSince,
                                            problem,
                                            delayed,
                                            Optional.of(
                                                    Math.max(
                                                            releasable,
                                                            SourceStore.released(tx, slot))));
                            return SourceStore.FEED.find(tx, slot).isPresent()
                                    ? SourceStore.HEARTBEAT.put(tx, slot, next)
                                    : next;
                        });
        return true;
    }

    void warn(List<String> warnings) {
        if (context.read(now -> SourceStore.FEED.find(now, slot))
                .filter(each -> !each.warnings().equals(Optional.of(warnings)))
                .isPresent()) {
            context.write(tx -> SourceStore.warn(tx, slot, warnings));
        }
    }
}
