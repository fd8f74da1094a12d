package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.branch.VersionVector;
import dev.hedgerow.graph.merge.UpdateLog.Update;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.MigrationRecords;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Sizes;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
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
    static final int ROW_BYTES = 32;

    /** Passes the updates of a side. It can be called several times. */
    interface Side extends Consumer<Consumer<Update>> {}

    private final UpdateLog log;
    private final Side ours;
    private final Side theirs;
    private final Function<CommitTimestamp, Side> common;
    private final boolean isOneCommit;

    private @Nullable List<Update> rivals;
    private final List<Update> shared = new ArrayList<>();

    /** For each shared update that runs or reverts a migration, the same update of our side. */
    private final Map<Update, Update> ourRuns = new HashMap<>();

    private final Set<Long> picked = new HashSet<>();

    /** By the type and the name of a property, the rows in which a rival has computed it. */
    private final Map<List<Object>, SeenRefs> computed = new HashMap<>();

    private final Map<Integer, Map<Ref, List<Update>>> sharedRows = new HashMap<>();

    /**
     * The commits that make or take back one update: those of each side, and those that both
     * contain.
     */
    private record Tally(List<Update> ours, List<Update> theirs, List<Update> common) {
        Stream<Update> ofSides() {
            return Stream.concat(ours.stream(), theirs.stream());
        }

        /**
         * The commits of a side that have an effect. They make the update and take it back in turn.
         */
        List<Update> steps(List<Update> side) {
            var steps = new ArrayList<Update>();
            int state = 0;
            for (List<Update> part : List.of(common, side)) {
                steps.clear();
                part.sort(Comparator.comparing(each -> each.commit().id()));
                for (Update each : part) {
                    int next = Integer.signum(state + sign(each));
                    if (next != state) {
                        steps.add(each);
                    }
                    state = next;
                }
            }
            return steps;
        }
    }

    private static int sign(Update update) {
        return Long.signum(update.derivation().identity());
    }

    /**
     * @param common passes the commits that both sides contain, from a timestamp on
     * @param isOneCommit whether theirs is a commit that somebody applies now, whatever ours has
     *     made and taken back
     */
    private ConcurrentUpdates(
            UpdateLog log,
            Side ours,
            Side theirs,
            Function<CommitTimestamp, Side> common,
            boolean isOneCommit) {
        this.log = log;
        this.ours = ours;
        this.theirs = theirs;
        this.common = common;
        this.isOneCommit = isOneCommit;
    }

    /** The updates of two states, without those that both contain. */
    static ConcurrentUpdates between(UpdateLog log, VersionVector ours, VersionVector theirs) {
        return new ConcurrentUpdates(
                log,
                updates -> log.each(ours, theirs, updates),
                updates -> log.each(theirs, ours, updates),
                since -> updates -> log.eachSince(ours.common(theirs), since, updates),
                false);
    }

    /** For a cherry-pick or revert, whose base is the state before the update. */
    static ConcurrentUpdates against(
            UpdateLog log, VersionVector ours, VersionVector base, Update theirs) {
        return new ConcurrentUpdates(
                log,
                updates -> log.each(ours, base, updates),
                updates -> updates.accept(theirs),
                _ -> _ -> {},
                true);
    }

    /** For a merge whose base is one of its sides, and for an import. */
    static ConcurrentUpdates none(GraphContext context, Reader now) {
        return new ConcurrentUpdates(
                new UpdateLog(context, now, _ -> now), _ -> {}, _ -> {}, _ -> _ -> {}, false);
    }

    UpdateLog log() {
        return log;
    }

    private List<Update> rivals() {
        if (rivals == null) {
            var found = new ArrayList<Update>();

            tallies().forEach(tally -> divide(tally, found));
            found.removeIf(each ->
                    each.derivation().computed().isEmpty()
                            || picked.contains(each.derivation().identity()));
            rivals = found;
        }
        return rivals;
    }

    /** The steps with which both sides begin are shared. Of the others, each pair cancels out. */
    private void divide(Tally tally, List<Update> found) {
        List<Update> our = tally.steps(tally.ours());
        List<Update> their = tally.steps(tally.theirs());
        if (isOneCommit) {
            our = our.subList(our.size() - our.size() % 2, our.size());
        }
        int both =
                our.isEmpty() || their.isEmpty() || sign(our.getFirst()) != sign(their.getFirst())
                        ? 0
                        : Math.min(our.size(), their.size());
        if (both > 0 && isMigration(tally)) {
            // The records of the sides tell whether this first step still holds.
            shared.add(their.getFirst());
            ourRuns.put(their.getFirst(), our.getFirst());
        } else {
            shared.addAll(their.subList(0, both));
        }
        if ((our.size() - both) % 2 + (their.size() - both) % 2 > 0) {
            tally.ofSides().forEach(found::add);
        }
        if (both > 0) {
            // A side that has picked a merge commit has all that it brought.
            tally.ofSides()
                    .filter(Update::isMerge)
                    .flatMap(merge -> log.broughtBy(merge).stream())
                    .forEach(each -> picked.add(each.derivation().identity()));
        }
    }

    private boolean isMigration(Tally tally) {
        return tally.ofSides()
                .filter(each -> each.commit().counts().of(Schema.MIGRATION.name()).total() > 0)
                .anyMatch(update ->
                        UpdateLog.kept(() ->
                                        log.around(update).stream()
                                                .flatMap(state ->
                                                        MigrationRecords.list(state).stream())
                                                .anyMatch(each ->
                                                        each.identity()
                                                                == Math.abs(
                                                                        update.derivation()
                                                                                .identity())))
                                .orElse(false));
    }

    /** A commit that writes constants matters only if another one repeats it. */
    private Collection<Tally> tallies() {
        var tallies = new TreeMap<Long, Tally>();
        Predicate<Update> isDerived =
                each -> each.isRepetition() || !each.derivation().computed().isEmpty();
        count(tallies, isDerived);
        if (tallies.values().stream().flatMap(Tally::ofSides).anyMatch(Update::isRepetition)) {
            count(
                    tallies,
                    isDerived
                            .negate()
                            .and(each -> tallies.containsKey(each.commit().id().value())));
        }
        tallies.values().stream()
                .filter(tally -> !tally.ours().isEmpty() && !tally.theirs().isEmpty())
                .flatMap(Tally::ofSides)
                .map(Update::earliest)
                .min(Comparator.naturalOrder())
                .ifPresent(since ->
                        common.apply(since)
                                .accept(update ->
                                        Optional.ofNullable(
                                                        tallies.get(
                                                                Math.abs(
                                                                        update.derivation()
                                                                                .identity())))
                                                .ifPresent(tally -> tally.common().add(update))));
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
                                            _ ->
                                                    new Tally(
                                                            new ArrayList<>(),
                                                            new ArrayList<>(),
                                                            new ArrayList<>()));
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

    /** The rivals that have given a property only computed values. */
    List<Update> onlyComputing(EntityType type, String property) {
        return rivals().stream()
                .filter(update ->
                        names(update, type, property).anyMatch(update.derivation()::onlyComputes))
                .toList();
    }

    private Stream<String> names(Update update, EntityType type, String property) {
        return Stream.concat(Stream.of(property), formerNames(update, type, property));
    }

    private SeenRefs rows(EntityType type, String property) {
        var rows = new SeenRefs();
        for (Update update : rivals()) {
            if (names(update, type, property).anyMatch(update.derivation()::computes)) {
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

    /**
     * The names that a property can have had at an update. A conversion gives it a new number, so
     * any property whose number is gone counts.
     */
    private Stream<String> formerNames(Update update, EntityType type, String name) {
        Optional<EntityType> then =
                log.context().rows(update.commit().schemaVersion()).schema().find(type.number());
        if (OpenRow.isOpen(type) || then.isEmpty()) {
            return Stream.empty();
        }
        int number = type.property(name).orElseThrow().number();
        boolean isConverted =
                then.get().shape().find(number).isEmpty()
                        && type.shape().conversions().containsKey(number);
        return then.get().properties().stream()
                .filter(each ->
                        isConverted
                                ? type.shape().find(each.number()).isEmpty()
                                : each.number() == number)
                .map(Property::name);
    }

    /** The shared updates that have changed a row, each as theirs has made it. */
    List<Update> shared(Ref ref) {
        var _ = rivals();
        return sharedRows
                .computeIfAbsent(ref.type(), this::sharedRows)
                .getOrDefault(ref, List.of());
    }

    /** Our side's commit for a {@linkplain #shared shared} update, if that is a migration. */
    Optional<Update> ourRun(Update theirRun) {
        return Optional.ofNullable(ourRuns.get(theirRun));
    }

    /** Whether the logs of both sides have a run of the migration with this identity. */
    boolean sharesMigration(long identity) {
        var _ = rivals();
        return ourRuns.keySet().stream().anyMatch(each -> each.derivation().identity() == identity);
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
