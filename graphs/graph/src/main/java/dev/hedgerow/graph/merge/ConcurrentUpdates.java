package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.branch.VersionVector;
import dev.hedgerow.graph.merge.UpdateLog.Update;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Sizes;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import dev.hedgerow.store.Reader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What two sides have done since their base, as far as their rows cannot show it: two branches that
 * each take 1 from 5 look like two that each write 4.
 *
 * <p>Commits with one {@linkplain Commit.Derivation#identity identity} make the same update, and a
 * revert takes it back. One that both sides have made, or both have taken back, is <i>shared</i>,
 * and the others are <i>rivals</i>.
 *
 * <p>The logs are read when the first question is asked, which most merges never do. Not
 * thread-safe.
 */
final class ConcurrentUpdates {
    private static final int UPDATE_BYTES = 200;
    private static final int ROW_BYTES = 32;

    /** Passes the updates of a side. It can be called several times. */
    interface Side extends Consumer<Consumer<Update>> {}

    private final UpdateLog log;
    private final Side ours;
    private final Side theirs;

    private @Nullable List<Update> rivals;
    private final List<Update> shared = new ArrayList<>();

    /** By the type and the name of a property, the rows in which a rival has computed it. */
    private final Map<List<Object>, SeenRefs> computed = new HashMap<>();

    private final Map<Integer, Map<Ref, List<Update>>> sharedRows = new HashMap<>();

    /** The commits of each side that make or take back one update. */
    private record Tally(List<Update> ours, List<Update> theirs) {
        Stream<Update> all() {
            return Stream.concat(ours.stream(), theirs.stream());
        }

        /**
         * 1 if a side has made the update, -1 if it has taken it back. A repetition adds nothing.
         */
        static int net(List<Update> side) {
            side.sort(Comparator.comparing(each -> each.commit().id()));
            int net = 0;
            for (Update each : side) {
                net = Integer.signum(net + Long.signum(each.derivation().identity()));
            }
            return net;
        }
    }

    ConcurrentUpdates(UpdateLog log, Side ours, Side theirs) {
        this.log = log;
        this.ours = ours;
        this.theirs = theirs;
    }

    /** The updates of two states, without those that both contain. */
    static ConcurrentUpdates between(UpdateLog log, VersionVector ours, VersionVector theirs) {
        return new ConcurrentUpdates(
                log,
                updates -> log.each(ours, theirs, updates),
                updates -> log.each(theirs, ours, updates));
    }

    /** For a merge whose base is one of its sides, and for an import. */
    static ConcurrentUpdates none(GraphContext context, Reader now) {
        return new ConcurrentUpdates(new UpdateLog(context, now, _ -> now), _ -> {}, _ -> {});
    }

    UpdateLog log() {
        return log;
    }

    private List<Update> rivals() {
        if (rivals == null) {
            var found = new ArrayList<Update>();
            var picked = new HashSet<Long>();
            for (Tally tally : tallies()) {
                int net = Tally.net(tally.theirs());
                if (net != Tally.net(tally.ours())) {
                    tally.all().forEach(found::add);
                } else if (net != 0) {
                    shared.add(tally.theirs().getLast());
                    // A side that has picked a merge commit has all that it brought.
                    tally.all()
                            .filter(Update::isMerge)
                            .flatMap(merge -> log.broughtBy(merge).stream())
                            .forEach(each -> picked.add(each.derivation().identity()));
                }
            }
            found.removeIf(each ->
                    each.derivation().computed().isEmpty()
                            || picked.contains(each.derivation().identity()));
            rivals = found;
        }
        return rivals;
    }

    /** A commit that writes constants matters only if another one repeats it. */
    private Collection<Tally> tallies() {
        var tallies = new TreeMap<Long, Tally>();
        Predicate<Update> isDerived =
                each -> each.isRepetition() || !each.derivation().computed().isEmpty();
        count(tallies, isDerived);
        if (tallies.values().stream().flatMap(Tally::all).anyMatch(Update::isRepetition)) {
            count(
                    tallies,
                    isDerived
                            .negate()
                            .and(each -> tallies.containsKey(each.commit().id().value())));
        }
        return tallies.values();
    }

    private void count(Map<Long, Tally> tallies, Predicate<Update> counts) {
        for (boolean isOurs : List.of(true, false)) {
            (isOurs ? ours : theirs)
                    .accept(update -> {
                        if (counts.test(update)) {
                            Sizes.charge(UPDATE_BYTES + update.entry().value().length);
                            Tally tally =
                                    tallies.computeIfAbsent(
                                            Math.abs(update.derivation().identity()),
                                            _ -> new Tally(new ArrayList<>(), new ArrayList<>()));
                            (isOurs ? tally.ours() : tally.theirs()).add(update);
                        }
                    });
        }
    }

    /** Whether a rival has computed any value from its old one. */
    boolean computesAny() {
        return !rivals().isEmpty();
    }

    /** Whether a rival has changed a row, and has computed this property from its old value. */
    boolean computes(Ref ref, EntityType type, String property) {
        return computesAny()
                && computed.computeIfAbsent(
                                List.of(type.number(), property), _ -> rows(type, property))
                        .contains(ref);
    }

    private SeenRefs rows(EntityType type, String property) {
        var rows = new SeenRefs();
        for (Update update : rivals()) {
            if (update.derivation().computes(property)
                    || formerName(update, type, property)
                            .filter(update.derivation()::computes)
                            .isPresent()) {
                log.eachRow(
                        update,
                        ref -> {
                            if (ref.type() == type.number() && rows.add(ref)) {
                                Sizes.charge(ROW_BYTES);
                            }
                        });
            }
        }
        return rows;
    }

    private Optional<String> formerName(Update update, EntityType type, String property) {
        return type.property(property)
                .filter(_ -> !OpenRow.isOpen(type))
                .flatMap(now ->
                        log.context()
                                .rows(update.commit().schemaVersion())
                                .schema()
                                .find(type.number())
                                .flatMap(then -> then.shape().find(now.number())))
                .map(Property::name);
    }

    /** The shared updates that have changed a row, each as theirs has made it. */
    List<Update> shared(Ref ref) {
        var _ = rivals();
        return sharedRows
                .computeIfAbsent(ref.type(), this::sharedRows)
                .getOrDefault(ref, List.of());
    }

    private Map<Ref, List<Update>> sharedRows(int type) {
        var rows = new HashMap<Ref, List<Update>>();
        for (Update update : shared) {
            log.eachRow(
                    update,
                    ref -> {
                        if (ref.type() == type) {
                            Sizes.charge(UPDATE_BYTES + Sizes.of(ref.tuple()));
                            rows.computeIfAbsent(ref, _ -> new ArrayList<>(1)).add(update);
                        }
                    });
        }
        return rows;
    }
}
