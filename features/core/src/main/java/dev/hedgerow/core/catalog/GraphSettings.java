package dev.hedgerow.core.catalog;

import dev.hedgerow.api.Rules.Lifetime;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.GraphPart;
import dev.hedgerow.exports.Manifest;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.GraphMarks;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The settings of a graph that belong to no version, in subspace 20:
 *
 * <pre>
 * 'caption' graph label           the property that names its nodes
 * 'dataset' graph name            empty: the origin of this present or former clone has the baseline
 * 'lifetime' graph prefix         {ttlSeconds, deleteOnMerge}
 * 'branch-lifetime' graph branch  the same for one branch
 *
 * 'import' graph branch           the commit, series and input of the import that made it
 * 'standing' graph branch         the agent whose memory the branch is
 * </pre>
 */
public final class GraphSettings implements GraphPart {
    private static final Subspace SERVICE = new Subspace(20, "service");
    private static final String CAPTION = "caption";
    private static final String DATASET = "dataset";
    private static final String DEFAULT = "lifetime";
    private static final String OWN = "branch-lifetime";
    private static final String STANDING = "standing";
    private static final String IMPORT = "import";
    private static final int TTL_MAX = 315_360_000;

    @Override
    public String name() {
        return "settings";
    }

    @Override
    public List<KeyRange> keys(GraphId graph) {
        return Stream.of(CAPTION, DATASET, DEFAULT, OWN, STANDING, IMPORT)
                .map(kind -> KeyRange.prefix(SERVICE, Tuple.of(kind, graph.value())))
                .toList();
    }

    @Override
    public List<Graphs.Attachment> attachments() {
        return Stream.of(CAPTION, DATASET, DEFAULT, OWN, STANDING, IMPORT)
                .map(kind ->
                        new Graphs.Attachment(
                                kind,
                                graph -> SERVICE.key(kind, graph.value()),
                                row -> {
                                    var _ =
                                            kind.equals(DEFAULT) || kind.equals(OWN)
                                                    ? decode(row.tuple())
                                                    : row.tuple().string(0);
                                }))
                .toList();
    }

    @Override
    public void branchDeleted(Transaction tx, GraphId graph, String branch, String actor) {
        tx.delete(SERVICE.key(OWN, graph.value(), branch));
        tx.delete(SERVICE.key(STANDING, graph.value(), branch));
        tx.delete(SERVICE.key(IMPORT, graph.value(), branch));
    }

    /** The rules of the graph stay. What belongs to one branch comes from the backup, with it. */
    @Override
    public List<Omission> replaced(Transaction tx, CatalogEntry graph, GraphId successor) {
        for (String kind : List.of(CAPTION, DEFAULT)) {
            all(tx, kind, successor, row -> row)
                    .keySet()
                    .forEach(name -> tx.delete(SERVICE.key(kind, successor.value(), name)));
            all(tx, kind, graph.id(), row -> row)
                    .forEach(
                            (name, row) -> tx.put(SERVICE.key(kind, successor.value(), name), row));
        }
        return List.of();
    }

    /** The agent whose standing branch this is; empty for every other branch. */
    public static Optional<String> standingFor(Reader reader, GraphId graph, String branch) {
        return reader.get(SERVICE.key(STANDING, graph.value(), branch))
                .map(row -> row.tuple().string(0));
    }

    /** The standing branch of an agent that has a name, or that name with a hyphen and a suffix. */
    public static Optional<String> standingOf(
            Reader reader, GraphId graph, String name, String agent) {
        // The names of branches have no character that sorts after a tilde.
        KeyRange named =
                new KeyRange(
                        SERVICE.key(STANDING, graph.value(), name),
                        SERVICE.key(STANDING, graph.value(), name + "-~"));
        for (Reader.Entry row : reader.stream(named)) {
            if (row.tuple().string(0).equals(agent)) {
                return Optional.of(row.key().tuple().string(2));
            }
        }
        return Optional.empty();
    }

    /** The names of an agent's standing branches. */
    public static List<String> standing(Reader reader, GraphId graph, String agent) {
        return all(reader, STANDING, graph, row -> row.string(0)).entrySet().stream()
                .filter(each -> each.getValue().equals(agent))
                .map(Map.Entry::getKey)
                .toList();
    }

    public static void putStanding(Transaction tx, GraphId graph, String branch, String agent) {
        tx.put(SERVICE.key(STANDING, graph.value(), branch), Tuple.of(agent));
    }

    /**
     * A branch that an import has created for its review.
     *
     * @param commit the head that the import has left
     * @param series equal for imports that can supersede each other; empty for none
     * @param input equal for the same files and options
     */
    public record ImportBranch(CommitTimestamp commit, String series, String input) {
        private static ImportBranch of(Tuple row) {
            return new ImportBranch(row.stamp(2), row.string(0), row.string(1));
        }
    }

    /** By the name of the branch. */
    public static Map<String, ImportBranch> importBranches(Reader reader, GraphId graph) {
        return all(reader, IMPORT, graph, ImportBranch::of);
    }

    public static Optional<ImportBranch> importBranch(Reader reader, GraphId graph, String branch) {
        return reader.get(SERVICE.key(IMPORT, graph.value(), branch))
                .map(row -> ImportBranch.of(row.tuple()));
    }

    public static void putImportBranch(
            Transaction tx, GraphId graph, String branch, ImportBranch row) {
        tx.put(
                SERVICE.key(IMPORT, graph.value(), branch),
                Tuple.of(row.series(), row.input(), row.commit()));
    }

    /** The rows of one kind that a graph has, by the last part of their keys. */
    public static <T> Map<String, T> all(
            Reader reader, String kind, GraphId graph, Function<Tuple, T> decoder) {
        var all = new TreeMap<String, T>();
        reader.stream(KeyRange.below(SERVICE, Tuple.of(kind, graph.value())))
                .forEach(row -> all.put(row.key().tuple().string(2), decoder.apply(row.tuple())));
        return all;
    }

    /** By label, the property that names its nodes. */
    public static Map<String, String> captions(Reader reader, GraphId graph) {
        return all(reader, CAPTION, graph, row -> row.string(0));
    }

    public static Map<String, String> captions(Store store, GraphId graph) {
        try (var now = store.snapshot()) {
            return captions(now, graph);
        }
    }

    /** The settings that the clones of a graph get with one of its views. */
    public static Manifest.Settings forClones(Engine engine, GraphId graph, GraphView view) {
        List<String> hidden = List.copyOf(new GraphMarks(engine.graphs()).of(graph).marks());
        try (var now = engine.store().snapshot()) {
            Manifest.Settings inherited = ofOrigin(now, graph);
            return new Manifest.Settings(
                    inherited.captions(),
                    Stream.concat(
                                    inherited.datasets().stream(),
                                    view.datasets().stream().map(Dataset::name))
                            .toList(),
                    hidden);
        }
    }

    /**
     * The settings that a clone has got from its origin, except the hidden properties, which are in
     * the catalog. A promoted clone keeps these settings.
     */
    public static Manifest.Settings ofOrigin(Reader reader, GraphId graph) {
        return new Manifest.Settings(
                captions(reader, graph),
                List.copyOf(all(reader, DATASET, graph, row -> row).keySet()),
                List.of());
    }

    public static boolean isDatasetOfOrigin(Reader reader, GraphId graph, String dataset) {
        return reader.get(SERVICE.key(DATASET, graph.value(), dataset)).isPresent();
    }

    public static void putOfOrigin(Transaction tx, GraphId graph, Manifest.Settings settings) {
        Manifest.Settings old = ofOrigin(tx, graph);
        if (!old.captions().equals(settings.captions())
                || !old.datasets().equals(settings.datasets())) {
            old.captions()
                    .keySet()
                    .forEach(label -> putCaption(tx, graph, label, Optional.empty()));
            old.datasets().forEach(name -> tx.delete(SERVICE.key(DATASET, graph.value(), name)));
            settings.captions()
                    .forEach((label, property) ->
                            putCaption(tx, graph, label, Optional.of(property)));
            settings.datasets()
                    .forEach(name ->
                            tx.put(SERVICE.key(DATASET, graph.value(), name), Tuple.of("")));
        }
    }

    static void copyToFork(Transaction tx, GraphId source, GraphId fork) {
        putOfOrigin(tx, fork, ofOrigin(tx, source));
    }

    public static void putCaption(
            Transaction tx, GraphId graph, String label, Optional<String> property) {
        Key key = SERVICE.key(CAPTION, graph.value(), label);
        property.ifPresentOrElse(name -> tx.put(key, Tuple.of(name)), () -> tx.delete(key));
    }

    /** By the prefix of the names of branches. */
    public static Map<String, Lifetime> lifetimes(Reader reader, GraphId graph) {
        return all(reader, DEFAULT, graph, GraphSettings::decode);
    }

    public static void putDefault(
            Transaction tx, GraphId graph, String prefix, Optional<Lifetime> lifetime) {
        Key key = SERVICE.key(DEFAULT, graph.value(), prefix);
        lifetime.ifPresentOrElse(each -> encode(each).update(tx, key), () -> tx.delete(key));
    }

    public static void putOwn(Transaction tx, GraphId graph, String branch, Lifetime lifetime) {
        encode(lifetime).update(tx, SERVICE.key(OWN, graph.value(), branch));
    }

    /**
     * What the branch itself has, and otherwise its longest prefix. Main, standing branches and the
     * branches of sources have none.
     */
    public static Optional<Lifetime> lifetime(Reader reader, GraphId graph, String branch) {
        if (branch.equals(Branch.MAIN)
                || branch.startsWith(Authorizer.SOURCE_BRANCHES)
                || standingFor(reader, graph, branch).isPresent()) {
            return Optional.empty();
        }
        Optional<Lifetime> own =
                reader.get(SERVICE.key(OWN, graph.value(), branch)).map(row -> decode(row.tuple()));
        Optional<Lifetime> usual =
                lifetimes(reader, graph).entrySet().stream()
                        .filter(each -> branch.startsWith(each.getKey()))
                        .reduce((_, longer) -> longer)
                        .map(Map.Entry::getValue);
        return own.map(each ->
                        new Lifetime(
                                each.ttlSeconds().or(() -> usual.flatMap(Lifetime::ttlSeconds)),
                                each.deleteOnMerge()
                                        .or(() -> usual.flatMap(Lifetime::deleteOnMerge))))
                .or(() -> usual);
    }

    /**
     * @throws HedgerowException INVALID_REQUEST
     */
    public static NamedFields encode(Lifetime lifetime) {
        if (lifetime.ttlSeconds().filter(ttl -> ttl < 1 || ttl > TTL_MAX).isPresent()) {
            throw Call.invalid("A time to live must be between 1 second and 10 years");
        }
        return NamedFields.NONE
                .with("ttlSeconds", lifetime.ttlSeconds())
                .with("deleteOnMerge", lifetime.deleteOnMerge());
    }

    private static Lifetime decode(Tuple stored) {
        var row = NamedFields.of(stored);
        return new Lifetime(
                row.findInteger("ttlSeconds"), row.find("deleteOnMerge", Boolean.class));
    }
}
