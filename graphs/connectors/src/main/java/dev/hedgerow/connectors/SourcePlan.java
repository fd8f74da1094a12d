package dev.hedgerow.connectors;

import dev.hedgerow.connectors.mapper.CatalogComparison;
import dev.hedgerow.connectors.mapper.Declarations;
import dev.hedgerow.connectors.mapper.Derivations;
import dev.hedgerow.connectors.mapper.DirectMapper;
import dev.hedgerow.connectors.mapper.TenantRules;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.HiddenProperties;
import dev.hedgerow.schema.Schemas;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A mapping that was compared with the catalog of its database.
 *
 * @param notes guesses and omissions
 * @param problems prevent the use of the mapping
 * @param drift changes of the database that would drop or convert values of the graph; {@code
 *     tables} has them already
 */
public record SourcePlan(
        List<TableMap> tables, List<String> notes, List<Violation> problems, List<String> drift) {
    public static final int TABLES_MAX = 500;

    public static SourcePlan of(List<TableMap> tables) {
        return new SourcePlan(tables, List.of(), List.of(), List.of());
    }

    /**
     * Proposes a mapping.
     *
     * @param patterns of tables, with {@code *}; the schema can be left out. None means all
     */
    public static SourcePlan propose(Database database, List<String> patterns) {
        return new DirectMapper(database).propose(patterns);
    }

    /**
     * Completes a user's mapping. A column that it does not list is left out, unless it lists none.
     */
    public static SourcePlan complete(
            Database database, List<TableMap> tables, Schemas.Expressions expressions) {
        return new CatalogComparison(database, false, tablesWithoutColumnLists(tables), expressions)
                .of(tables);
    }

    /** The tables for which a user's mapping lists no columns. */
    public static Set<String> tablesWithoutColumnLists(List<TableMap> tables) {
        return tables.stream()
                .filter(each -> each.columns().isEmpty())
                .map(TableMap::table)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Follows the changes of the catalog since a mapping was completed.
     *
     * @param growing the tables whose new columns become properties; others leave them out
     */
    public static SourcePlan evolve(
            Database database,
            List<TableMap> tables,
            Set<String> growing,
            Schemas.Expressions expressions) {
        return new CatalogComparison(database, true, growing, expressions).of(tables);
    }

    /**
     * Gives child tables their parents, and adds the problems of tables that would give one tenant
     * the rows of all.
     *
     * @param accepted tables that need not be marked as shared, because the graph has all their
     *     rows already
     */
    public SourcePlan forTenants(Database database, Database.Tenant tenant, Set<String> accepted) {
        return then(new TenantRules(database, tables, tenant, accepted).plan());
    }

    /** The tables of the next planning step, with the findings of both steps. */
    public SourcePlan then(SourcePlan next) {
        return new SourcePlan(next.tables, notes, problems, drift).with(next.notes, next.problems);
    }

    public SourcePlan with(List<String> moreNotes, List<Violation> moreProblems) {
        return new SourcePlan(
                tables,
                Stream.concat(notes.stream(), moreNotes.stream()).toList(),
                Stream.concat(problems.stream(), moreProblems.stream()).toList(),
                drift);
    }

    /**
     * @throws HedgerowException SCHEMA_INVALID with the problems
     */
    public SourcePlan orThrow() {
        if (!problems.isEmpty()) {
            throw HedgerowException.refused(
                    Failure.SCHEMA_INVALID,
                    "The tables cannot be mapped: " + problems.getFirst(),
                    problems);
        }
        return this;
    }

    /**
     * The text of a schema with only these types. The database enforces its own rules, so every
     * property outside a key is optional.
     */
    public String schema() {
        return Declarations.of(tables);
    }

    /** What the mapping computes from the columns of other properties. */
    public List<HiddenProperties.Derivation> derivations() {
        return Derivations.of(new MappedTables(tables));
    }
}
