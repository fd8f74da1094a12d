package dev.hedgerow.imports;

import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.ValueFormat;
import dev.hedgerow.imports.column.WordNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What a table is going to be: its type, its key and its references, while they are found. */
final class TableDraft {
    /** Columns that only entities have. A table with such a column is not a relationship table. */
    private static final Set<String> NAMES =
            Set.of(
                    "name",
                    "title",
                    "email",
                    "firstname",
                    "first_name",
                    "lastname",
                    "last_name",
                    "full_name",
                    "fullname",
                    "surname",
                    "label",
                    "username");

    final TableProfile profile;

    /** The name of the type. Keys and references are found by the name of the file instead. */
    final String type;

    final List<Reference> references = new ArrayList<>();

    /** Columns; empty for rows that only their number identifies. */
    List<String> key;

    /** Whether the number of the row is the key, because no columns identify the rows. */
    boolean isNumbered;

    boolean isReferenced;

    /** Whether a choice has made this type of the values of columns. Nothing else refers to it. */
    boolean hasOnlyValues;

    /** Present if the table is a list of relationships. */
    final Optional<EdgeEnds> ends;

    /** The columns that fit the keys of several tables. */
    final Set<String> unclear = new HashSet<>();

    TableDraft(TableProfile profile) {
        this.profile = profile;
        this.type = profile.choice().type().orElse(profile.shortType());
        this.ends = EdgeEnds.of(profile);
        this.key =
                hasChosenKey() || profile.choice().isDeclared()
                        ? profile.choice().key()
                        : profile.key()
                                .filter(column -> !isEnd(column.name()))
                                .map(column -> List.of(column.name()))
                                .orElse(List.of());
    }

    boolean isEnd(String column) {
        return ends.filter(each -> each.has(column)).isPresent();
    }

    /** A table whose type exists, with its key. */
    static TableDraft known(TableProfile profile, String key) {
        var draft = new TableDraft(profile);
        draft.key = List.of(key);
        return draft;
    }

    /**
     * Values of a column that are keys of another table.
     *
     * @param values the number of values; a word such as NA is none, unless it is a key
     * @param matches the number of values that the other table has
     * @param by the unique column of the other table that has the values, if that is not its key
     */
    record Reference(
            ColumnProfile column,
            TableDraft target,
            long values,
            long matches,
            Optional<String> by) {
        double share() {
            return values == 0 ? 0 : (double) matches / values;
        }

        /** Whether each row of the table has a value that can be a key of the target. */
        boolean isComplete(long rows) {
            if (column.isComposite()) {
                return column.parts().stream()
                        .allMatch(part -> part.values() == rows && part.nullWords().isEmpty());
            }
            boolean fits =
                    target.profile
                            .column(by.orElseGet(target.key::getFirst))
                            .flatMap(ColumnProfile::format)
                            .filter(key ->
                                    key == ValueFormat.TEXT
                                            || column.apparentFormat().equals(Optional.of(key)))
                            .isPresent();
            return fits && values == rows && !column.shapes().areLists();
        }
    }

    /** Whether these are relationships of a graph file, for which no key is ever inferred. */
    boolean isKeyless() {
        return profile.choice().isDeclared() && key.isEmpty();
    }

    boolean hasChosenKey() {
        return !profile.choice().key().isEmpty();
    }

    /** Whether each row connects two others and is nothing else, as an order or a flight. */
    boolean isEdge() {
        if (profile.choice().isDeclared()) {
            return !profile.choice().isNode();
        }

        if (!profile.choice().ends().isEmpty()) {
            return true;
        }
        // A penguin with a species and an island does not connect them.
        if (references.stream()
                .anyMatch(r ->
                        r.target().hasOnlyValues
                                && references.stream()
                                        .anyMatch(other -> other.target() != r.target()))) {
            return false;
        }
        return references.size() == 2
                && !profile.choice().isNode()
                && !isReferenced
                && references.stream().allMatch(r -> r.isComplete(profile.rows()))
                && (references.stream().allMatch(r -> isEnd(r.column().name()))
                        || profile.columns().stream()
                                .map(column -> String.join("_", WordNames.words(column.name())))
                                .noneMatch(NAMES::contains));
    }

    /** Whether a column is a reference, or part of a composite one. */
    boolean isReference(String column) {
        return isWholeReference(column)
                || references.stream()
                        .flatMap(r -> r.column().parts().stream())
                        .anyMatch(part -> part.name().equals(column));
    }

    boolean isWholeReference(String column) {
        return references.stream().anyMatch(r -> r.column().name().equals(column));
    }

    /** What a user can call the table. */
    List<String> names() {
        return Stream.concat(Stream.of(type), profile.files().stream().map(InputFile::name))
                .toList();
    }
}
