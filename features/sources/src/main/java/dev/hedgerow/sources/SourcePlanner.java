package dev.hedgerow.sources;

import static dev.hedgerow.sources.SourcePlanner.require;

import dev.hedgerow.connectors.Connector;
import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.FileSnapshot;
import dev.hedgerow.connectors.MappedTables;
import dev.hedgerow.connectors.SourcePlan;
import dev.hedgerow.connectors.SourceSchema;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FairShare;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Schemas;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates what a source is to read, and finds its mapping and schema. */
final class SourcePlanner {
    private static final int TEXT_MAX = 1_000;
    private static final int PLANS_MAX = 16;

    private final FairShare plans = new FairShare(PLANS_MAX, PLANS_MAX / 2);
    private final SourceContext context;

    /** How changes arrive. */
    enum Mode {
        FOLLOW,
        REFRESH
    }

    /**
     * What to read.
     *
     * @param mode if empty, it is followed where that is possible
     * @param tables patterns, if there is no mapping
     */
    record Upstream(
            String address,
            String password,
            Optional<Mode> mode,
            List<String> tables,
            Optional<List<TableMap>> mapping,
            Optional<Database.Tenant> tenant) {
        @Override
        public String toString() {
            return address;
        }
    }

    /**
     * @param schema empty if the plan has problems
     * @param warnings about the settings of the database
     */
    record Proposal(
            Mode mode,
            SourcePlan plan,
            Selection selection,
            Optional<String> schema,
            List<String> warnings) {}

    /**
     * @param quiet without further changes, before a refresh or promotion
     * @param limit after which they start in any case
     * @param replace whether the graph may have a source, or its types, already
     * @param allRows whether the user has asked for a source without a filter
     * @param isConfirmed whether the graph may receive more than before
     */
    record Policy(
            Duration quiet,
            Duration limit,
            boolean allowProtected,
            boolean replace,
            boolean allRows,
            boolean isConfirmed) {}

    SourcePlanner(SourceContext context) {
        this.context = context;
    }

    /**
     * @param replaced what the graph receives now. Its tables stay unless others are given
     */
    public Proposal plan(Principal principal, Upstream upstream, Optional<Selection> replaced) {
        requireShort(upstream.address(), upstream.password(), upstream.tenant().toString());
        require(
                upstream.tables().size() <= SourcePlan.TABLES_MAX,
                "A source must list at most %d tables, got %,d"
                        .formatted(SourcePlan.TABLES_MAX, upstream.tables().size()));
        require(
                upstream.tables().isEmpty() || upstream.mapping().isEmpty(),
                "Specify either tables or a mapping, not both");
        plans.take(principal.account(), 1)
                .ifPresent(refusal -> {
                    throw HedgerowException.of(
                            Failure.OVERLOADED,
                            "Too many source plans are running (the limit is %d for %s); try again later"
                                    .formatted(refusal.limit(), refusal.whose()));
                });
        try {
            return SourceContext.isFiles(upstream.address())
                    ? planFiles(principal, upstream)
                    : planTables(upstream, replaced);
        } finally {
            plans.give(principal.account(), 1);
        }
    }

    private Proposal planFiles(Principal principal, Upstream upstream) {
        require(
                upstream.password().isEmpty()
                        && upstream.tables().isEmpty()
                        && upstream.mapping().isEmpty()
                        && upstream.tenant().isEmpty()
                        && upstream.mode().orElse(Mode.REFRESH) == Mode.REFRESH,
                "A file source must use the mode 'refresh', and cannot have a password, tables, mapping or tenant");
        try (FileSnapshot files =
                context.files(principal, upstream.address(), SourceSchema.NONE, _ -> {})) {
            return new Proposal(
                    Mode.REFRESH,
                    new SourcePlan(List.of(), files.notes(), List.of(), List.of()),
                    new Selection(upstream.address(), Optional.empty(), List.of(), Set.of()),
                    Optional.of(Schemas.print(files.schema().declared())),
                    List.of());
        }
    }

    private Proposal planTables(Upstream upstream, Optional<Selection> replaced) {
        require(
                upstream.password().isEmpty() || !SourceContext.isTable(upstream.address()),
                "A dynamodb:// source does not accept a password: leave it out");
        Connector connector = context.connector(upstream.address(), upstream.password());
        Mode mode =
                upstream.mode()
                        .orElse(
                                connector instanceof Connector.Followable
                                        ? Mode.FOLLOW
                                        : Mode.REFRESH);
        require(
                mode == Mode.REFRESH || connector instanceof Connector.Followable,
                "Only postgresql:// and dynamodb:// can be followed: use the mode 'refresh'");
        require(
                mode == Mode.FOLLOW || !upstream.address().matches("postgres.*[?&]publication=.*"),
                "The address can name a publication only in the mode 'follow'");
        Optional<Selection> kept =
                replaced.filter(each ->
                        upstream.tables().isEmpty()
                                && upstream.mapping().isEmpty()
                                && !each.tables().isEmpty());
        SourcePlan plan;
        try (Database database = connector.open()) {
            plan = map(database, upstream, kept);
        }
        List<String> warnings = List.of();
        if (mode == Mode.FOLLOW) {
            var followed = (Connector.Followable) connector;
            if (plan.problems().isEmpty()) {
                plan = plan.then(followed.trace(plan.tables(), upstream.tenant()));
            }
            plan = plan.with(List.of(), obstacles(followed, plan, upstream.tenant()));
            warnings = followed.warnings();
        }
        Set<String> growing =
                kept.map(Selection::growing)
                        .or(() -> upstream.mapping().map(SourcePlan::tablesWithoutColumnLists))
                        .orElse(
                                plan.tables().stream()
                                        .map(TableMap::table)
                                        .collect(Collectors.toCollection(TreeSet::new)));
        return new Proposal(
                mode,
                plan,
                new Selection(upstream.address(), upstream.tenant(), plan.tables(), growing),
                plan.problems().isEmpty() ? Optional.of(plan.schema()) : Optional.empty(),
                warnings);
    }

    private SourcePlan map(Database database, Upstream upstream, Optional<Selection> kept) {
        SourcePlan plan =
                kept.map(each ->
                                SourcePlan.evolve(
                                        database,
                                        each.tables(),
                                        each.growing(),
                                        context.expressions()))
                        .or(() ->
                                upstream.mapping()
                                        .map(tables ->
                                                SourcePlan.complete(
                                                        database, tables, context.expressions())))
                        .orElseGet(() -> SourcePlan.propose(database, upstream.tables()));
        // a replacement accepts what 'source migrate' does
        plan = plan.with(plan.drift(), List.of());
        if (upstream.tenant().isEmpty() || !plan.problems().isEmpty()) {
            return plan;
        }
        Database.Tenant tenant = upstream.tenant().get();
        require(
                plan.tables().stream().anyMatch(each -> each.column(tenant.column()).isPresent()),
                "No table has the tenant column " + tenant.column());
        return plan.forTenants(
                database, tenant, Set.copyOf(kept.map(Selection::unmarked).orElse(List.of())));
    }

    private static List<Violation> obstacles(
            Connector.Followable connector, SourcePlan plan, Optional<Database.Tenant> tenant) {
        for (TableMap table : plan.tables()) {
            tenant.ifPresent(each ->
                    table.column(each.column())
                            .ifPresent(column -> requireCanonical(column, each.value())));
        }
        var mapping = new MappedTables(plan.tables());
        var found =
                new ArrayList<>(
                        connector.obstacles(
                                plan.tables().stream()
                                        .filter(each -> !each.key().isEmpty())
                                        .toList(),
                                tenant));
        for (TableMap table : mapping.tables()) {
            table.links().stream()
                    .flatMap(each -> mapping.find(each.target()).stream())
                    .filter(each -> each.query().isPresent())
                    .forEach(query ->
                            found.add(
                                    new Violation(
                                            table.table(),
                                            "a followed table must not refer to a query, whose rows arrive later, got "
                                                    + query.table(),
                                            "follow the table with those keys, and give the query its type to add properties to it")));
        }
        return found;
    }

    static void requireShort(String... texts) {
        require(
                Stream.of(texts).allMatch(each -> each.length() <= TEXT_MAX),
                "A source's address, password and tenant must have at most %,d characters"
                        .formatted(TEXT_MAX));
    }

    public static void require(boolean holds, String sentence) {
        if (!holds) {
            throw HedgerowException.of(Failure.INVALID_REQUEST, sentence);
        }
    }

    /** The log is routed by the text of a value, so no other text may mean the same tenant. */
    private static void requireCanonical(TableMap.Column column, String value) {
        String type = column.declared().or(column::type).orElse("");
        String form =
                switch (type) {
                    case "int2", "int4", "int8", "smallserial", "serial", "bigserial", "I64" ->
                            "0|-?[1-9][0-9]*";
                    case "uuid" -> "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";
                    case "text", "varchar", "String" -> "(?s).*";
                    default ->
                            throw HedgerowException.of(
                                    Failure.INVALID_REQUEST,
                                    ("The tenant column of a followed source must be an integer, uuid, text or varchar, but"
                                                    + " %s is %s: use the mode 'refresh'")
                                            .formatted(column.name(), type));
                };
        require(
                value.matches(form),
                ("The value for the tenant column %s must be written as the database prints it: a uuid in"
                                + " lower case, an integer without leading zeros")
                        .formatted(column.name()));
    }
}
