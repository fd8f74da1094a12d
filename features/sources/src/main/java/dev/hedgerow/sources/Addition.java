package dev.hedgerow.sources;

import dev.hedgerow.connectors.SourcePlan;
import dev.hedgerow.connectors.SourceSchema;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.sources.SourcePlanner.Mode;
import dev.hedgerow.sources.SourcePlanner.Policy;
import dev.hedgerow.sources.SourcePlanner.Proposal;
import dev.hedgerow.sources.SourcePlanner.Upstream;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A planned source for a graph.
 *
 * @param mayMigrate whether its first snapshot may drop, convert and take over
 */
record Addition(
        SourceContext context,
        Graph graph,
        Upstream upstream,
        Policy policy,
        Proposal proposal,
        boolean mayMigrate) {
    private static final int NOTES_MAX = 100;

    /**
     * @throws HedgerowException SCHEMA_INVALID; ALREADY_EXISTS; CONFIRMATION_REQUIRED; FORBIDDEN
     *     for a protected main
     */
    public void store(Transaction tx) {
        SourcePlan plan = proposal.plan().orThrow();
        String id = graph.id().value();
        Optional<String> declared =
                SourceStore.DEFINITION.find(tx, id).map(SourceStore.Definition::schema);
        List<String> existing =
                SourceSchema.parse(proposal.schema().orElseThrow())
                        .takenOver(SourceSchema.NONE, graph.schema(Branch.MAIN));
        if (!policy.replace() && (declared.isPresent() || !existing.isEmpty())) {
            throw HedgerowException.of(
                    Failure.ALREADY_EXISTS,
                    "%s already has %s; --replace lets this source replace their rows"
                            .formatted(
                                    graph.entry().name(),
                                    declared.isPresent()
                                            ? "a source and its types"
                                            : "the types " + existing));
        }
        context.checkMayCommit(tx, graph, policy.allowProtected());
        requireConfirmation(tx);
        SourceStore.put(
                tx,
                id,
                settings(tx),
                new SourceStore.Definition(
                        plan.tables(),
                        declared.orElse(Schemas.TYPED),
                        // the earlier layouts tell whether the tables are still the same
                        SourceStore.latest(tx, id)
                                .filter(each ->
                                        each.settings().address().equals(upstream.address()))
                                .map(each -> each.definition().layouts())
                                .orElse(Map.of()),
                        plan.notes().stream().limit(NOTES_MAX).toList(),
                        mayMigrate,
                        Optional.of(proposal.selection().growing())),
                context.now());
    }

    /** What the graph would receive beyond the selection of its current or last source. */
    List<Violation> widening(Reader reader) {
        return SourceStore.latest(reader, graph.id().value())
                .map(each -> proposal.selection().beyond(each.selection()))
                .orElseGet(() ->
                        forgottenFilter(reader instanceof Transaction tx ? tx.snapshot() : reader));
    }

    private void requireConfirmation(Transaction tx) {
        List<Violation> more = widening(tx);
        if (!more.isEmpty() && !policy.isConfirmed()) {
            throw HedgerowException.refused(
                    Failure.CONFIRMATION_REQUIRED,
                    "%s would receive more than was chosen so far, and its history would keep it; nothing was changed. Repeat the request with a confirmation if all its readers may see this"
                            .formatted(graph.entry().name()),
                    more);
        }
    }

    /**
     * Where other graphs have a filter, a source without one is likely a mistake, such as a
     * misspelt graph name.
     */
    private List<Violation> forgottenFilter(Reader reader) {
        if (upstream.tenant().isPresent()
                || policy.allRows()
                || !Passwords.isNeeded(upstream.address())) {
            return List.of();
        }
        return new Passwords(context)
                .sources(reader, graph.entry().tenant(), upstream.address()).values().stream()
                        .flatMap(each -> each.tenant().stream())
                        .filter(filter ->
                                proposal.plan().tables().stream()
                                        .anyMatch(
                                                table -> table.column(filter.column()).isPresent()))
                        .limit(1)
                        .map(filter ->
                                new Violation(
                                        "rows",
                                        "those of all tenants, while other graphs of this database have a filter on "
                                                + filter.column(),
                                        "add --where, or --all-rows"))
                        .toList();
    }

    private SourceStore.Settings settings(Transaction tx) {
        String password = context.seal(upstream.password());
        Optional<String> slot = Optional.empty();
        if (proposal.mode() == Mode.FOLLOW) {
            String tenant = graph.entry().tenant();
            SourceStore.requireRoom(tx, tenant, upstream.address());
            slot =
                    Optional.of(
                            SourceStore.feed(
                                    tx,
                                    tenant,
                                    upstream.address(),
                                    password,
                                    context.core().environment()));
            SourceStore.warn(tx, slot.get(), proposal.warnings());
        }
        return new SourceStore.Settings(
                upstream.address(),
                slot.isPresent() ? "" : password,
                slot,
                upstream.tenant(),
                policy.quiet(),
                policy.limit(),
                policy.allowProtected());
    }
}
