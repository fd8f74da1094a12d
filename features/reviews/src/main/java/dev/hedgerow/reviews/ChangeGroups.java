package dev.hedgerow.reviews;

import dev.hedgerow.core.Captions;
import dev.hedgerow.core.ChangedRow;
import dev.hedgerow.core.ValueTexts;
import dev.hedgerow.graph.Change.Kind;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.reviews.ReviewIndex.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Partitions the rows of a review into the groups that a person reads. */
final class ChangeGroups {
    /** So many rows with the same change are one group. */
    private static final int MANY = 20;

    private static final int SAMPLES = 3;
    private static final int TITLE_MAX = 300;
    static final List<Kind> ORDER = List.of(Kind.DELETED, Kind.INSERTED, Kind.UPDATED);

    private ChangeGroups() {}

    /**
     * @param id the same in every state of the review
     * @param rows nodes before relationships
     * @param samples how many of them are shown at once
     */
    record Group(String id, boolean isMany, Optional<String> title, List<Row> rows, int samples) {
        Kind kind() {
            return rows.getFirst().kind();
        }
    }

    private record Signature(Kind kind, boolean isEdge, String label, String effect) {}

    static List<Group> of(List<Row> rows, Captions captions) {
        var units = new LinkedHashMap<EntityKey, List<Row>>();
        rows.stream()
                .filter(row -> !row.isEdge())
                .forEach(row -> units.put(row.key(), new ArrayList<>(List.of(row))));
        for (Row edge : rows) {
            if (edge.isEdge()) {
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
        var alike =
                new TreeMap<Signature, List<List<Row>>>(
                        Comparator.comparingInt((Signature each) -> ORDER.indexOf(each.kind()))
                                .thenComparing(Signature::isEdge)
                                .thenComparing(Signature::label)
                                .thenComparing(Signature::effect));
        for (List<Row> unit : units.values()) {
            Row first = unit.getFirst();
            alike.computeIfAbsent(
                            new Signature(
                                    first.kind(), first.isEdge(), first.label(), first.effect()),
                            _ -> new ArrayList<>())
                    .add(unit);
        }
        var groups = new ArrayList<Group>();
        alike.forEach((signature, all) -> {
            if (all.size() >= MANY) {
                groups.add(many(signature, all));
            } else {
                all.stream()
                        .sorted(
                                Comparator.comparing(
                                        unit -> captions.text(unit.getFirst().nodes().getFirst())))
                        .forEach(unit -> groups.add(one(unit)));
            }
        });
        return groups;
    }

    private static Group one(List<Row> unit) {
        Row first = unit.getFirst();
        return unit.size() == 1
                ? new Group(first.id(), false, Optional.empty(), unit, 1)
                : new Group(
                        ChangedRow.id("with " + first.id()),
                        false,
                        Optional.of(with(unit.subList(1, unit.size()))),
                        unit,
                        first.kind() == Kind.DELETED ? 1 : Math.min(MANY, unit.size()));
    }

    private static Group many(Signature signature, List<List<Row>> units) {
        List<Row> edges = units.stream().flatMap(unit -> unit.stream().skip(1)).toList();
        String title =
                title(signature.kind(), units.size(), signature.label(), signature.effect())
                        + (edges.isEmpty() ? "" : ", " + with(edges));
        return new Group(
                ChangedRow.id(signature.toString()),
                true,
                Optional.of(title),
                Stream.concat(units.stream().map(List::getFirst), edges.stream()).toList(),
                SAMPLES);
    }

    static String title(Kind kind, long count, String label, String effect) {
        String rows = String.format(Locale.ROOT, "%,d %s", count, label);
        return switch (kind) {
            case INSERTED -> rows + " created";
            case DELETED -> rows + " deleted";
            case UPDATED -> ValueTexts.cut(effect, TITLE_MAX) + " on " + rows;
        };
    }

    private static String with(List<Row> edges) {
        Map<String, Long> types =
                edges.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Row::label, TreeMap::new, Collectors.counting()));
        return types.size() > SAMPLES
                ? String.format(Locale.ROOT, "with %,d relationships", edges.size())
                : types.entrySet().stream()
                        .map(each ->
                                String.format(
                                        Locale.ROOT, "%,d %s", each.getValue(), each.getKey()))
                        .collect(Collectors.joining(", ", "with ", ""));
    }
}
