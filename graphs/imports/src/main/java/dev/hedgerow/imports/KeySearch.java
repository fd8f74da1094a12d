package dev.hedgerow.imports;

import dev.hedgerow.imports.column.Cells;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.LongSet;
import dev.hedgerow.imports.column.ReferenceNames;
import dev.hedgerow.imports.column.ValueFormat;
import dev.hedgerow.imports.column.WordNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds the few columns that together identify the rows of a table without a key of one column. It
 * tries only references, dates and columns whose names fit: any two measurements are unique too.
 */
final class KeySearch {
    private static final int COLUMNS_MAX = 6;

    /** The most properties of a key. */
    private static final int KEY_MAX = 4;

    private static final Set<String> PART_WORDS =
            Set.of(
                    "id",
                    "line",
                    "no",
                    "nr",
                    "number",
                    "num",
                    "seq",
                    "sequence",
                    "position",
                    "pos",
                    "year",
                    "month",
                    "week",
                    "day",
                    "quarter",
                    "version",
                    "revision",
                    "code",
                    "key",
                    "item",
                    "index",
                    "order",
                    "ordering",
                    "date",
                    "at",
                    "timestamp",
                    "type",
                    "kind",
                    "role",
                    "slot",
                    "step",
                    "stage",
                    "round",
                    "leg",
                    "part",
                    "period",
                    "season",
                    "edition",
                    "variant",
                    "language",
                    "locale");

    private final TableDraft draft;

    KeySearch(TableDraft draft) {
        this.draft = draft;
    }

    /** The key of a node type; empty if no combination is unique. */
    List<String> ofNode() {
        List<String> parts = parts(true);
        List<List<String>> keys = new ArrayList<>(leading());
        keys.addAll(pairs(parts));
        for (int i = 0; i < parts.size(); i++) {
            for (List<String> pair : pairs(parts.subList(i + 1, parts.size()))) {
                keys.add(List.of(parts.get(i), pair.get(0), pair.get(1)));
            }
        }
        return firstUnique(keys).orElse(List.of());
    }

    /** The first columns of a table with enough rows, because a key usually comes first. */
    private List<List<String>> leading() {
        List<String> first =
                draft.profile.columns().stream()
                        .takeWhile(column -> !draft.profile.hasNulls(column))
                        .takeWhile(column -> column.isKeyable() && !isMeasured(column))
                        .limit(KEY_MAX)
                        .map(ColumnProfile::name)
                        .toList();
        return draft.profile.rows() < Drafts.ROWS_FOR_A_KEY
                ? List.of()
                : IntStream.rangeClosed(2, first.size())
                        .mapToObj(n -> first.subList(0, n))
                        .toList();
    }

    /**
     * The key that tells parallel relationships apart: empty if there are none. Not present if no
     * combination is unique.
     */
    Optional<List<String>> ofEdge() {
        List<String> ends = draft.references.stream().map(r -> r.column().name()).toList();
        List<String> parts = parts(false);
        List<List<String>> keys = new ArrayList<>();
        keys.add(ends);
        parts.forEach(part -> keys.add(with(ends, List.of(part))));
        pairs(parts).forEach(pair -> keys.add(with(ends, pair)));
        return firstUnique(keys).map(key -> key.subList(ends.size(), key.size()));
    }

    private static List<String> with(List<String> ends, List<String> more) {
        var all = new ArrayList<>(ends);
        all.addAll(more);
        return List.copyOf(all);
    }

    private static List<List<String>> pairs(List<String> parts) {
        List<List<String>> pairs = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            for (int j = i + 1; j < parts.size(); j++) {
                pairs.add(List.of(parts.get(i), parts.get(j)));
            }
        }
        return pairs;
    }

    private List<String> parts(boolean references) {
        return draft.profile.columns().stream()
                .filter(column -> !draft.profile.hasNulls(column))
                .filter(column -> column.isKeyable())
                .filter(column -> draft.isReference(column.name()) ? references : isPart(column))
                .sorted(Comparator.comparing(column -> !draft.isReference(column.name())))
                .limit(COLUMNS_MAX)
                .map(ColumnProfile::name)
                .toList();
    }

    /** A corrected value in a key would make a second row. */
    private boolean isMeasured(ColumnProfile column) {
        return !column.apparentFormat().equals(Optional.of(ValueFormat.TEXT))
                && !draft.isReference(column.name())
                && !isPart(column)
                && !ReferenceNames.isForeignKey(column.name());
    }

    private static boolean isPart(ColumnProfile column) {
        List<String> words = WordNames.words(column.name());
        return column.apparentFormat()
                        .filter(f -> f == ValueFormat.DATE || f == ValueFormat.DATE_TIME)
                        .isPresent()
                || (!words.isEmpty() && PART_WORDS.contains(words.getLast()));
    }

    private Optional<List<String>> firstUnique(List<List<String>> keys) {
        return keys.stream().filter(this::isUnique).findFirst();
    }

    /** Reads the columns up to their first repetition, which is usually near. */
    private boolean isUnique(List<String> key) {
        var seen = new LongSet();
        boolean isUnique =
                draft.profile.readWhile(
                        "candidate keys",
                        key,
                        batch -> {
                            long[] hashes =
                                    Cells.looseHashes(
                                            key.stream()
                                                    .map(name -> TableProfile.cells(batch, name))
                                                    .toList(),
                                            batch.size(),
                                            draft.profile::hasStrings);
                            seen.prefetch(hashes);
                            for (long hash : hashes) {
                                if (!seen.add(hash)) {
                                    return false;
                                }
                            }
                            return true;
                        });
        seen.discard();
        return isUnique;
    }
}
