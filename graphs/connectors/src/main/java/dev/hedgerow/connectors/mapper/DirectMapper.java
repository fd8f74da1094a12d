package dev.hedgerow.connectors.mapper;

import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.SourcePlan;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.imports.SchemaEdit;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ValueMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/**
 * A table becomes a node type, a foreign key a relationship type, and a table whose key is two
 * foreign keys a relationship type with properties.
 */
public final class DirectMapper {
    private final Database database;
    private final Map<String, Database.Table> tables = new TreeMap<>();
    private final Map<String, String> types = new HashMap<>();
    private final Set<String> taken = new HashSet<>();
    private final List<String> notes = new ArrayList<>();

    public DirectMapper(Database database) {
        this.database = database;
    }

    public SourcePlan propose(List<String> patterns) {
        for (String name : select(patterns.isEmpty() ? List.of("*") : patterns)) {
            database.describe(name, Optional.empty()).ifPresent(table -> tables.put(name, table));
            types.put(
                    name, free(SchemaEdit.typeName(unqualified(name)), SchemaEdit.typeName(name)));
        }
        List<TableMap> mapped = tables.values().stream().map(this::map).toList();
        return new SourcePlan(
                mapped, notes, MappingRules.problems(mapped, tables.values()), List.of());
    }

    private Set<String> select(List<String> patterns) {
        List<String> all = database.tables();
        var selected = new TreeSet<String>();
        for (String pattern : patterns) {
            List<String> found =
                    all.stream()
                            .filter(name ->
                                    matches(pattern, name) || matches(pattern, unqualified(name)))
                            .toList();
            if (found.isEmpty()) {
                throw HedgerowException.of(
                        Failure.NOT_FOUND,
                        "No table matches '%s'; the first tables of the database are %s"
                                .formatted(pattern, all.stream().limit(10).toList()));
            }
            selected.addAll(found);
        }
        MappingRules.limit(selected.size());
        return selected;
    }

    /** Without backtracking, because callers write the pattern. */
    private static boolean matches(String pattern, String name) {
        String[] parts = pattern.split("\\*", -1);
        if (parts.length == 1 || !name.startsWith(parts[0])) {
            return pattern.equals(name);
        }
        int at = 0;
        for (int i = 0; i < parts.length - 1; i++) {
            at = name.indexOf(parts[i], at);
            if (at < 0) {
                return false;
            }
            at += parts[i].length();
        }
        return name.substring(at).endsWith(parts[parts.length - 1]);
    }

    private String unqualified(String table) {
        return database.isSchemaless() ? table : table.substring(table.indexOf('.') + 1);
    }

    private TableMap map(Database.Table table) {
        notes.addAll(table.notes());
        var keys = new ArrayList<TableMap.ForeignKey>();
        for (TableMap.ForeignKey key : table.foreignKeys()) {
            if (tables.containsKey(key.target())) {
                keys.add(key);
            } else {
                notes.add(
                        "%s%s is not mapped to a relationship, because %s is not among the tables"
                                .formatted(table.name(), key.columns(), key.target()));
            }
        }
        String type = Objects.requireNonNull(types.get(table.name()));
        boolean isJoin = isJoin(table, keys);
        List<TableMap.Reference> references =
                isJoin
                        ? List.of()
                        : keys.stream()
                                .map(key ->
                                        new TableMap.Reference(
                                                edge(type, key), key.columns(), key.target()))
                                .toList();
        if (!isJoin && keys.size() == 2 && !isReferenced(table)) {
            suggestRelationshipType(table, keys);
        }
        return TableMap.of(
                table.name(),
                type,
                table.key(),
                table.columns(),
                references,
                isJoin ? keys : List.of());
    }

    /** Only adds a note, because the catalog cannot tell whether the table is a join table. */
    private void suggestRelationshipType(Database.Table table, List<TableMap.ForeignKey> keys) {
        notes.add(
                "%s can be a relationship type: replace its \"references\" with \"ends\": %s"
                        .formatted(table.name(), JsonMapper.shared().writeValueAsString(keys)));
    }

    private boolean isReferenced(Database.Table table) {
        return tables.values().stream()
                .flatMap(other -> other.foreignKeys().stream())
                .anyMatch(key -> key.target().equals(table.name()));
    }

    private boolean isJoin(Database.Table table, List<TableMap.ForeignKey> keys) {
        return keys.size() == 2
                && keys.stream()
                        .flatMap(key -> key.columns().stream())
                        .collect(Collectors.toSet())
                        .equals(ValueMap.setOf(table.key()))
                && keys.stream().allMatch(key -> key.columns().size() < table.key().size())
                && !isReferenced(table);
    }

    private String edge(String type, TableMap.ForeignKey key) {
        String role =
                key.columns().size() == 1
                        ? key.columns().getFirst().replaceFirst("((?i)(^|_)id|Id|ID)$", "")
                        : "";
        String name =
                role.isEmpty()
                        ? Objects.requireNonNull(types.get(key.target()))
                        : SchemaEdit.typeName(role);
        String edge = name.endsWith("To") || name.endsWith("By") ? name : "Has" + name;
        return free(edge, type + edge);
    }

    private String free(String preferred, String longer) {
        String stem = longer.substring(0, Math.min(longer.length(), 60));
        String name = taken.contains(preferred) ? stem : preferred;
        for (int i = 2; !taken.add(name); i++) {
            name = stem + i;
        }
        return name;
    }
}
