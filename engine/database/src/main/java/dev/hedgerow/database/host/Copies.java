package dev.hedgerow.database.host;

import dev.hedgerow.database.ErasureReport.Copy;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.LostCommits;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Lists the places that can still have the data of a graph after an erasure. */
public final class Copies {
    private static final Subspace SERVICE = new Subspace(20, "service");
    private static final String BACKUP = "backup";
    private static final String FORK = "fork";
    private static final String DUMP = "dump";
    private static final String EXPORT = "export";

    /** Further copies of one kind are only counted. */
    private static final int LISTED_MAX = 20;

    /** In one transaction. */
    private static final int FORGOTTEN_MAX = 5_000;

    private final Store store;
    private final Map<String, Source> sources = new LinkedHashMap<>();

    /** Describes the copies of one kind. */
    @FunctionalInterface
    private interface Source {
        Stream<String> of(Reader now, CatalogEntry graph);
    }

    public Copies(Store store, Graphs graphs) {
        this.store = store;
        sources.put(
                BACKUP,
                (now, graph) ->
                        backupsSince(now, graph.created())
                                .map(each ->
                                        graph.tenant().equals(Access.OPERATOR)
                                                ? each
                                                : "of the operator"
                                                        + each.substring(each.lastIndexOf(','))));
        sources.put(
                "unrecorded",
                (now, graph) ->
                        LostCommits.gaps(now)
                                .filter(gap -> gap.restore().isAfter(graph.created()))
                                .map(Copies::unrecorded));
        sources.put(FORK, (now, graph) -> recorded(now, graph, FORK));
        sources.put(DUMP, (now, graph) -> recorded(now, graph, DUMP));
        sources.put(EXPORT, (now, graph) -> recorded(now, graph, EXPORT));
        sources.put(
                "deleted graph",
                (now, graph) ->
                        new DeletedGraphs(store, graphs)
                                .list(now, Optional.of(graph.tenant()))
                                .map(DeletedGraphs.DeletedGraph::entry)
                                .filter(other -> other.name().equals(graph.name()))
                                .map(other -> "%s had the same name".formatted(other.id())));

        sources.put(
                "logs",
                (_, _) ->
                        Stream.of("slow requests and errors in server log files can quote values"));
        sources.put(
                "texts",
                (_, _) ->
                        Stream.of(
                                "names of branches and tags, saved queries, schemas, and other values that people have typed into messages or reviews"));
        sources.put(
                "outside",
                (_, _) ->
                        Stream.of(
                                "source files, exports, readers of the change feed, and clones until they pull"));
    }

    /** Records a backup, so that later reports name it. */
    public static void recordBackup(Transaction tx, CommitTimestamp upTo, String place) {
        tx.put(SERVICE.key(BACKUP, upTo, place), Tuple.of());
    }

    /** The same for a backup that {@link #forgetBackups} can find by its id. */
    public static void recordBackup(Transaction tx, CommitTimestamp upTo, String place, String id) {
        tx.put(SERVICE.key(BACKUP, upTo, place, id), Tuple.of());
    }

    /** Removes the records of backups of which nothing is left in a place. */
    public static void forgetBackups(Store store, String place, Predicate<String> isGone) {
        store.transact(tx -> {
            StreamSupport.stream(
                            tx.snapshot().stream(KeyRange.below(SERVICE, Tuple.of(BACKUP)))
                                    .spliterator(),
                            false)
                    .map(Reader.Entry::key)
                    .filter(key ->
                            key.tuple().size() > 3
                                    && key.tuple().string(2).equals(place)
                                    && isGone.test(key.tuple().string(3)))
                    .limit(FORGOTTEN_MAX)
                    .toList()
                    .forEach(tx::delete);
            return place;
        });
    }

    /** Records a fork. Its own forks and dumps are in its own reports. */
    public static void recordFork(Transaction tx, GraphId source, GraphId fork, String name) {
        record(tx, source, FORK, "%s, created as '%s'".formatted(fork, name));
    }

    /** Records that a directory of the archive location has backups of the graph. */
    public static void recordSeries(Transaction tx, GraphId graph, String directory) {
        tx.put(
                SERVICE.key("copy", graph.value(), DUMP, directory),
                encode("backups below %s in the archive location, the last".formatted(directory)));
    }

    public static KeyRange keys(GraphId graph) {
        return KeyRange.below(SERVICE, Tuple.of("copy", graph.value()));
    }

    /** The copies of a replaced graph have the data of its successor too. */
    static void inherit(Transaction tx, GraphId replaced, GraphId successor) {
        for (Reader.Entry row : tx.stream(keys(replaced))) {
            Tuple key = Tuple.of("copy", successor.value()).with(row.key().tuple().from(2));
            tx.put(Key.of(SERVICE, key), row.fields().with("at", recordedAt(row)).tuple());
        }
    }

    public static void recordExport(Transaction tx, GraphId source, String location) {
        record(tx, source, EXPORT, "written to " + location);
    }

    public static void recordDump(Store store, GraphId source, String actor) {
        store.transact(tx -> {
            record(tx, source, DUMP, "made by " + actor);
            return source;
        });
    }

    private static void record(Transaction tx, GraphId source, String kind, String detail) {
        tx.putVersionstamped(
                SERVICE,
                Tuple.of("copy", source.value(), kind, Tuple.COMMIT_STAMP),
                encode(detail));
    }

    private static Tuple encode(String detail) {
        return NamedFields.NONE.with("detail", detail).tuple();
    }

    /** Only an inherited record stores its time. */
    private static CommitTimestamp recordedAt(Reader.Entry row) {
        return row.fields().find("at", CommitTimestamp.class).orElse(row.stamp());
    }

    private static Stream<String> recorded(Reader now, CatalogEntry graph, String kind) {
        KeyRange all = KeyRange.below(SERVICE, Tuple.of("copy", graph.id().value(), kind));
        return StreamSupport.stream(now.stream(all).spliterator(), false)
                .map(row ->
                        "%s at %s"
                                .formatted(
                                        row.fields().string("detail"),
                                        recordedAt(row).instant().truncatedTo(ChronoUnit.SECONDS)));
    }

    /**
     * A backup is recorded after its checkpoint, so a restored store lacks the record of its own.
     */
    public static Stream<String> backupsSince(Reader now, CommitTimestamp created) {
        KeyRange since =
                KeyRange.below(SERVICE, Tuple.of(BACKUP)).startingAt(SERVICE.key(BACKUP, created));
        return Stream.concat(
                LostCommits.restoredSince(now, created)
                        .map(upTo -> backup("the one that this store was restored from", upTo)),
                StreamSupport.stream(now.stream(since).spliterator(), false)
                        .map(entry -> entry.key().tuple())
                        .map(key -> backup(key.string(2), key.stamp(1))));
    }

    private static String unrecorded(LostCommits.Gap gap) {
        return "backups, forks, dumps and exports that were made between %s and the restore of this store at %s"
                .formatted(
                        gap.backup().instant().truncatedTo(ChronoUnit.SECONDS),
                        gap.restore().instant().truncatedTo(ChronoUnit.SECONDS));
    }

    private static String backup(String place, CommitTimestamp upTo) {
        return "%s, of %s".formatted(place, upTo.instant().truncatedTo(ChronoUnit.SECONDS));
    }

    List<Copy> of(CatalogEntry graph) {
        var copies = new ArrayList<Copy>();
        try (var now = store.snapshot()) {
            sources.forEach((kind, source) -> {
                List<String> all = source.of(now, graph).toList();
                all.stream()
                        .limit(LISTED_MAX)
                        .forEach(detail -> copies.add(new Copy(kind, detail)));
                if (all.size() > LISTED_MAX) {
                    copies.add(new Copy(kind, "%d more".formatted(all.size() - LISTED_MAX)));
                }
            });
        }
        return copies;
    }
}
