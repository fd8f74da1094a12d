package dev.hedgerow.service;

import dev.hedgerow.exports.Manifest;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.service.UseCases.ServiceDependencies;
import dev.hedgerow.service.access.Authorizer;
import dev.hedgerow.service.access.IdempotentExecutor;
import dev.hedgerow.service.export.ExportGraph;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Exports a commit as Parquet or CSV files. A branch stands for its release, as for every reader.
 */
public final class ExportUseCases {
    private final ServiceDependencies parts;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;
    private final RowUseCases rows;
    private final ExportGraph export;

    ExportUseCases(
            ServiceDependencies parts,
            Authorizer authorizer,
            IdempotentExecutor once,
            RowUseCases rows) {
        this.parts = parts;
        this.authorizer = authorizer;
        this.once = once;
        this.rows = rows;
        export = new ExportGraph(parts);
    }

    OperationType<?> operationType() {
        return export;
    }

    /** Passes each file to the caller, the manifest last. */
    public void stream(
            Principal principal,
            String graph,
            RowUseCases.Pinned at,
            Manifest.Format format,
            BiConsumer<String, byte[]> files) {
        Graph open = authorizer.graph(principal, AccessLevel.READ, "export rows", graph);
        var _ = export.write(subject(principal, open, at, format), files, (_, _) -> {});
    }

    /**
     * Starts an export that the node writes. It uses the operator's storage, so it needs the right
     * to administer.
     */
    public OperationId start(
            Principal principal,
            String graph,
            ViewAddress at,
            Manifest.Format format,
            String to,
            Optional<String> key) {
        Graph open =
                authorizer.graph(principal, AccessLevel.ADMINISTER, "export to a location", graph);
        String act = "export %s\n%s\n%s\n%s".formatted(open.id(), at, format, to);
        return new OperationId(
                once.previousResult(principal, key, act)
                        .orElseGet(() -> {
                            String location = parts.egress().exportLocations().open(to).toString();
                            var request =
                                    new ExportGraph.Request(
                                            subject(
                                                    principal,
                                                    open,
                                                    rows.pin(
                                                            principal, open.id().value(), at, true),
                                                    format),
                                            location);
                            var origin = Origin.of(principal.actor(), principal.tenant());
                            return once.execute(
                                            principal,
                                            key,
                                            act,
                                            tx ->
                                                    parts.operations()
                                                            .enqueue(tx, export, request, origin)
                                                            .value())
                                    .text();
                        }));
    }

    private static ExportGraph.Subject subject(
            Principal principal, Graph graph, RowUseCases.Pinned at, Manifest.Format format) {
        return new ExportGraph.Subject(
                graph.id().value(),
                at.address().toString(),
                at.commit().toString(),
                format,
                principal.account());
    }

    /** The rows of all exports that this process has completed. */
    public long exportedRows() {
        return export.rows();
    }
}
