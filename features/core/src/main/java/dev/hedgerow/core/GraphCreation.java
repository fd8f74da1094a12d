package dev.hedgerow.core;

import dev.hedgerow.cells.Intent;
import dev.hedgerow.cells.Requirements;
import dev.hedgerow.database.host.Copies;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.Transaction;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Adds graphs to the catalog of this cell and to the registry. */
record GraphCreation(Engine engine, Authorizer authorizer, IdempotentExecutor once) {
    /**
     * @param act identifies the request for its idempotency key
     */
    public record Request(
            Principal principal,
            String name,
            Requirements wanted,
            Optional<String> key,
            String act) {}

    public Graph create(Request request, Function<Transaction, GraphId> register) {
        Principal principal = request.principal();
        request.wanted()
                .cell()
                .ifPresent(_ ->
                        authorizer.checkOperator(principal, Privilege.CREATE, "choose a cell"));
        authorizer.checkStorage(principal);
        try (var change = engine.cells().catalog().begin()) {
            Function<Transaction, String> create =
                    tx -> {
                        GraphId id = register.apply(tx);
                        change.record(
                                tx,
                                Intent.create(
                                        id,
                                        principal.tenant(),
                                        principal.actor(),
                                        request.name(),
                                        request.wanted()));
                        return id.value();
                    };
            return engine.graphs()
                    .open(
                            new GraphId(
                                    once.execute(principal, request.key(), request.act(), create)
                                            .text()));
        }
    }

    /**
     * The same for staged rows. What would refuse them at the end is checked before they are
     * written.
     */
    public Graph publish(
            Principal principal,
            String name,
            Optional<String> key,
            String act,
            Optional<GraphId> forked,
            Supplier<Graphs.Staged> stage) {
        Graphs graphs = engine.graphs();
        Optional<String> earlier = once.previousResult(principal, key, act);
        if (earlier.isPresent()) {
            return graphs.open(new GraphId(earlier.get()));
        }
        authorizer.checkStorage(principal);
        try (var now = engine.store().snapshot()) {
            graphs.requireFree(now, principal.tenant(), name);
        }
        engine.cells().catalog().precheck(principal.tenant(), principal.actor(), name);
        try (Graphs.Staged staged = engine.charged(principal.account(), stage)) {
            return create(
                    new Request(principal, name, Requirements.NONE, key, act),
                    tx -> {
                        GraphId id =
                                graphs.publish(
                                        tx, staged, principal.tenant(), name, principal.actor());
                        forked.ifPresent(source -> Copies.recordFork(tx, source, id, name));
                        return id;
                    });
        }
    }
}
