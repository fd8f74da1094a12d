package dev.hedgerow.imports;

import dev.hedgerow.imports.TableDraft.Reference;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.ReferenceNames;
import dev.hedgerow.schema.Schemas;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Writes the schema of drafts in the schema language. */
final class SchemaText {
    private final List<TableDraft> drafts;
    private final Set<String> typeNames = new HashSet<>();
    private final StringBuilder text = new StringBuilder();

    private SchemaText(List<TableDraft> drafts, Set<String> taken) {
        this.drafts = drafts;
        taken.forEach(name -> typeNames.add(name.toLowerCase(Locale.ROOT)));
        drafts.forEach(draft -> typeNames.add(draft.type.toLowerCase(Locale.ROOT)));
    }

    /**
     * @param taken names of types that exist
     */
    static String of(List<TableDraft> drafts, Set<String> taken) {
        return new SchemaText(drafts, taken).write();
    }

    private String write() {
        drafts.stream().filter(draft -> !draft.isEdge()).forEach(this::node);
        drafts.stream().filter(TableDraft::isEdge).forEach(this::edge);
        for (TableDraft draft : drafts) {
            if (!draft.isEdge()) {
                draft.references.forEach(reference -> reference(draft, reference));
            }
        }
        return text.toString().stripLeading();
    }

    private void node(TableDraft draft) {
        String file =
                " @description(%s)"
                        .formatted(
                                quoted(
                                        draft.profile.files().isEmpty()
                                                ? ColumnNames.VALUES
                                                : ColumnNames.file(file(draft))));
        text.append("\nnode %s%s {%n".formatted(Schemas.quoted(draft.type), file));
        // the relationship has the value of a reference, unless the key or the user needs it
        properties(
                draft,
                name ->
                        draft.isWholeReference(name)
                                && !draft.key.contains(name)
                                && !draft.profile.isMapped(name));
        text.append("}\n");
    }

    private void edge(TableDraft draft) {
        Reference from = draft.references.get(0);
        Reference to = draft.references.get(1);
        text.append(
                "\nedge %s: %s -> %s"
                        .formatted(
                                Schemas.quoted(draft.type),
                                Schemas.quoted(from.target().type),
                                Schemas.quoted(to.target().type)));
        text.append(draft.isKeyless() ? " @multi" : "");
        text.append(
                " @description(%s) {%n"
                        .formatted(
                                quoted(
                                        ColumnNames.ends(
                                                file(draft), described(from), described(to)))));
        properties(draft, draft::isReference);
        text.append("}\n");
    }

    private static String described(Reference reference) {
        return ColumnNames.reference(
                reference.column(),
                reference.by().map(ColumnNames.properties(reference.target().profile)::get));
    }

    private void reference(TableDraft draft, Reference reference) {
        text.append(
                reference(
                        draft.profile,
                        draft.type,
                        reference.target().type,
                        described(reference),
                        typeNames));
    }

    /**
     * The relationship type for a column of references.
     *
     * @param taken names of types in lower case; it gets the new one
     */
    static String reference(
            TableProfile table, String from, String to, String described, Set<String> taken) {
        String column = ColumnNames.partsOf(described, table).getFirst();
        String chosen = table.choice().edges().getOrDefault(column, "");
        String name = chosen.isEmpty() ? ReferenceNames.edge(role(table, column, to)) : chosen;
        for (int i = 1; !taken.add(name.toLowerCase(Locale.ROOT)); i++) {
            name = from + ReferenceNames.role(column) + (i == 1 ? "" : i);
        }
        boolean isList =
                ColumnNames.separatorOf(described).isPresent()
                        || table.referring(column).orElseThrow().shapes().areLists();
        return "\nedge %s: %s -> %s%s @description(%s)%n"
                .formatted(
                        Schemas.quoted(name),
                        Schemas.quoted(from),
                        Schemas.quoted(to),
                        isList ? "" : " @card(0..1)",
                        quoted(ColumnNames.column(described)));
    }

    /** A composite reference is named after its target, unless another one shares that. */
    private static String role(TableProfile table, String column, String target) {
        List<ColumnProfile> parts = table.referring(column).orElseThrow().parts();
        var chosen = table.choice().references();
        return parts.size() > 1 && Collections.frequency(chosen.values(), chosen.get(column)) == 1
                ? target
                : parts.getLast().name();
    }

    private void properties(TableDraft draft, Predicate<String> isLeftOut) {
        Map<String, String> names = ColumnNames.properties(draft.profile);
        List<String> key = new ArrayList<>();
        if (draft.key.isEmpty() && draft.isNumbered) {
            key.add(unused(ColumnNames.SOURCE_FILE, names));
            key.add(unused(ColumnNames.ROW_NUMBER, names));
            text.append("    %s: String%n    %s: I64%n".formatted(key.getFirst(), key.getLast()));
        }
        for (ColumnProfile column : draft.profile.columns()) {
            if (column.format().isEmpty() || isLeftOut.test(column.name())) {
                continue;
            }
            String name = names.getOrDefault(column.name(), column.name());
            boolean isKey = draft.key.contains(column.name());
            if (isKey) {
                column.setType(column.keyType());
            }
            // A column that happens to be full proves no rule.
            text.append("    ").append(property(name, column, !isKey));
            if (isRenamed(draft, column) && column.currency().isEmpty()) {
                // so that later imports find the column
                text.append(
                        " @description(%s)".formatted(quoted(ColumnNames.column(column.name()))));
            }
            text.append(isKey && draft.key.size() == 1 ? " @key" : "").append('\n');
        }
        draft.key.forEach(column -> key.add(names.getOrDefault(column, column)));
        if (key.size() > 1) {
            text.append("    @key(")
                    .append(String.join(", ", key.stream().map(Schemas::quoted).toList()))
                    .append(")\n");
        }
    }

    private static String unused(String name, Map<String, String> names) {
        return names.values().stream().anyMatch(name::equalsIgnoreCase)
                ? unused(name + "_", names)
                : name;
    }

    private static boolean isRenamed(TableDraft draft, ColumnProfile column) {
        return draft.profile.files().stream()
                .anyMatch(file -> file.targets().containsValue(column.name()));
    }

    /** A property for the values of a column. */
    static String property(String name, ColumnProfile column, boolean nullable) {
        String description =
                column.currency()
                        .map(ColumnNames::currency)
                        .map(text -> " @description(%s)".formatted(quoted(text)))
                        .orElse("");
        return "%s: %s%s%s"
                .formatted(Schemas.quoted(name), column.type(), nullable ? "?" : "", description);
    }

    private static String file(TableDraft draft) {
        return draft.profile.files().getFirst().name();
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
