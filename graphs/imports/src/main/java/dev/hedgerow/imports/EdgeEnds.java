package dev.hedgerow.imports;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.imports.TableDraft.Reference;
import dev.hedgerow.imports.column.Cells;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.LongSet;
import dev.hedgerow.imports.column.ValueFormat;
import dev.hedgerow.imports.column.WordNames;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The two columns that make a table a list of edges, whether or not another file has the nodes.
 *
 * <p>Names such as {@code source} and {@code target_id} suffice. Names such as {@code from_year} or
 * {@code phone1} also describe ranges and alternatives, so these columns must come first and share
 * a value.
 */
record EdgeEnds(ColumnProfile from, ColumnProfile to) {
    private static final String NODE = "Node";
    private static final String KEY = "id";
    private static final Set<String> NEUTRAL = Set.of("id", "node", "vertex", "name", "key");
    private static final Map<String, Set<String>> CLEAR =
            Map.of(
                    "source", Set.of("target", "destination", "dest"),
                    "src", Set.of("dst", "dest", "tgt", "trg"),
                    "follower", Set.of("followee", "followed", "following"));
    private static final Map<String, Set<String>> UNCLEAR =
            Map.of(
                    "from", Set.of("to"),
                    "origin", Set.of("destination", "dest"),
                    "sender", Set.of("receiver", "recipient"),
                    "head", Set.of("tail"),
                    "subject", Set.of("object"),
                    "start", Set.of("end"),
                    "1", Set.of("2"),
                    "a", Set.of("b"),
                    "u", Set.of("v"));

    /** Reads the table again only if the names of two columns leave a doubt. */
    static Optional<EdgeEnds> of(TableProfile table) {
        if (table.choice().isDeclared() || table.files().isEmpty()) {
            return Optional.empty();
        }
        List<ColumnProfile> columns = table.columns().stream().filter(EdgeEnds::canBeEnd).toList();
        List<ColumnProfile> leading = table.columns().stream().limit(3).toList();
        for (ColumnProfile from : columns) {
            List<String> words = words(from);
            if (words.stream()
                    .noneMatch(each -> CLEAR.containsKey(each) || UNCLEAR.containsKey(each))) {
                continue;
            }
            for (ColumnProfile to : columns) {
                var ends = new EdgeEnds(from, to);
                if (ends.areClear()
                        || (leading.contains(from)
                                && leading.contains(to)
                                && ends.areLikely(table))) {
                    return Optional.of(ends);
                }
            }
        }
        return Optional.empty();
    }

    private static boolean canBeEnd(ColumnProfile column) {
        return !column.shapes().areLists()
                && column.isKeyable()
                && column.apparentFormat()
                        .filter(each -> each == ValueFormat.TEXT || each == ValueFormat.INTEGER)
                        .isPresent();
    }

    private static List<String> words(ColumnProfile column) {
        return WordNames.words(column.name().replaceFirst("(?<=[A-Za-z])([12])$", "_$1"));
    }

    /** The other words of the names, if these differ in just one of the pairs. */
    private Optional<List<String>> common(Map<String, Set<String>> pairs) {
        List<String> one = words(from);
        List<String> other = words(to);
        for (int i = 0; i < one.size() && one.size() == other.size(); i++) {
            if (pairs.getOrDefault(one.get(i), Set.of()).contains(other.get(i))
                    && without(one, i).equals(without(other, i))) {
                return Optional.of(without(one, i));
            }
        }
        return Optional.empty();
    }

    private static List<String> without(List<String> words, int index) {
        return Stream.concat(words.stream().limit(index), words.stream().skip(index + 1L)).toList();
    }

    private boolean areClear() {
        return common(CLEAR).filter(NEUTRAL::containsAll).isPresent()
                || common(UNCLEAR)
                        .filter(rest ->
                                NEUTRAL.containsAll(rest)
                                        && !rest.isEmpty()
                                        && !rest.contains("name"))
                        .isPresent();
    }

    private boolean areLikely(TableProfile table) {
        Optional<List<String>> rest = common(CLEAR).or(() -> common(UNCLEAR));
        if (rest.isEmpty() || !from.apparentFormat().equals(to.apparentFormat())) {
            return false;
        }
        boolean isUnnamed = rest.get().equals(List.of("column"));
        // without a header, a unique first column is a key
        if (isUnnamed && (from.repeated() == 0 || table.columns().size() > 3)) {
            return false;
        }
        boolean areMeasures =
                from.apparentFormat().equals(Optional.of(ValueFormat.INTEGER))
                        && !isUnnamed
                        && rest.get().stream().noneMatch(NEUTRAL::contains)
                        && !(rest.get().isEmpty()
                                && Set.of("from", "u").contains(words(from).getFirst()));
        return !areMeasures && shareAValue(table);
    }

    private boolean shareAValue(TableProfile table) {
        var sources = new LongSet();
        table.read(
                ReferenceSearch.STEP,
                List.of(from.name()),
                batch -> hashes(batch, from).forEach(sources::add));
        boolean areDisjoint =
                table.readWhile(
                        ReferenceSearch.STEP,
                        List.of(to.name()),
                        batch -> hashes(batch, to).noneMatch(sources::contains));
        sources.discard();
        return !areDisjoint;
    }

    private static LongStream hashes(RowBatch batch, ColumnProfile column) {
        RawVector cells = TableProfile.cells(batch, column.name());
        return IntStream.range(0, cells.size())
                .filter(row -> !cells.isNull(row) && !Cells.isNullWord(cells, row))
                .mapToLong(row -> Cells.looseHash(cells, row, column.hasStrings()));
    }

    boolean has(String column) {
        return from.name().equals(column) || to.name().equals(column);
    }

    /**
     * Gives nodes to the ends for which the search has found none. One end follows the other if
     * they share a value. The rest refer to the type {@code Node}, whose nodes the load creates.
     *
     * @param known tables whose types exist
     * @param taken the names of all types that exist
     * @return the draft of that type, if it is new
     */
    static Optional<TableDraft> complete(
            List<TableDraft> drafts, List<TableDraft> known, Set<String> taken) {
        List<TableDraft> lone = drafts.stream().filter(EdgeEnds::isLone).toList();
        Optional<TableDraft> existing =
                known.stream().filter(each -> each.type.equals(NODE)).findFirst();
        Optional<TableDraft> added =
                lone.isEmpty() || existing.isPresent()
                        ? Optional.empty()
                        : Optional.of(nodes(lone, drafts, taken));
        for (TableDraft draft : drafts) {
            draft.ends.ifPresent(ends ->
                    ends.refer(draft, existing.or(() -> added).filter(_ -> lone.contains(draft))));
        }
        return added;
    }

    private static boolean isLone(TableDraft draft) {
        return !draft.profile.choice().isNode()
                && draft.ends.filter(ends -> ends.open(draft).size() == 2).isPresent();
    }

    /**
     * The ends that refer to nothing, and about which the user neither has decided nor is asked.
     */
    private List<ColumnProfile> open(TableDraft draft) {
        return Stream.of(from, to)
                .filter(end ->
                        !draft.isReference(end.name())
                                && !draft.unclear.contains(end.name())
                                && !draft.profile.choice().references().containsKey(end.name()))
                .toList();
    }

    private void refer(TableDraft draft, Optional<TableDraft> nodes) {
        List<ColumnProfile> open = open(draft);
        Optional<Reference> other =
                draft.references.stream().filter(each -> has(each.column().name())).findFirst();
        for (ColumnProfile end : open) {
            nodes.or(() -> other.filter(_ -> shareAValue(draft.profile)).map(Reference::target))
                    .ifPresent(target ->
                            draft.references.add(
                                    new Reference(
                                            end,
                                            target,
                                            end.values(),
                                            0,
                                            other.flatMap(Reference::by))));
        }
        // the first reference of an edge is its source, whichever column comes first
        if (draft.references.stream().allMatch(each -> has(each.column().name()))) {
            draft.references.sort(Comparator.comparing(each -> each.column() == to));
        }
    }

    private static TableDraft nodes(
            List<TableDraft> lone, List<TableDraft> drafts, Set<String> taken) {
        var key = new ColumnProfile(KEY);
        for (TableDraft draft : lone) {
            EdgeEnds ends = draft.ends.orElseThrow();
            boolean isTyped = ends.from.hasStrings() || ends.to.hasStrings();
            draft.profile.read(
                    ReferenceSearch.STEP,
                    List.of(ends.from.name(), ends.to.name()),
                    batch -> batch.values().values().forEach(cells -> key.add(cells, isTyped)));
        }
        var names = new HashSet<>(taken);
        drafts.forEach(each -> names.add(each.type));
        String name = NODE;
        for (int i = 2; names.stream().anyMatch(name::equalsIgnoreCase); i++) {
            name = NODE + i;
        }
        return TableDraft.known(TableProfile.known(name, key), KEY);
    }
}
