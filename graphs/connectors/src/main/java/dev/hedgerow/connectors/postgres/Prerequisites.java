package dev.hedgerow.connectors.postgres;

import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.MappedTables;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.connectors.jdbc.SqlSession;
import dev.hedgerow.kernel.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the tables whose changes the log cannot carry, or whose publication would make statements
 * of the application fail. The fixes that it suggests must not make such statements fail either.
 */
final class Prerequisites {
    private static final String OR_REFRESH = "the mode 'refresh' does not need this";

    private static final String GRANT =
            "SELECT format('GRANT CREATE ON DATABASE %I TO %I', current_database(), current_user)";

    private static final String TABLES =
            """
            WITH RECURSIVE %s
            SELECT name,
              ARRAY(SELECT attname::text FROM pg_constraint JOIN pg_attribute ON attrelid = conrelid AND attnum = ANY (conkey)
                    WHERE conrelid = c.oid AND contype = 'p' AND NOT condeferrable),
              ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = c.oid AND attgenerated <> ''),
              ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = c.oid AND attnotnull),
              pg_has_role(relowner, 'USAGE'), has_database_privilege(current_database(), 'CREATE')
            FROM roots c WHERE relkind <> 'v'
            """
                    .formatted(ReplicationCatalog.PARTS);

    /**
     * Has a row for each valid foreign key with these columns, which says whether equal keys have
     * equal texts in the log.
     */
    private static final String PARENT =
"""
SELECT bool_and(types <@ '{int2,int4,int8}' OR types <@ '{text,varchar}'
  OR (types[1] = types[2] AND a.atttypmod = b.atttypmod AND types[1] NOT IN ('citext', 'float4', 'float8') AND (types[1] <> 'numeric' OR a.atttypmod > 0)))
FROM pg_constraint k, unnest(conkey, confkey) pair(own, other), pg_attribute a, pg_attribute b,
  LATERAL (SELECT ARRAY(SELECT base.typname::text FROM unnest(ARRAY[a.atttypid, b.atttypid]) each_type(id)
    JOIN pg_type t ON t.oid = id JOIN pg_type base ON base.oid = coalesce(nullif(t.typbasetype, 0), t.oid))) both_types(types)
WHERE contype = 'f' AND convalidated AND (a.attrelid, a.attnum, b.attrelid, b.attnum) = (conrelid, own, confrelid, other)
  AND ARRAY[?, ?]::text[] = ARRAY(SELECT nspname || '.' || relname FROM unnest(ARRAY[conrelid, confrelid]) WITH ORDINALITY ends(id, place)
    JOIN pg_class c ON c.oid = id JOIN pg_namespace n ON n.oid = relnamespace ORDER BY place)
GROUP BY k.oid HAVING jsonb_agg(a.attname) <@ ?::jsonb
""";

    private record Table(
            String name,
            List<String> key,
            List<String> generated,
            List<String> required,
            boolean isOwned,
            boolean mayCreatePublication) {}

    private final SqlSession session;
    private final Optional<Database.Tenant> tenant;
    private final Optional<Set<String>> published;
    private final boolean hasStoredColumns;

    /**
     * @param publication present if the database's owner maintains it; empty if we create one
     */
    Prerequisites(
            SqlSession session,
            Optional<Database.Tenant> tenant,
            Optional<Publication> publication) {
        this.session = session;
        this.tenant = tenant;
        this.published = publication.map(each -> each.fullyPublished(session));
        this.hasStoredColumns = publication.stream().allMatch(it -> it.hasStoredColumns(session));
    }

    List<Violation> obstacles(List<TableMap> all) {
        if (session.query(
                        "SELECT WHERE current_setting('wal_level') = 'logical' AND NOT pg_is_in_recovery()",
                        _ -> true)
                .isEmpty()) {
            return List.of(
                    new Violation(
                            "the server",
                            "it must be a primary with wal_level = logical",
                            "set that and restart it, or use the mode 'refresh'"));
        }
        var mapping = new MappedTables(all);
        Set<String> names = mapping.watched();
        Map<String, List<Table>> tables =
                session
                        .query(
                                TABLES,
                                row ->
                                        new Table(
                                                row.getString(1),
                                                ReplicaIdentity.names(row, 2),
                                                ReplicaIdentity.names(row, 3),
                                                ReplicaIdentity.names(row, 4),
                                                row.getBoolean(5),
                                                row.getBoolean(6)),
                                ReplicationCatalog.json(names))
                        .stream()
                        .collect(Collectors.groupingBy(Table::name));
        Map<String, List<ReplicaIdentity>> identities =
                ReplicaIdentity.read(session, names).stream()
                        .collect(Collectors.groupingBy(ReplicaIdentity::table));
        var found = new ArrayList<Violation>();
        for (String name : names) {
            Optional<TableMap> followed =
                    mapping.tables().stream().filter(each -> each.table().equals(name)).findFirst();
            List<ReplicaIdentity> parts = identities.getOrDefault(name, List.of());
            for (Table table : tables.getOrDefault(name, List.of())) {
                followed.map(map -> problems(map, table, parts))
                        .orElseGet(() ->
                                problems(table, parts, List.of()).stream()
                                        .map(each -> "a query reads it, and " + each)
                                        .toList())
                        .forEach(each -> found.add(new Violation(name, each, OR_REFRESH)));
            }
        }
        return found;
    }

    private List<String> problems(TableMap map, Table table, List<ReplicaIdentity> identities) {
        if (!Set.copyOf(table.key()).equals(Set.copyOf(map.key()))) {
            return List.of(
                    "a followed table must have a non-deferrable primary key as its key, got %s for the key %s"
                            .formatted(table.key().isEmpty() ? "none" : table.key(), map.key()));
        }
        var needed = new ArrayList<>(map.key());
        tenant.map(Database.Tenant::column)
                .flatMap(map::column)
                .map(TableMap.Column::name)
                .filter(each -> map.parent().isEmpty() && !needed.contains(each))
                .ifPresent(needed::add);
        for (String column : table.generated()) {
            if (needed.contains(column)
                    || map.selected().stream().anyMatch(each -> each.name().equals(column))) {
                return List.of(
                        "the replication log lacks the generated column %s%s"
                                .formatted(
                                        column,
                                        needed.contains(column)
                                                ? ", so it cannot be a key or the tenant column"
                                                : ": remove it from the mapping"));
            }
        }
        return map.parent()
                .filter(_ -> tenant.isPresent())
                .flatMap(parent -> problem(map, parent))
                .map(List::of)
                .orElseGet(() -> problems(table, identities, needed));
    }

    /** The log has no change of a child when its parent arrives, so the parent must come first. */
    private Optional<String> problem(TableMap child, TableMap.ForeignKey parent) {
        List<Boolean> keys =
                session.query(
                        PARENT,
                        row -> row.getBoolean(1),
                        child.table(),
                        parent.target(),
                        ReplicationCatalog.json(parent.columns()));
        return Optional.of(
                        "%s to its parent %s must %s, or add the tenant column to the table"
                                .formatted(
                                        parent.columns(),
                                        parent.target(),
                                        keys.isEmpty()
                                                ? "be a valid foreign key: create it or run VALIDATE CONSTRAINT"
                                                : "have the type of that key, which is not citext, a float or a numeric without a scale: change it"))
                .filter(_ -> !keys.contains(true));
    }

    /**
     * Advises to publish a table only once its replica identities are in order, because publishing
     * it earlier can make its writes fail.
     */
    private List<String> problems(
            Table table, List<ReplicaIdentity> identities, List<String> needed) {
        List<String> problems =
                identities.stream().flatMap(each -> problem(table, each, needed).stream()).toList();
        return problems.isEmpty() ? unpublished(table).stream().toList() : problems;
    }

    private Optional<String> problem(Table table, ReplicaIdentity identity, List<String> needed) {
        if (!identity.isLogged()) {
            return Optional.of(
                    "a followed table must be logged, as must its partitions, but %s is unlogged or foreign"
                            .formatted(identity.sql()));
        }
        return identity.whyWritesFail(hasStoredColumns)
                .map(reason ->
                        "%s %s, so PostgreSQL rejects its updates and deletes while it is published"
                                .formatted(identity.sql(), reason))
                .or(() ->
                        Optional.of(
                                        "the replication log does not name the %s of a deleted row"
                                                .formatted(
                                                        identity.columns().containsAll(table.key())
                                                                ? "tenant"
                                                                : "key"))
                                .filter(_ -> !identity.columns().containsAll(needed)))
                .map(problem ->
                        problem
                                + ": "
                                + advice(table, identity, needed.isEmpty() ? table.key() : needed));
    }

    /**
     * How to add the needed columns to the replica identity so that no publication rejects updates.
     */
    private String advice(Table table, ReplicaIdentity identity, List<String> needed) {
        if (!identity.listedBy().isEmpty()) {
            return "its replica identity must have %s, but updates fail unless that agrees with its column list and row filter in the publication %s, so change them together"
                    .formatted(needed, identity.listedBy().getFirst());
        }
        String alter = "ALTER TABLE %s REPLICA IDENTITY ".formatted(identity.sql());
        if (needed.size() == table.key().size() && identity.columns().isEmpty()) {
            return "run " + alter + "DEFAULT";
        }
        // with FULL, a virtual column that is added later would make updates fail
        boolean prefersIndex =
                session.majorVersion() >= Publication.GENERATED_COLUMNS_VERSION
                        && table.required().containsAll(needed);
        if (needed.isEmpty() || (table.generated().isEmpty() && !prefersIndex)) {
            return "run " + alter + "FULL";
        }
        return "%srun CREATE UNIQUE INDEX CONCURRENTLY %s ON %s (%s), and then %sUSING INDEX %s"
                .formatted(
                        table.required().containsAll(needed)
                                ? ""
                                : "if the application always sets %s, declare it NOT NULL, "
                                        .formatted(needed.getLast()),
                        identity.index(),
                        identity.sql(),
                        needed.stream().map(this::quoted).collect(Collectors.joining(", ")),
                        alter,
                        identity.index());
    }

    private String quoted(String name) {
        return session.query("SELECT quote_ident(?)", row -> row.getString(1), name).getFirst();
    }

    private Optional<String> unpublished(Table table) {
        if (published.isPresent()) {
            return published.get().contains(table.name())
                    ? Optional.empty()
                    : Optional.of(
                            "the publication must include this table, with all its rows, columns and operations, WITH "
                                    + Publication.options(session));
        }
        if (!table.isOwned()) {
            return Optional.of(
                    "the user may not publish it: let its owner CREATE PUBLICATION NAME FOR TABLE … WITH %s, and add ?publication=NAME to the address"
                            .formatted(Publication.options(session)));
        }
        return table.mayCreatePublication()
                ? Optional.empty()
                : Optional.of(
                        "the user may not create a publication: let the owner of the database run "
                                + session.query(GRANT, row -> row.getString(1)).getFirst());
    }
}
