package dev.hedgerow.reviews;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.core.change.Captions;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Change.Kind;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.EntityKey.NodeKey;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.reviews.ReviewIndex.Row;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Partitions the rows of a review into the groups that a person reads. Checks and stored queries
 * are never folded.
 *
 * @param reader gives the values of a row
 */
record ChangeGroups(Captions captions, Function<Row, ChangedRow> reader) {
    /** So many rows with the same change are one group. */
    private static final int MANY = 20;

    private static final int SAMPLES = 3;
    private static final List<Kind> ORDER = List.of(Kind.DELETED, Kind.INSERTED, Kind.UPDATED);

    /** The id of the group of all {@linkplain Change#isRecreated recreated} rows. */
    static final String RECREATED = ChangedRow.id("recreated");

    /**
     * @param id the same in every state of the review
     * @param size the number of its rows
     * @param rows nodes before relationships; only the samples if the review has no index of rows
     * @param samples how many of them are shown at once
     * @param values what {@link FoldedRows} says about the others
     * @param entry what its rows mean, in place of title, samples and values
     */
    record Group(
            String id,
            Kind kind,
            long size,
            boolean isMany,
            Optional<String> title,
            List<Row> rows,
            int samples,
            FoldedRows.Summary values,
            Optional<ChangeInterpreter.Entry> entry) {
        /** The approximate heap of its texts. */
        long bytes() {
            return 2L * title.orElse("").length()
                    + values.bytes()
                    + entry.map(ChangeInterpreter.Entry::bytes).orElse(0L);
        }

        /** With an id by which no leave-out can select a larger group of the whole review. */
        Group renamed() {
            return !isMany || id.equals(RECREATED)
                    ? this
                    : new Group(
                            ChangedRow.id("since " + id),
                            kind,
                            size,
                            isMany,
                            title,
                            rows,
                            samples,
                            values,
                            entry);
        }

        /** Whether its rows are the halves of moves, each deletion before its insertion. */
        boolean isMoved() {
            return entry.isEmpty() && isMove(rows);
        }

        /** Its id is that of its first row, so that this row is never left out alone. */
        static Group of(ChangeInterpreter.Entry entry, List<Row> rows) {
            return new Group(
                    rows.getFirst().id(),
                    entry.kind(),
                    rows.size(),
                    false,
                    Optional.empty(),
                    rows,
                    0,
                    FoldedRows.Summary.NONE,
                    Optional.of(entry));
        }

        /** The one line about recreated rows, if there are any. */
        static Stream<Group> recreated(long size, List<Row> rows) {
            var group =
                    new Group(
                            RECREATED,
                            Kind.UPDATED,
                            size,
                            true,
                            Optional.of(ChangeView.recreated(size)),
                            rows,
                            0,
                            FoldedRows.Summary.NONE,
                            Optional.empty());
            return size == 0 ? Stream.empty() : Stream.of(group);
        }
    }

    private record Signature(Kind kind, boolean isEdge, String label, String effect) {
        static final Comparator<Signature> ORDERING =
                Comparator.comparingInt((Signature each) -> ORDER.indexOf(each.kind()))
                        .thenComparing(Signature::isEdge)
                        .thenComparing(Signature::label)
                        .thenComparing(Signature::effect);

        static Signature of(List<Row> unit) {
            Row first = unit.getFirst();
            return isMove(unit)
                    ? new Signature(
                            Kind.UPDATED,
                            true,
                            first.label(),
                            first.nodes().equals(unit.getLast().nodes()) ? "replaced" : "moved")
                    : new Signature(first.kind(), first.isEdge(), first.label(), first.effect());
        }
    }

    /**
     * The groups of the rows that the interpretation does not name, and then its entries. The
     * recreated rows come first, so that the first page of a review has their line.
     *
     * @param hasRoom is asked for the bytes of each group
     * @return empty if there was no room
     */
    Optional<List<Group>> of(
            List<Row> rows, ChangeInterpreter.Interpretation meaning, LongPredicate hasRoom) {
        Set<EntityKey> interpreted = meaning.rows();
        Map<EntityKey, Row> byKey =
                rows.stream()
                        .filter(row -> interpreted.contains(row.key()))
                        .collect(Collectors.toMap(Row::key, row -> row));
        List<Group> entries =
                meaning.entries().stream()
                        .map(entry ->
                                Group.of(
                                        entry,
                                        entry.rows().stream()
                                                .map(key -> Objects.requireNonNull(byKey.get(key)))
                                                .toList()))
                        .toList();
        List<Row> plain = rows.stream().filter(row -> !interpreted.contains(row.key())).toList();
        List<Row> recreated = plain.stream().filter(Row::isRecreated).toList();
        return of(plain.stream().filter(row -> !row.isRecreated()).toList(), hasRoom)
                .filter(_ -> entries.stream().allMatch(entry -> hasRoom.test(entry.bytes())))
                .map(others ->
                        Stream.concat(
                                        Group.recreated(recreated.size(), recreated),
                                        Stream.concat(others.stream(), entries.stream()))
                                .toList());
    }

    private Optional<List<Group>> of(List<Row> rows, LongPredicate hasRoom) {
        var units = new LinkedHashMap<EntityKey, List<Row>>();
        rows.stream()
                .filter(row -> !row.isEdge())
                .forEach(row -> units.put(row.key(), new ArrayList<>(List.of(row))));
        var moves = new MovePairs(rows);
        for (Row edge : rows) {
            Optional<Row> partner = moves.partner(edge);
            if (partner.isPresent()) {
                if (edge.kind() == Kind.DELETED) {
                    units.put(edge.key(), List.of(edge, partner.get()));
                }
            } else if (edge.isEdge()) {
                edge.nodes().stream()
                        .flatMap(end -> Stream.ofNullable(units.get(end)))
                        .filter(unit ->
                                edge.kind() != Kind.UPDATED
                                        && unit.getFirst().kind() == edge.kind())
                        .findFirst()
                        .ifPresentOrElse(
                                unit -> unit.add(edge), () -> units.put(edge.key(), List.of(edge)));
            }
        }
        var alike = new TreeMap<Signature, List<List<Row>>>(Signature.ORDERING);
        for (List<Row> unit : units.values()) {
            alike.computeIfAbsent(Signature.of(unit), _ -> new ArrayList<>()).add(unit);
        }
        var groups = new ArrayList<Group>();
        for (var each : alike.entrySet()) {
            List<List<Row>> all = each.getValue();
            Stream<Group> next =
                    all.size() >= MANY
                                    && all.stream()
                                            .noneMatch(unit -> isQuery(unit.getFirst().key()))
                            ? Stream.of(many(each.getKey(), all))
                            : all.stream()
                                    .sorted(
                                            Comparator.comparing(unit ->
                                                    captions.text(
                                                            unit.getFirst().nodes().getFirst())))
                                    .map(this::one);
            if (!next.allMatch(group -> groups.add(group) && hasRoom.test(group.bytes()))) {
                return Optional.empty();
            }
        }
        return Optional.of(groups);
    }

    private static boolean isQuery(EntityKey key) {
        return key.type().equals(Schema.QUERIES);
    }

    /** Only a move combines different kinds of change. */
    private static boolean isMove(List<Row> rows) {
        return rows.size() > 1 && rows.getFirst().kind() != rows.get(1).kind();
    }

    private Group moves(Signature signature, List<List<Row>> pairs) {
        List<Row> rows = pairs.stream().flatMap(List::stream).toList();
        boolean isMany = pairs.size() > 1;
        var folded = new FoldedRows(Optional.of(captions));
        for (int i = 0; isMany && i < rows.size(); i++) {
            ChangedRow row = reader.apply(rows.get(i));
            // The end that stays is summarized only once, with the new relationships.
            Map<String, String> ends =
                    parts(
                            row,
                            captions::line,
                            i % 2 == 0 ? ValueMap.setOf(rows.get(i + 1).nodes()) : Set.of());
            folded.add(row, i % 2 == 0 ? "old" : "new", ends, i < 2 * SAMPLES);
        }
        return new Group(
                ChangedRow.id(isMany ? signature.toString() : "move " + rows.getFirst().id()),
                Kind.UPDATED,
                rows.size(),
                isMany,
                Optional.of(
                        String.format(
                                Locale.ROOT,
                                "%,d %s %s",
                                pairs.size(),
                                signature.label(),
                                signature.effect())),
                rows,
                Math.min(rows.size(), 2 * SAMPLES),
                folded.summary(false),
                Optional.empty());
    }

    private Group one(List<Row> unit) {
        if (isMove(unit)) {
            return moves(Signature.of(unit), List.of(unit));
        }
        Row first = unit.getFirst();
        int samples = first.kind() == Kind.DELETED ? 1 : Math.min(MANY, unit.size());
        var folded = new FoldedRows(Optional.of(captions));
        if (samples < unit.size()) {
            addRelationships(folded, unit.subList(samples, unit.size()), Set.of(first.key()));
        }
        return new Group(
                unit.size() == 1 ? first.id() : ChangedRow.id("with " + first.id()),
                first.kind(),
                unit.size(),
                false,
                Optional.of(unit.subList(1, unit.size()))
                        .filter(edges -> !edges.isEmpty())
                        .map(ChangeGroups::with),
                unit,
                samples,
                folded.summary(false),
                Optional.empty());
    }

    private Group many(Signature signature, List<List<Row>> units) {
        if (isMove(units.getFirst())) {
            return moves(signature, units);
        }
        List<Row> firsts = units.stream().map(List::getFirst).toList();
        List<Row> edges = units.stream().flatMap(unit -> unit.stream().skip(1)).toList();
        var folded = new FoldedRows(Optional.of(captions));
        for (int i = 0; i < firsts.size(); i++) {
            ChangedRow row = reader.apply(firsts.get(i));
            Function<NodeKey, String> name =
                    signature.isEdge() ? captions::line : _ -> captions.line(row);
            folded.add(row, "", parts(row, name, Set.of()), i < SAMPLES);
        }
        addRelationships(folded, edges, firsts.stream().map(Row::key).collect(Collectors.toSet()));
        var effects = new ArrayList<>(reader.apply(firsts.getFirst()).effectsOnRow());
        effects.addAll(folded.effects());
        return new Group(
                ChangedRow.id(signature.toString()),
                signature.kind(),
                firsts.size() + edges.size(),
                true,
                Optional.of(
                        title(signature.kind(), units.size(), signature.label(), effects)
                                + (edges.isEmpty() ? "" : ", " + with(edges))),
                Stream.concat(firsts.stream(), edges.stream()).toList(),
                SAMPLES,
                folded.summary(signature.kind() == Kind.UPDATED),
                Optional.empty());
    }

    private void addRelationships(FoldedRows folded, List<Row> edges, Set<EntityKey> own) {
        for (Row edge : edges) {
            ChangedRow row = reader.apply(edge);
            folded.add(row, edge.label(), parts(row, captions::line, own), false);
        }
    }

    /**
     * Which node a row is, or which ones it connects. The properties of a new node say that.
     *
     * @param own the nodes that the group has itself
     */
    private static Map<String, String> parts(
            ChangedRow row, Function<NodeKey, String> name, Set<EntityKey> own) {
        List<NodeKey> nodes = row.nodes();
        List<String> roles =
                nodes.size() == 2
                        ? List.of("source", "target")
                        : row.change().kind() == Kind.INSERTED ? List.of() : List.of("node");
        var parts = new LinkedHashMap<String, String>();
        for (int i = 0; i < roles.size(); i++) {
            if (!own.contains(nodes.get(i))) {
                parts.put(roles.get(i), name.apply(nodes.get(i)));
            }
        }
        return parts;
    }

    private static String title(Kind kind, long count, String label, List<String> effects) {
        String rows = String.format(Locale.ROOT, "%,d %s", count, label);
        return switch (kind) {
            case INSERTED -> rows + " created";
            case DELETED -> rows + " deleted";
            case UPDATED ->
                    (effects.isEmpty() ? "changes" : String.join(", ", effects)) + " on " + rows;
        };
    }

    private static String with(List<Row> edges) {
        return edges.stream()
                .collect(Collectors.groupingBy(Row::label, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(each -> String.format(Locale.ROOT, "%,d %s", each.getValue(), each.getKey()))
                .collect(Collectors.joining(", ", "with ", ""));
    }

    /** The id of the group that {@link ByType} has for a type and a kind of change. */
    static String id(Kind kind, String type) {
        return ChangedRow.id(kind + type);
    }

    /** Folds a review that is too large for an index: one group for each type and kind. */
    static final class ByType implements MergePreview.Visitor {
        private static final int SAMPLE_BYTES = 64 << 10;

        private final Captions captions;
        private final Map<String, FoldedRows> folded = new TreeMap<>();
        private final Map<Key, Row> samples = new TreeMap<>();
        private final Map<String, Integer> sampled = new TreeMap<>();

        ByType(Captions captions) {
            this.captions = captions;
        }

        @Override
        public void visit(Key position, Change change, long bytes) {
            if (change.isRecreated()) {
                return;
            }
            ChangedRow row = ChangedRow.of(change);
            String id = change.kind() + change.key().type();
            boolean isSample =
                    isQuery(change.key())
                            || (bytes < SAMPLE_BYTES
                                    && RowViews.isShown(change)
                                    && sampled.merge(id, 1, Integer::sum) <= SAMPLES);
            if (isSample) {
                ResourceAccount.current().reserve(2 * bytes);
                captions.add(row);
                samples.put(position, Row.of(position, row, bytes, change));
            }
            if (isQuery(change.key())) {
                return;
            }
            Map<String, String> parts = parts(row, node -> ValueTexts.of(node.key()), Set.of());
            if (row.isOpen() || !row.effectsOnRow().isEmpty()) {
                parts.put(
                        "labels",
                        Stream.concat(Stream.of(row.label()), row.effectsOnRow().stream())
                                .collect(Collectors.joining("; ")));
            }
            folded.computeIfAbsent(id, _ -> new FoldedRows(Optional.empty()))
                    .add(row, "", parts, isSample);
        }

        /**
         * @param summary the changes by type
         * @param recreated the number of the rows that the summary lacks
         */
        List<Group> groups(Map<String, dev.hedgerow.api.Counts> summary, long recreated) {
            var groups = new ArrayList<>(Group.recreated(recreated, List.of()).toList());
            for (Kind kind : ORDER) {
                summary.forEach((type, counts) -> {
                    long size =
                            switch (kind) {
                                case DELETED -> counts.deleted();
                                case INSERTED -> counts.inserted();
                                case UPDATED -> counts.updated();
                            };
                    if (size > 0) {
                        groups.add(group(kind, type, size));
                    }
                });
            }
            return groups;
        }

        private Group group(Kind kind, String type, long size) {
            FoldedRows rows = folded.getOrDefault(kind + type, new FoldedRows(Optional.empty()));
            List<Row> shown =
                    samples.values().stream()
                            .filter(row -> row.kind() == kind && row.key().type().equals(type))
                            .toList();
            return new Group(
                    id(kind, type),
                    kind,
                    size,
                    true,
                    Optional.of(title(kind, size, ValueTexts.escaped(type), rows.effects())),
                    shown,
                    shown.size(),
                    rows.summary(kind == Kind.UPDATED),
                    Optional.empty());
        }
    }
}
