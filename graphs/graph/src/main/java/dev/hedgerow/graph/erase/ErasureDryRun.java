package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.ErasurePreview;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store.Version;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The dry run of an erasure: one pass over all stored rows and messages. It writes nothing. */
final class ErasureDryRun {
    private static final int VALUES_MAX = 1_000;
    private static final int PLACES_MAX = 10;

    private final GraphContext graph;
    private final TypeHistory schemas;
    private final StoredRows stored;
    private final Subject subject;
    private final Traces traces;
    private final EarlierValues earlier;
    private final ResourceAccount account = ResourceAccount.current();
    private final Words values = new Words();
    private final Map<String, Places> places = new LinkedHashMap<>();
    private final Set<Ref> relationships = new HashSet<>();

    /** The commits that changed an erased row, and so lose their messages. */
    private final Set<CommitTimestamp> commits = new HashSet<>();

    /**
     * Where one value occurs. Only the first places are kept; a later one is counted once for each
     * branch that has a version of it.
     */
    private static final class Places {
        final Map<Object, String> first = new LinkedHashMap<>();
        Object last = "";
        long count;

        void add(Object place, Supplier<String> name) {
            if (!place.equals(last) && !first.containsKey(place)) {
                count++;
                last = place;
                if (first.size() < PLACES_MAX) {
                    first.put(place, name.get());
                }
            }
        }
    }

    ErasureDryRun(GraphContext graph, TypeHistory schemas, StoredRows stored, Subject subject) {
        this.graph = graph;
        this.schemas = schemas;
        this.stored = stored;
        this.subject = subject;
        traces = new Traces(subject, schemas);
        earlier = new EarlierValues(graph, schemas, stored, subject.earlier());
    }

    /**
     * @param otherTexts passes the texts that the graph does not store itself
     */
    ErasurePreview find(Consumer<Consumer<String>> otherTexts) {
        List<Ref> rows =
                Stream.<Ref>concat(subject.nodes().stream(), subject.edges().stream())
                        .filter(this::isVisible)
                        .toList();
        subject.words().forEach(values::add);
        Stream.concat(
                        earlier.strings(),
                        rows.stream()
                                .flatMap(row ->
                                        stored.of(row)
                                                .flatMap(version ->
                                                        Words.strings(properties(row, version)))))
                .takeWhile(_ -> values.size() < VALUES_MAX)
                .forEach(values::add);
        for (EntityType type : schemas.types()) {
            if (!Schema.isSystem(type.name())) {
                stored.spaces()
                        .forEach(space ->
                                stored.versions(space.rows(type))
                                        .forEach(version -> search(type, version)));
            }
        }
        stored.rows(BranchKeys::log)
                .filter(version -> !commits.contains(version.commit()))
                .forEach(version -> {
                    Commit commit =
                            CommitCodec.decode(
                                    "",
                                    new Reader.Entry(
                                            version.key(),
                                            version.value().orElseThrow(),
                                            version.commit()));
                    search(commit.message(), "the message of commit " + commit.id());
                });
        otherTexts.accept(text -> search(text, "a review or release: %.100s".formatted(text)));
        var notes = new ArrayList<>(subject.notes());
        if (values.size() >= VALUES_MAX) {
            notes.add(
                    "Only the first %,d strings of these rows were searched for."
                            .formatted(VALUES_MAX));
        }
        return new ErasurePreview(
                erased(rows),
                relationships.size(),
                places.entrySet().stream()
                        .map(each ->
                                new ErasurePreview.Occurrence(
                                        each.getKey(),
                                        each.getValue().count,
                                        List.copyOf(each.getValue().first.values())))
                        .sorted(Comparator.comparingLong(ErasurePreview.Occurrence::count))
                        .toList(),
                notes);
    }

    private boolean isVisible(Ref row) {
        RowMapper rows = schemas.newest(graph, row.type());
        return !rows.schema().isOpen() || rows.of(row).isOpen();
    }

    private List<ErasurePreview.Erased> erased(List<Ref> rows) {
        return Stream.concat(
                        rows.stream()
                                .map(row ->
                                        new ErasurePreview.Erased(
                                                name(row), List.of(), stored.of(row).count())),
                        subject.earlier().stream()
                                .map(each ->
                                        new ErasurePreview.Erased(
                                                name(each.row()),
                                                Stream.concat(
                                                                each.names().stream(),
                                                                each.numbers().stream()
                                                                        .map(number ->
                                                                                property(
                                                                                        each.row(),
                                                                                        number)))
                                                        .distinct()
                                                        .toList(),
                                                stored.of(each.row())
                                                        .filter(version ->
                                                                !earlier.lost(each.row(), version)
                                                                        .isEmpty())
                                                        .count())))
                .filter(each -> each.versions() > 0 || !each.properties().isEmpty())
                .toList();
    }

    private void search(EntityType type, Version version) {
        account.checkpoint();
        Ref row = GraphKeys.ref(type, version.key());
        if (traces.has(row) || traces.changes(row)) {
            commits.add(version.commit());
        }
        if (!StoredRows.isRow(version) || !isVisible(row)) {
            return;
        }
        byte[] bytes = version.value().orElseThrow();
        if (!traces.has(row)) {
            properties(row, earlier.stripped(row, bytes).orElse(bytes))
                    .forEach((part, value) ->
                            Words.strings(value)
                                    .flatMap(values::in)
                                    .forEach(word ->
                                            places(word)
                                                    .add(
                                                            List.of(row, part),
                                                            () ->
                                                                    name(row)
                                                                            + "."
                                                                            + (part
                                                                                            instanceof
                                                                                            Integer
                                                                                                    number
                                                                                    ? property(
                                                                                            row,
                                                                                            number)
                                                                                    : part))));
        } else if (row instanceof EdgeRef) {
            relationships.add(row);
        }
    }

    private void search(String text, String place) {
        account.checkpoint();
        if (!traces.isNamedIn(text)) {
            values.in(text).forEach(word -> places(word).add(place, () -> place));
        }
    }

    private Places places(String value) {
        return places.computeIfAbsent(value, _ -> new Places());
    }

    /**
     * The values of a version by property number, dropped ones included; in an open graph by name.
     */
    private Map<?, ?> properties(Ref row, byte[] version) {
        TypeRowCodec codec = schemas.newest(graph, row.type()).of(row);
        return codec.isOpen()
                ? OpenRow.of(codec.decode(version)).properties()
                : TypeRowCodec.elements(version);
    }

    private String property(Ref row, int number) {
        return schemas.of(row.type()).reversed().stream()
                .flatMap(type -> type.shape().find(number).stream())
                .map(Property::name)
                .findFirst()
                .orElse("?");
    }

    /** The key of a row; in an open graph, its label or type with its element id. */
    private String name(Ref row) {
        RowMapper rows = schemas.newest(graph, row.type());
        return stored.of(row)
                .filter(_ -> rows.of(row).isOpen())
                .findFirst()
                .map(version -> OpenRow.of(rows.values(row, version)))
                .map(open -> "%s[%s]".formatted(open.type(), open.id()))
                .orElseGet(() -> rows.key(row).toString());
    }
}
