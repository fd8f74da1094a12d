package dev.hedgerow.connectors.postgres;

import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.MappedTables;
import dev.hedgerow.connectors.SourcePlan;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.connectors.jdbc.Dialect;
import dev.hedgerow.connectors.jdbc.SqlSession;
import dev.hedgerow.kernel.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Asks PostgreSQL what the queries of a mapping read. To plan a query it locks each of its tables
 * and views, so the locks of a transaction that does nothing else are that list.
 */
final class QueryReads {
    private static final String OR_REFRESH = "the mode 'refresh' does not need this";
    private static final Pattern CALL =
            Pattern.compile("([\\w$]++)\"?\\s*\\(", Pattern.UNICODE_CHARACTER_CLASS);
    private static final Pattern CLOCK =
            Pattern.compile(
                    "(?i)\\b((now|age|clock_timestamp)\\s*\\(|current_(date|time|timestamp)\\b|localtime(stamp)?\\b)");

    private static final String LOCKED_RELATIONS =
            """
            SELECT n.nspname || '.' || c.relname, rn.nspname || '.' || r.relname, r.relkind, CASE r.relkind WHEN 'v' THEN pg_get_viewdef(r.oid) ELSE '' END
            FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
              JOIN pg_class r ON r.oid = CASE WHEN c.relispartition THEN pg_partition_root(c.oid) ELSE c.oid END
              JOIN pg_namespace rn ON rn.oid = r.relnamespace
            WHERE c.oid IN (SELECT relation FROM pg_locks WHERE pid = pg_backend_pid()) AND c.oid >= 16384 AND c.relkind NOT IN ('i', 'I', 't', 'c')
            """;

    /**
     * Finds the called functions that can read tables unseen: user-defined ones that are neither
     * immutable nor in C, and a few known ones in C. It includes the functions behind operators.
     */
    private static final String OPAQUE_FUNCTIONS =
"""
SELECT DISTINCT proname FROM pg_proc p JOIN pg_language l ON l.oid = prolang
WHERE provolatile <> 'i'
  AND ((p.oid >= 16384 AND lanname NOT IN ('c', 'internal')) OR proname ~ '_to_xml|^dblink|^crosstab|^connectby$|^ts_(stat|rewrite)$')
  AND (lower(proname) IN (SELECT jsonb_array_elements_text(?::jsonb))
    OR EXISTS (SELECT FROM pg_operator o WHERE o.oid >= 16384 AND oprcode = p.oid AND strpos(?, oprname) > 0))
""";

    /**
     * Has a row if the tenant column has a type whose text in the log can be compared with the
     * tenant's value.
     */
    private static final String PLAIN_TENANT =
"""
SELECT FROM pg_attribute JOIN pg_class c ON c.oid = attrelid JOIN pg_namespace n ON n.oid = relnamespace
WHERE nspname || '.' || relname = ? AND attname = ? AND atttypid = ANY ('{int2,int4,int8,uuid,text,varchar}'::regtype[])
""";

    private record Relation(String name, String root, char kind, String definition) {}

    private final SqlSession session;
    private final MappedTables mapping;
    private final Optional<Database.Tenant> tenant;
    private final List<String> notes = new ArrayList<>();
    private final List<Violation> problems = new ArrayList<>();

    /**
     * @param session must have auto-commit off, so that its locks can be listed
     */
    QueryReads(SqlSession session, MappedTables mapping, Optional<Database.Tenant> tenant) {
        this.session = session;
        this.mapping = mapping;
        this.tenant = tenant;
    }

    SourcePlan plan() {
        List<TableMap> tables =
                mapping.all().stream()
                        .map(each -> each.query().isPresent() ? each.withReads(reads(each)) : each)
                        .toList();
        return new SourcePlan(tables, notes, problems, List.of());
    }

    private List<TableMap.Read> reads(TableMap query) {
        Optional<Database.Tenant> own =
                tenant.flatMap(each -> mapping.filter(query, each)).map(Database.Filter::tenant);
        JsonNode explained = explain(query.query().orElseThrow(), own);
        List<Relation> relations =
                session.query(
                        LOCKED_RELATIONS,
                        row ->
                                new Relation(
                                        row.getString(1),
                                        row.getString(2),
                                        row.getString(3).charAt(0),
                                        row.getString(4)));
        checkText(query, relations, explained);
        var plan =
                new QueryPlan(
                        explained,
                        relations.stream()
                                .collect(
                                        Collectors.toMap(
                                                Relation::name,
                                                Relation::root,
                                                (first, _) -> first)));
        // a reference has no relationship until its row is in the graph
        var allRows = new TreeMap<String, Boolean>();
        mapping.extendedBy(query).ifPresent(each -> allRows.put(each.table(), false));
        query.links().stream()
                .map(TableMap.ForeignKey::target)
                .flatMap(each -> followed(each).stream())
                .forEach(each -> allRows.put(each.table(), false));
        relations.stream()
                .map(each -> Map.entry(each.root(), each.kind()))
                .distinct()
                .forEach(each -> {
                    if (each.getValue() == 'r' || each.getValue() == 'p') {
                        allRows.put(each.getKey(), readsAllRows(query, each.getKey(), plan));
                    } else if (each.getValue() == 'v') {
                        allRows.put(each.getKey(), true);
                    } else {
                        problems.add(
                                new Violation(
                                        query.table(),
                                        "a query of a followed source must read only tables and views, but the log has no changes of "
                                                + each.getKey(),
                                        OR_REFRESH));
                    }
                });
        return allRows.entrySet().stream()
                .map(each -> new TableMap.Read(each.getKey(), each.getValue()))
                .toList();
    }

    private Optional<TableMap> followed(String table) {
        return mapping.find(table).filter(each -> each.query().isEmpty());
    }

    private JsonNode explain(String query, Optional<Database.Tenant> own) {
        return session.call(connection -> {
            connection.rollback();
            String filter =
                    own.isEmpty()
                            ? ""
                            : " WHERE " + Dialect.quoted(connection, own.get().column()) + " = ?";
            try (var statement =
                    connection.prepareStatement(
                            "EXPLAIN (VERBOSE, COSTS OFF, FORMAT JSON) SELECT * FROM ("
                                    + query
                                    + "\n) q"
                                    + filter)) {
                if (own.isPresent()) {
                    new PostgresDialect().bind(statement, 1, own.get().value());
                }
                try (var result = statement.executeQuery()) {
                    result.next();
                    return JsonMapper.shared().readTree(result.getString(1)).at("/0/Plan");
                }
            }
        });
    }

    private void checkText(TableMap query, List<Relation> relations, JsonNode plan) {
        String text =
                query.query().orElseThrow()
                        + relations.stream()
                                .map(Relation::definition)
                                .collect(Collectors.joining("\n", "\n", ""));
        // the plan also shows the calls that the query writes like a column
        List<String> called =
                CALL.matcher(text + plan)
                        .results()
                        .map(each -> each.group(1).toLowerCase(Locale.ROOT))
                        .toList();
        for (String function :
                session.query(
                        OPAQUE_FUNCTIONS,
                        row -> row.getString(1),
                        ReplicationCatalog.json(called),
                        text)) {
            problems.add(
                    new Violation(
                            query.table(),
                            "PostgreSQL cannot tell which tables the function %s reads"
                                    .formatted(function),
                            "use a view, or declare the function IMMUTABLE if it is; "
                                    + OR_REFRESH));
        }
        if (CLOCK.matcher(text).find()) {
            notes.add(
                    "%s can depend on the time, which is that of its last refresh: a schedule with the action 'refresh' renews it"
                            .formatted(query.table()));
        }
    }

    private boolean readsAllRows(TableMap query, String table, QueryPlan plan) {
        if (tenant.isEmpty()) {
            return true;
        }
        Optional<TableMap> followed = followed(table);
        Optional<Database.Filter> filter =
                followed.isPresent()
                        ? mapping.filter(followed.get(), tenant.get())
                        : Optional.of(new Database.Filter(List.of(), tenant.get()));
        if (filter.isEmpty()) {
            return true;
        }
        String column = tenant.get().column();
        boolean isRestricted = plan.isRestricted(table, filter.get());
        boolean isShown =
                followed.isPresent()
                        || (ReplicaIdentity.read(session, List.of(table)).stream()
                                        .allMatch(each -> each.columns().contains(column))
                                && !session.query(PLAIN_TENANT, _ -> true, table, column)
                                        .isEmpty());
        if (!isRestricted || !isShown) {
            notes.add(
                    "Each change of %s refreshes %s for all tenants, because %s"
                            .formatted(
                                    table,
                                    query.table(),
                                    isRestricted
                                            ? "its replica identity lacks %s as an integer, uuid, text or varchar"
                                                    .formatted(column)
                                            : "the query restricts its rows neither by %s nor by a join with their parent"
                                                    .formatted(column)));
        }
        return !isRestricted || !isShown;
    }
}
