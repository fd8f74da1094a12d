package dev.hedgerow.imports;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.imports.InputFile.TableChoice;
import dev.hedgerow.imports.TableDraft.Reference;
import dev.hedgerow.imports.column.Cells;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.LongSet;
import dev.hedgerow.imports.column.ValueFormat;
import dev.hedgerow.imports.column.WordNames;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The two columns that make a table a list of relationships, whether or not another file has the
 * nodes.
 *
 * <p>Names such as {@code source} and {@code target_id} suffice. Names such as {@code from_year} or
 * {@code phone1} also describe ranges and alternatives, so these columns must come first and share
 * a value.
 */
record EdgeEnds(ColumnProfile from, ColumnProfile to) {
    static final String NODE = "Node";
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
        List<ColumnProfile> chosen =
                table.choice().ends().stream()
                        .map(name -> table.referring(name).orElseThrow())
                        .toList();
        if (!chosen.isEmpty()) {
            return Optional.of(new EdgeEnds(chosen.getFirst(), chosen.getLast()));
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
                && !column.looksLikeDates()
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
    static List<TableDraft> complete(
            List<TableDraft> drafts, List<TableDraft> known, Set<String> taken) {
        Optional<TableDraft> existing =
                known.stream()
                        .filter(each -> each.type.equals(NODE) && each.key.size() == 1)
                        .findFirst();
        var names = new HashSet<>(taken);
        drafts.forEach(each -> names.add(each.type));
        String name = NODE;
        for (int i = 2; names.stream().anyMatch(name::equalsIgnoreCase); i++) {
            name = NODE + i;
        }
        var nodes = new ValueNodes();
        var lone = new LinkedHashMap<ColumnProfile, TableDraft>();
        for (TableDraft draft : drafts) {
            for (ColumnProfile end : draft.ends.map(ends -> ends.lone(draft)).orElse(List.of())) {
                lone.put(end, draft);
                if (existing.isEmpty()) {
                    nodes.add(name, KEY, draft.profile, end);
                }
            }
        }
        List<TableDraft> added = nodes.drafts();
        lone.forEach((end, draft) ->
                draft.references.add(
                        new Reference(
                                end,
                                existing.orElseGet(added::getFirst),
                                end.values(),
                                0,
                                Optional.empty())));
        // the first reference of a relationship is its source, whichever column comes first
        for (TableDraft draft : drafts) {
            draft.ends
                    .filter(ends ->
                            draft.references.stream()
                                    .allMatch(each -> ends.has(each.column().name())))
                    .ifPresent(ends ->
                            draft.references.sort(
                                    Comparator.comparing(each -> each.column() == ends.to)));
        }
        return added;
    }

    /** Lets one end follow the other, and returns those that need the type {@code Node}. */
    private List<ColumnProfile> lone(TableDraft draft) {
        TableChoice choice = draft.profile.choice();
        boolean isChosen = !choice.ends().isEmpty();
        // Unless the rows must be relationships, the user decides about an end with an offer.
        List<ColumnProfile> open =
                Stream.of(from, to)
                        .filter(end ->
                                !draft.isReference(end.name())
                                        && !choice.references().containsKey(end.name()))
                        .filter(end ->
                                isChosen
                                        || !draft.unclear.contains(end.name())
                                        || draft.isReference((end == from ? to : from).name()))
                        .toList();
        Optional<Reference> other =
                draft.references.stream().filter(each -> has(each.column().name())).findFirst();
        if (open.size() == 1 && other.isPresent() && shareAValue(draft.profile)) {
            ColumnProfile end = open.getFirst();
            draft.references.add(
                    new Reference(end, other.get().target(), end.values(), 0, other.get().by()));
            return List.of();
        }
        return isChosen || (open.size() == 2 && !choice.isNode()) ? open : List.of();
    }
}
