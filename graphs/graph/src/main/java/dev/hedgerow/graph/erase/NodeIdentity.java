package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.NodeSelection;
import dev.hedgerow.graph.baseline.Datasets;
import dev.hedgerow.graph.conversion.RowConverter;
import dev.hedgerow.graph.erase.TypeHistory.Copy;
import dev.hedgerow.graph.migration.KeyCopy;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.EntityKeyCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.KeyParser;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Values;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store.Version;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a node in the schema versions of its type. A change of the key copies the rows to a type
 * with another number, so this repeats the computation of the copy. An erasure cannot be undone: a
 * node that may be another one stays, and the report says so.
 */
final class NodeIdentity {
    /** Of the values by which texts are searched for a node. */
    private static final int WORD_MAX = 1_024;

    private static final int WORDS_MAX = 200;
    private static final String NAME = "name";

    private final GraphContext graph;
    private final TypeHistory schemas;

    NodeIdentity(GraphContext graph, TypeHistory schemas) {
        this.graph = graph;
        this.schemas = schemas;
    }

    /**
     * Parses a key with the schema of main, or else with the newest one that accepts it.
     *
     * @throws HedgerowException INVALID_REQUEST if there is none
     */
    NodeRef parse(EntityKey.NodeKey key, Schema main) {
        HedgerowException first = null;
        for (Schema schema :
                Stream.concat(Stream.of(main), schemas.versions().reversed().stream()).toList()) {
            try {
                return new KeyParser(graph.rows(schema.version())).ref(key);
            } catch (HedgerowException e) {
                first = first == null ? e : first;
            }
        }
        throw Objects.requireNonNull(first);
    }

    /** The subject with the other keys and ids of its rows, and with all their names. */
    Subject complete(Subject subject, StoredRows stored) {
        var notes = new LinkedHashSet<>(subject.notes());
        Set<NodeRef> nodes = lineage(subject.nodes(), stored, notes);
        var earlier = new LinkedHashMap<Ref, Subject.Earlier>();
        subject.earlier()
                .forEach(each ->
                        forms(each, stored, notes)
                                .forEach(form ->
                                        earlier.merge(form.row(), form, Subject.Earlier::and)));
        for (Ref edge :
                Stream.concat(subject.edges().stream(), earlier.keySet().stream())
                        .filter(EdgeRef.class::isInstance)
                        .toList()) {
            if (schemas.numbers(edge.type()).size() > 1) {
                notes.add(
                        "Commits from before a change of a key have other rows of %s, which stay. Erase one of their nodes to reach them."
                                .formatted(schemas.of(edge.type()).getLast().name()));
            }
        }
        var words = new LinkedHashSet<>(subject.words());
        new EarlierValues(graph, schemas, stored, List.copyOf(earlier.values()))
                .strings()
                .filter(word -> word.length() <= WORD_MAX)
                .takeWhile(_ -> words.size() <= WORDS_MAX)
                .forEach(words::add);
        nodes.forEach(node -> addNames(node, stored, words));
        if (words.size() > WORDS_MAX) {
            notes.add(
                    "The rows had more than %d names and unique values, so messages that contain only the others are not erased."
                            .formatted(WORDS_MAX));
        }
        datasets(nodes)
                .forEach(name ->
                        notes.add(
                                "The files of dataset '%s' have had a node of this erasure. Remove it from them."
                                        .formatted(name)));
        return subject.with(
                nodes,
                List.copyOf(earlier.values()),
                words.stream().limit(WORDS_MAX).toList(),
                List.copyOf(notes));
    }

    /** The same values under the row's other keys, and from before conversions. */
    private Stream<Subject.Earlier> forms(
            Subject.Earlier values, StoredRows stored, Set<String> notes) {
        Ref row = values.row();
        Set<? extends Ref> rows =
                row instanceof NodeRef node ? lineage(List.of(node), stored, notes) : Set.of(row);
        var dropped = new DroppedParts(graph, schemas);
        List<Subject.PropertyRef> forms =
                values.numbers().stream()
                        .flatMap(number ->
                                dropped.forms(new Subject.PropertyRef(row.type(), number)).stream())
                        .toList();
        if (forms.stream()
                .anyMatch(form ->
                        schemas.of(form.type()).getLast().key().stream()
                                .anyMatch(part -> part.number() == form.number()))) {
            notes.add(
                    "Earlier commits use one of the properties as a key, so they keep its values. Erase the whole row to reach them.");
        }
        return rows.stream()
                .filter(each -> values.names().isEmpty() || each.type() == row.type())
                .map(each ->
                        new Subject.Earlier(
                                each,
                                forms.stream()
                                        .filter(form -> form.type() == each.type())
                                        .map(Subject.PropertyRef::number)
                                        .filter(number ->
                                                schemas.of(each.type()).getLast().key().stream()
                                                        .noneMatch(part -> part.number() == number))
                                        .distinct()
                                        .toList(),
                                values.names()));
    }

    /** Nodes with the keys that they have had in other types, or with their other ids. */
    private Set<NodeRef> lineage(List<NodeRef> given, StoredRows stored, Set<String> notes) {
        RowMapper rows = graph.rows(schemas.versions().getLast().version());
        var nodes = new LinkedHashSet<NodeRef>();
        if (rows.schema().isOpen()) {
            var unified = new UnifiedNodes(rows, schemas, stored);
            for (NodeRef node : unified.of(given)) {
                nodes.add(node);
                // a retired id is a hash of the values that the node once had
                if (rows.of(node).isOpen()) {
                    nodes.add(rows.retired((UUID) rows.key(node).key().getFirst()));
                }
            }
            unified.note().ifPresent(notes::add);
            return nodes;
        }
        nodes.addAll(given);
        given.forEach(node -> nodes.addAll(namesakes(node)));
        followCopies(nodes, stored);
        given.stream()
                .map(NodeRef::type)
                .distinct()
                .flatMap(type -> schemas.numbers(type).stream())
                .map(type -> schemas.of(type).getLast())
                .filter(type -> ofType(nodes, type).isEmpty())
                .forEach(type ->
                        notes.add(
                                "Some commits have %s with the key %s. This node cannot be identified in them, so none of their nodes are erased."
                                        .formatted(
                                                type.name(),
                                                type.key().isEmpty()
                                                        ? "of generated ids"
                                                        : type.key().stream()
                                                                .map(Property::name)
                                                                .toList())));
        return nodes;
    }

    private void followCopies(Set<NodeRef> nodes, StoredRows stored) {
        // the copies form trees, and none is followed back to where the search came from
        var unvisited = new ArrayList<>(schemas.copies());
        for (int known = 0; known < nodes.size(); ) {
            known = nodes.size();
            for (Copy copy : List.copyOf(unvisited)) {
                List<NodeRef> earlier = ofType(nodes, copy.before());
                List<NodeRef> later = ofType(nodes, copy.after());
                if (!earlier.isEmpty() || !later.isEmpty()) {
                    var search = new Search(copy, stored);
                    nodes.addAll(
                            later.isEmpty() ? search.copiesOf(earlier) : search.originsOf(later));
                    unvisited.remove(copy);
                }
            }
        }
    }

    /** Fills the batch of a subject from the versions of all branches, including deleted ones. */
    Subject select(Subject subject, StoredRows stored, LongConsumer progress) {
        NodeSelection wanted = subject.batch().orElseThrow().selection();
        RowMapper rows = graph.rows(schemas.versions().getLast().version());
        int type = rows.schema().node(OpenRow.NODE).orElseThrow().number();
        var nodes = new LinkedHashSet<>(subject.nodes());
        var words = new LinkedHashSet<>(subject.words());
        var texts = new LinkedHashSet<String>();
        long scanned = 0;
        for (BranchKeys space : stored.spaces()) {
            var versions = stored.versions(space.nodes(type)).filter(StoredRows::isRow).iterator();
            while (nodes.size() < Subject.Batch.NODES_MAX && versions.hasNext()) {
                if (scanned++ % ScrubPass.VERSIONS_PER_CHECK == 0) {
                    progress.accept(scanned);
                }
                Version version = versions.next();
                NodeRef node = GraphKeys.node(version.key());
                byte[] value = version.value().orElseThrow();
                OpenRow row = OpenRow.of(rows.values(node, value));
                if (wanted.value().equals(row.properties().get(wanted.property()))
                        && row.labels().stream().anyMatch(wanted.labels()::contains)) {
                    nodes.add(node);
                    if (OpenRow.DerivedIds.isDerived(row.id())) {
                        nodes.add(rows.retired(row.id()));
                    }
                    // Messages quote names more often than whole texts, so names have priority.
                    Set<String> found = row.properties().containsKey(NAME) ? words : texts;
                    names(node, value, Set.of(), Set.of(NAME))
                            // Single words such as "User" occur in the messages of others too.
                            .filter(word -> word.strip().contains(" "))
                            .filter(word -> word.length() <= WORD_MAX && found.size() <= WORDS_MAX)
                            .forEach(found::add);
                }
            }
        }
        words.addAll(texts);
        var notes = new LinkedHashSet<>(subject.notes());
        if (words.size() > WORDS_MAX) {
            notes.add(
                    "Messages were searched for only %d of the erased names and strings."
                            .formatted(WORDS_MAX));
        }
        return subject.with(
                nodes, List.of(), words.stream().limit(WORDS_MAX).toList(), List.copyOf(notes));
    }

    /** The datasets that have imported one of the nodes, on any branch. */
    private Set<String> datasets(Set<NodeRef> nodes) {
        return graph.store()
                .transact(tx -> {
                    var names = new TreeSet<String>();
                    for (BranchRecord branch : BranchRecord.named(tx.snapshot(), graph.id())) {
                        RowMapper rows = graph.rows(branch.schemaVersion());
                        try (var datasets =
                                new Datasets(
                                        graph, BranchOverlay.snapshot(graph, branch, tx), rows)) {
                            for (Dataset each : datasets.list()) {
                                if (nodes.stream()
                                        .anyMatch(node ->
                                                rows.schema().find(node.type()).isPresent()
                                                        && datasets.baseline(each.name())
                                                                .mayHave(node))) {
                                    names.add(each.name());
                                }
                            }
                        }
                    }
                    return names;
                });
    }

    /** The names and unique strings in every version of a node, also on deleted branches. */
    private void addNames(NodeRef node, StoredRows stored, Set<String> words) {
        var numbers = new HashSet<Integer>();
        var names = new HashSet<>(List.of(NAME));
        for (EntityType type : schemas.of(node.type())) {
            type.property(NAME).map(Property::number).ifPresent(numbers::add);
            for (Constraint.Unique unique : type.shape().uniques()) {
                unique.labelRule()
                        .ifPresentOrElse(
                                rule -> names.addAll(rule.properties()),
                                () -> numbers.addAll(unique.properties()));
            }
        }
        stored.of(node)
                .flatMap(version -> names(node, version, numbers, names))
                .filter(word -> word.length() <= WORD_MAX)
                .takeWhile(_ -> words.size() <= WORDS_MAX)
                .forEach(words::add);
    }

    private Stream<String> names(
            NodeRef node, byte[] row, Set<Integer> numbers, Set<String> names) {
        RowMapper rows = graph.rows(schemas.versions().getLast().version());
        if (!rows.schema().isOpen() || !rows.of(node).isOpen()) {
            // by number, because the schema of a version is not known
            Map<Integer, @Nullable Object> stored = TypeRowCodec.elements(row);
            return numbers.stream()
                    .map(stored::get)
                    .filter(String.class::isInstance)
                    .map(String::valueOf);
        }
        OpenRow open = OpenRow.of(rows.values(node, row));
        return Stream.concat(
                        Stream.concat(
                                open.naming().values().stream(),
                                open.captionText().map(Map.Entry::getValue).stream()),
                        names.stream().map(open.properties()::get).filter(String.class::isInstance))
                .map(String::valueOf);
    }

    private static List<NodeRef> ofType(Set<NodeRef> nodes, EntityType type) {
        return nodes.stream().filter(node -> node.type() == type.number()).toList();
    }

    /** The nodes with the same key in types that were dropped under the same name. */
    private List<NodeRef> namesakes(NodeRef node) {
        List<Object> key = schemas.newest(graph, node.type()).key(node).key();
        var nodes = new ArrayList<NodeRef>();
        for (int type : schemas.namesakes(node.type())) {
            EntityType other = schemas.of(type).getLast();
            if (other.key().isEmpty()) {
                nodes.add(new NodeRef(type, node.key()));
            } else if (schemas.newest(graph, type).of(other).check().key(key, other.name())
                    instanceof RowCheck.Key(List<Object> values)) {
                nodes.add(new NodeRef(type, EntityKeyCodec.encode(other.key(), values)));
            }
        }
        return nodes;
    }

    /** Follows nodes through one copy, in the rows of all branches. */
    private final class Search {
        private final Copy copy;
        private final StoredRows stored;
        private final RowMapper old;
        private final RowConverter keys;
        private final RowConverter rows;

        /** Whether the old key alone determines the new one. */
        private final boolean keepsIdentity;

        Search(Copy copy, StoredRows stored) {
            this.copy = copy;
            this.stored = stored;
            old = graph.rows(copy.version());
            keys =
                    new RowConverter(
                            graph.history(),
                            copy.version(),
                            copy.before(),
                            copy.after(),
                            copy.after().key());
            rows = new RowConverter(graph.history(), copy.version(), copy.before(), copy.after());
            keepsIdentity =
                    copy.before().properties().stream()
                            .filter(keys::reads)
                            .allMatch(copy.before().key()::contains);
        }

        Set<NodeRef> copiesOf(List<NodeRef> earlier) {
            var copies = new LinkedHashSet<NodeRef>();
            for (NodeRef node : earlier) {
                each(
                        space -> KeyRange.single(space.node(node)),
                        version ->
                                copyOf(version)
                                        .filter(later -> isSame(version, later, false))
                                        .ifPresent(copies::add));
            }
            return copies;
        }

        Set<NodeRef> originsOf(List<NodeRef> later) {
            var origins = new LinkedHashSet<NodeRef>();
            each(
                    space -> space.nodes(copy.before().number()),
                    version -> {
                        if (copyOf(version)
                                .filter(later::contains)
                                .filter(node -> isSame(version, node, true))
                                .isPresent()) {
                            origins.add(GraphKeys.node(version.key()));
                        }
                    });
            return origins;
        }

        /** The key that a copy of this version of an old row would have. */
        private Optional<NodeRef> copyOf(Version version) {
            Map<Integer, Object> key = keys.convert(values(version));
            return key.size() < copy.after().key().size()
                            || key.values().stream().anyMatch(RowConverter.Failed.class::isInstance)
                    ? Optional.empty()
                    : Optional.of(
                            new NodeRef(
                                    copy.after().number(),
                                    KeyCopy.newKey(
                                            old,
                                            GraphKeys.node(version.key()),
                                            copy.after(),
                                            key)));
        }

        /**
         * The values of the new key can have belonged to several nodes before it became the key. So
         * the other values must agree too.
         *
         * @param ifAbsent the answer if the new type has never had a node with that key
         */
        private boolean isSame(Version version, NodeRef later, boolean ifAbsent) {
            if (keepsIdentity) {
                return true;
            }
            Map<Integer, Object> converted = rows.convert(values(version));
            var firsts = new ArrayList<byte[]>();
            for (BranchKeys space : stored.spaces()) {
                stored.versions(KeyRange.single(space.node(later)))
                        .filter(StoredRows::isRow)
                        .reduce((_, older) -> older)
                        .ifPresent(first -> firsts.add(first.value().orElseThrow()));
            }
            return firsts.isEmpty()
                    ? ifAbsent
                    : firsts.stream().anyMatch(first -> agrees(converted, first));
        }

        private boolean agrees(Map<Integer, Object> converted, byte[] row) {
            Map<Integer, @Nullable Object> elements = TypeRowCodec.elements(row);
            return copy.after().properties().stream()
                    .allMatch(property -> {
                        Object ours = converted.get(property.number());
                        Object theirs = elements.get(property.number());
                        return ours == null
                                || theirs == null
                                || (!(ours instanceof RowConverter.Failed)
                                        && Arrays.equals(
                                                Values.encode(ours), Tuple.of(theirs).encode()));
                    });
        }

        private Map<Integer, Object> values(Version version) {
            return old.values(GraphKeys.node(version.key()), version.value().orElseThrow());
        }

        private void each(Function<BranchKeys, KeyRange> range, Consumer<Version> visit) {
            stored.rows(range).forEach(visit);
        }
    }
}
