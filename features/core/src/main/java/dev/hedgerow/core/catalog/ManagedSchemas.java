package dev.hedgerow.core.catalog;

import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.schema.ManagedSchema;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import java.util.Optional;
import java.util.function.BiFunction;

/** Finds the parts of a branch's schema that its migrations leave to the graph's source. */
public final class ManagedSchemas {
    private static final Schema NONE = Schemas.parse("source", Schemas.TYPED);

    private final Store store;
    private volatile BiFunction<Reader, GraphId, Optional<Schema>> declared =
            (_, _) -> Optional.empty();

    public ManagedSchemas(Store store) {
        this.store = store;
    }

    /** Sets what the source of a graph has declared on main, before the server serves. */
    public void setDeclaredSchemas(BiFunction<Reader, GraphId, Optional<Schema>> ofSource) {
        declared = ofSource;
    }

    public ManagedSchema of(Graph graph, String branch) {
        try (var now = store.snapshot()) {
            return of(now, graph, branch);
        }
    }

    /** The source commits its declaration together with its schema, so one reader has both. */
    public ManagedSchema of(Reader reader, Graph graph, String branch) {
        return new ManagedSchema(
                declared.apply(reader, graph.id()).orElse(NONE),
                graph.findBranch(reader, branch)
                        .map(each -> graph.schema(each.schemaVersion()))
                        .orElseGet(() -> graph.schema(branch)));
    }
}
