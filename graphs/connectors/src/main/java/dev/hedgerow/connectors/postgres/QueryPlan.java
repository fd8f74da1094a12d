package dev.hedgerow.connectors.postgres;

import dev.hedgerow.connectors.Database;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * Finds in the output of {@code EXPLAIN (VERBOSE, FORMAT JSON)} the tables of which only one
 * tenant's rows can affect the result. A query that selects a tenant column can still compare
 * tenants, as a rank does, so the plan must prove the restriction. A plan node or condition that is
 * not recognized counts as no restriction.
 */
final class QueryPlan {
    private static final String NAME = "(?:\"[^\"]*\"|[\\w$]+)";
    private static final String OPERAND =
            "\\(?(%1$s\\.%1$s)(?:\\)::text)?|(?:'((?:[^']|'')*+)'|([0-9]+))(?:::(?:text|uuid|smallint|integer|bigint))?"
                    .formatted(NAME);
    private static final Pattern EQUALITY =
            Pattern.compile("\\((?:%1$s) = (?:%1$s)\\)".formatted(OPERAND));

    private static final List<String> OF_SCAN = List.of("Filter", "Index Cond", "Recheck Cond");
    private static final List<String> OF_JOIN = List.of("Hash Cond", "Merge Cond", "Join Filter");

    /** The plan nodes for which an output row does not depend on the other rows of their input. */
    private static final Set<String> ROW_WISE =
            Set.of(
                    "Hash",
                    "Sort",
                    "Incremental Sort",
                    "Materialize",
                    "Memoize",
                    "Gather",
                    "Gather Merge",
                    "Hash Join",
                    "Merge Join",
                    "Nested Loop");

    /** By the type of a join, the inputs whose rows matter only if they have a match. */
    private static final Map<String, Set<String>> RESTRICTED =
            Map.of(
                    "Inner", Set.of("Outer", "Inner"),
                    "Semi", Set.of("Outer", "Inner"),
                    "Right Semi", Set.of("Outer", "Inner"),
                    "Left", Set.of("Inner"),
                    "Anti", Set.of("Inner"),
                    "Right", Set.of("Outer"),
                    "Right Anti", Set.of("Outer"));

    /**
     * @param equalities pairs of operands that are equal in each scanned row that can affect the
     *     result. An operand is {@code alias.column}, or a constant with a leading {@code '}
     */
    private record Scan(String table, String alias, Set<Set<String>> equalities) {
        boolean equates(String column, String operand) {
            return equalities.contains(new HashSet<>(List.of(alias + "." + column, operand)));
        }
    }

    private final Map<String, String> roots;
    private final List<Scan> scans = new ArrayList<>();

    /**
     * @param roots maps the name of a table or partition to the name of its root table
     */
    QueryPlan(JsonNode plan, Map<String, String> roots) {
        this.roots = roots;
        visit(plan, Set.of());
    }

    private void visit(JsonNode node, Set<Set<String>> above) {
        if (node.has("Relation Name")) {
            String name =
                    node.path("Schema").asString() + "." + node.path("Relation Name").asString();
            scans.add(
                    new Scan(
                            roots.getOrDefault(name, name),
                            node.path("Alias").asString(),
                            equalities(node, OF_SCAN, above)));
        }
        for (JsonNode input : node.path("Plans")) {
            String role = input.path("Parent Relationship").asString();
            Set<Set<String>> passed =
                    Set.of("Outer", "Inner").contains(role)
                            ? inheritedEqualities(node, above)
                            : Set.of();
            visit(
                    input,
                    RESTRICTED
                                    .getOrDefault(node.path("Join Type").asString(""), Set.of())
                                    .contains(role)
                            ? equalities(node, OF_JOIN, passed)
                            : passed);
        }
    }

    /** The conditions above a node that also restrict its input. */
    private static Set<Set<String>> inheritedEqualities(JsonNode node, Set<Set<String>> above) {
        if (ROW_WISE.contains(node.path("Node Type").asString())) {
            return above;
        }
        var groups = new HashSet<String>();
        node.path("Group Key").forEach(each -> groups.add(each.asString().replace("\"", "")));
        var passed = new HashSet<>(above);
        passed.removeIf(each -> each.stream().noneMatch(groups::contains));
        return passed;
    }

    private static Set<Set<String>> equalities(
            JsonNode node, List<String> fields, Set<Set<String>> more) {
        var all = new HashSet<>(more);
        for (String field : fields) {
            for (String condition : conjuncts(node.path(field).asString(""))) {
                Matcher found = EQUALITY.matcher(condition);
                if (found.matches()) {
                    all.add(new HashSet<>(List.of(operand(found, 1), operand(found, 4))));
                }
            }
        }
        return all;
    }

    private static String operand(Matcher found, int group) {
        return found.group(group) != null
                ? found.group(group).replace("\"", "")
                : "'"
                        + Objects.requireNonNullElse(found.group(group + 1), found.group(group + 2))
                                .replace("''", "'");
    }

    /** PostgreSQL prints each operation in parentheses, so one level has one kind of operator. */
    private static List<String> conjuncts(String condition) {
        var parts = new ArrayList<String>();
        int start = 1;
        int depth = 0;
        char quote = 0;
        for (int i = 0; i < condition.length() - 1; i++) {
            char next = condition.charAt(i);
            if (quote != 0) {
                quote = next == quote ? 0 : quote;
            } else if (next == '\'' || next == '"') {
                quote = next;
            } else {
                depth += next == '(' ? 1 : next == ')' ? -1 : 0;
                if (depth == 0) {
                    return List.of();
                }
                if (depth == 1 && condition.startsWith(" AND ", i)) {
                    parts.add(condition.substring(start, i));
                    start = i + " AND ".length();
                }
            }
        }
        if (parts.isEmpty()) {
            return List.of(condition);
        }
        parts.add(condition.substring(start, condition.length() - 1));
        return parts;
    }

    /** Whether only the rows of a table that pass a filter matter. */
    boolean isRestricted(String table, Database.Filter filter) {
        List<Scan> own = scans.stream().filter(each -> each.table().equals(table)).toList();
        return !own.isEmpty() && own.stream().allMatch(restricted(filter.path(), filter.tenant()));
    }

    private Predicate<Scan> restricted(List<Database.Link> path, Database.Tenant tenant) {
        if (path.isEmpty()) {
            return scan -> scan.equates(tenant.column(), "'" + tenant.value());
        }
        Database.Link link = path.getFirst();
        List<Scan> parents =
                scans.stream()
                        .filter(each -> each.table().equals(link.parent().table()))
                        .filter(restricted(path.subList(1, path.size()), tenant))
                        .toList();
        return scan ->
                parents.stream()
                        .anyMatch(parent ->
                                IntStream.range(0, link.columns().size())
                                        .allMatch(i ->
                                                scan.equates(
                                                        link.columns().get(i),
                                                        parent.alias()
                                                                + "."
                                                                + link.parent().key().get(i))));
    }
}
