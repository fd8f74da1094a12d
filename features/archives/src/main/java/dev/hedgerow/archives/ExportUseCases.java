package dev.hedgerow.archives;

import dev.hedgerow.core.Authorizer;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.IdempotentExecutor;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.RowResource;
import dev.hedgerow.exports.Manifest;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.OperationId;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Exports a commit as Parquet or CSV files. A branch stands for its release, as for every reader.
 */
final class ExportUseCases {
    private final Core core;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;
    private final RowResource rows;
    private final ExportGraph export;

    ExportUseCases(
            Core core,
            Authorizer authorizer,
            IdempotentExecutor once,
            RowResource rows,
            ExportGraph export) {
        this.core = core;
        this.authorizer = authorizer;
        this.once = once;
        this.rows = rows;
        this.export = export;
    }

    /** Passes each file to the caller, the manifest last. */
    public void stream(
            Principal principal,
            String graph,
            RowResource.Pinned at,
            Manifest.Format format,
            BiConsumer<String, byte[]> files) {
        Graph open = authorizer.graph(principal, Privilege.READ, "export rows", graph);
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
                authorizer.graph(principal, Privilege.ADMINISTER, "export to a location", graph);
        String act = "export %s\n%s\n%s\n%s".formatted(open.id(), at, format, to);
        return new OperationId(
                once.previousResult(principal, key, act)
                        .orElseGet(() -> {
                            String location = core.egress().exportLocations().open(to).toString();
                            var request =
                                    new ExportGraph.Request(
                                            subject(
                                                    principal,
                                                    open,
                                                    rows.pin(
                                                            principal, open.id().value(), at, true),
                                                    format),
                                            location);
                            var origin = principal.origin();
                            return once.execute(
                                            principal,
                                            key,
                                            act,
                                            tx ->
                                                    core.operations()
                                                            .enqueue(tx, export, request, origin)
                                                            .value())
                                    .text();
                        }));
    }

    private static ExportGraph.Subject subject(
            Principal principal, Graph graph, RowResource.Pinned at, Manifest.Format format) {
        return new ExportGraph.Subject(
                graph.id().value(),
                at.address().toString(),
                at.commit().toString(),
                format,
                principal.account());
    }
}
