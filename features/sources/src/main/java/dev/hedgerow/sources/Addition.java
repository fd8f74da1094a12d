package dev.hedgerow.sources;

import dev.hedgerow.connectors.SourcePlan;
import dev.hedgerow.connectors.SourceSchema;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.sources.SourcePlanner.Mode;
import dev.hedgerow.sources.SourcePlanner.Policy;
import dev.hedgerow.sources.SourcePlanner.Proposal;
import dev.hedgerow.sources.SourcePlanner.Upstream;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A planned source for a graph. */
record Addition(
        SourceContext context, Graph graph, Upstream upstream, Policy policy, Proposal proposal) {
    private static final int NOTES_MAX = 100;

    /**
     * @throws HedgerowException SCHEMA_INVALID; ALREADY_EXISTS; FORBIDDEN for a protected main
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
        SourceStore.put(
                tx,
                id,
                settings(tx),
                new SourceStore.Definition(
                        plan.tables(),
                        declared.orElse(Schemas.TYPED),
                        Map.of(),
                        plan.notes().stream().limit(NOTES_MAX).toList(),
                        policy.replace()),
                context.now());
    }

    private SourceStore.Settings settings(Transaction tx) {
        String password =
                upstream.password().isEmpty()
                        ? ""
                        : context.core().egress().secrets().seal(upstream.password());
        if (proposal.mode() == Mode.FOLLOW) {
            SourceStore.requireRoom(tx, graph.entry().tenant(), upstream.address());
        }
        Optional<String> slot =
                proposal.mode() == Mode.FOLLOW
                        ? Optional.of(
                                SourceStore.feed(
                                        tx,
                                        graph.entry().tenant(),
                                        upstream.address(),
                                        password,
                                        context.core().environment()))
                        : Optional.empty();
        return new SourceStore.Settings(
                upstream.address(),
                password,
                slot,
                upstream.tenant(),
                policy.quiet(),
                policy.limit(),
                policy.allowProtected());
    }
}
