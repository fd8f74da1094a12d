package dev.hedgerow.sources;

import static dev.hedgerow.sources.SourcePlanner.require;

import dev.hedgerow.connectors.Connector;
import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.FileSnapshot;
import dev.hedgerow.connectors.SourcePlan;
import dev.hedgerow.connectors.SourceSchema;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FairShare;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schemas;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
            return List.of(address, mode, tables, mapping, tenant).toString();
        }
    }

    /**
     * @param schema empty if the plan has problems
     */
    record Proposal(Mode mode, SourcePlan plan, Optional<String> schema) {}

    /**
     * @param quiet without further changes, before a refresh or promotion
     * @param limit after which they start in any case
     * @param replace whether the graph may have a source, or its types, already
     */
    record Policy(Duration quiet, Duration limit, boolean allowProtected, boolean replace) {}

    SourcePlanner(SourceContext context) {
        this.context = context;
    }

    public Proposal plan(Principal principal, Upstream upstream) {
        require(
                Stream.of(upstream.address(), upstream.password(), upstream.tenant().toString())
                                .allMatch(each -> each.length() <= TEXT_MAX)
                        && upstream.tables().size() <= SourcePlan.TABLES_MAX,
                ("A source's address, password and tenant must have at most %,d characters, and it must"
                                + " list at most %d tables")
                        .formatted(TEXT_MAX, SourcePlan.TABLES_MAX));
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
                    : planTables(upstream);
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
                    Optional.of(Schemas.print(files.schema().declared())));
        }
    }

    private Proposal planTables(Upstream upstream) {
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
        SourcePlan plan;
        try (Database database = connector.open()) {
            plan =
                    upstream.mapping()
                            .map(tables -> SourcePlan.complete(database, tables))
                            .orElseGet(() -> SourcePlan.propose(database, upstream.tables()));
        }
        if (upstream.tenant().isPresent() && plan.problems().isEmpty()) {
            plan = withSharedTables(plan, upstream.tenant().get().column());
        }
        if (mode == Mode.FOLLOW) {
            for (TableMap table : plan.tables()) {
                upstream.tenant()
                        .ifPresent(tenant ->
                                table.column(tenant.column())
                                        .ifPresent(column ->
                                                requireCanonical(column, tenant.value())));
            }
            plan =
                    plan.with(
                            List.of(),
                            ((Connector.Followable) connector)
                                    .obstacles(
                                            plan.tables().stream()
                                                    .filter(each -> !each.key().isEmpty())
                                                    .toList(),
                                            upstream.tenant()));
        }
        return new Proposal(
                mode,
                plan,
                plan.problems().isEmpty() ? Optional.of(plan.schema()) : Optional.empty());
    }

    private static SourcePlan withSharedTables(SourcePlan plan, String column) {
        List<String> shared = SourcePlan.without(plan.tables(), column);
        require(shared.size() < plan.tables().size(), "No table has the tenant column " + column);
        return plan.with(
                shared.stream()
                        .map(table ->
                                "%s has no column %s, so the graph gets all its rows"
                                        .formatted(table, column))
                        .toList(),
                List.of());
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
