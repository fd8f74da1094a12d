package dev.hedgerow.archives;

import dev.hedgerow.api.ArchiveEndpoints;
import dev.hedgerow.api.ArchiveEndpoints.ExportRequest;
import dev.hedgerow.api.ArchiveEndpoints.StartExportRequest;
import dev.hedgerow.api.Operation;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.LineSink;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.core.row.RowResource;
import dev.hedgerow.exports.Manifest;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.OperationId;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Exports a commit to the client or to a location. A branch stands for its release, as for every
 * reader.
 */
record ExportResource(Core core, ExportGraph operation) {
    private static final String EXPORT_LOCATION = "export to a location";

    private static final int FLUSH_BYTES = 32 << 10;

    List<Route> routes() {
        return List.of(
                Route.replying(ArchiveEndpoints.EXPORT, this::export)
                        .costs(Route.Cost.SCAN)
                        .needs(Privilege.READ, "export a graph")
                        .announced(),
                Route.of(ArchiveEndpoints.START_EXPORT, this::startExport)
                        .needs(Privilege.ADMINISTER, EXPORT_LOCATION));
    }

    /**
     * Starts an export that the server writes. It uses the operator's storage, so it needs the
     * right to administer.
     */
    private Operation startExport(Call call, StartExportRequest request) {
        Principal principal = call.principal();
        var body = request.body();
        ViewAddress at = Parameters.view(body.at());
        var format = Manifest.Format.parse(body.format().orElse("parquet"));
        Graph graph =
                core.authorizer()
                        .graph(principal, Privilege.ADMINISTER, EXPORT_LOCATION, request.graph());
        String act = "export %s\n%s\n%s\n%s".formatted(graph.id(), at, format, body.to());
        Optional<String> earlier = core.once().previousResult(principal, call.key(), act);
        if (earlier.isPresent()) {
            return core.operationResource().show(principal, new OperationId(earlier.get()));
        }
        String location = core.egress().exportLocations().open(body.to()).toString();
        var pinned = core.rows().pin(principal, graph.id().value(), at, true);
        var export = new ExportGraph.Request(subject(principal, graph, pinned, format), location);
        return core.operationResource().start(call, act, operation, export);
    }

    private Reply export(Call call, ExportRequest request) {
        Principal principal = call.principal();
        String graph = request.graph();
        ViewAddress at = Parameters.view(request.at());
        // The header names the commit, because the head can change during the export.
        var pinned = core.rows().pin(principal, graph, at, true);
        String format = request.format().orElse("jsonl");
        if (!format.equals("jsonl")) {
            return archive(call, graph, pinned, Manifest.Format.parse(format));
        }
        return Reply.lines(
                        lines -> {
                            try (var writer =
                                    new RowWriter(
                                            new Lines(lines, call::reauthenticate), "export")) {
                                core.rows().export(principal, graph, pinned, writer);
                            }
                        })
                .with("Hedgerow-Commit", pinned.commit().toString());
    }

    /** Sends each file while it is written, the manifest last. */
    private Reply archive(
            Call call, String name, ViewAddress.AtCommit pinned, Manifest.Format format) {
        Graph graph =
                core.authorizer()
                        .graph(call.principal(), Privilege.READ, RowResource.EXPORT_ROWS, name);
        ExportGraph.Subject subject = subject(call.principal(), graph, pinned, format);
        return new Reply.Archive(
                files -> {
                    BiConsumer<String, byte[]> checked =
                            (file, content) -> {
                                // An export ends when its token becomes invalid.
                                var _ = call.reauthenticate();
                                files.accept(file, content);
                            };
                    var _ = operation.write(subject, checked, (_, _) -> {});
                },
                Map.of("Hedgerow-Commit", pinned.commit().toString()));
    }

    private static ExportGraph.Subject subject(
            Principal principal, Graph graph, ViewAddress.AtCommit at, Manifest.Format format) {
        return new ExportGraph.Subject(
                graph.id().value(), at.commit().toString(), format, principal.account());
    }

    /** Passes the output of a writer to a response, split at line ends. */
    private static final class Lines extends OutputStream {
        private final LineSink sink;
        private final Supplier<Principal> caller;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private int unflushed;

        Lines(LineSink sink, Supplier<Principal> caller) {
            this.sink = sink;
            this.caller = caller;
        }

        @Override
        public void write(int b) {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            int start = offset;
            for (int i = offset; i < offset + length; i++) {
                if (bytes[i] == '\n') {
                    line.write(bytes, start, i - start);
                    endLine();
                    start = i + 1;
                }
            }
            line.write(bytes, start, offset + length - start);
        }

        private void endLine() {
            unflushed += line.size();
            sink.raw(line.toByteArray());
            line.reset();
            if (unflushed >= FLUSH_BYTES) {
                // An export ends when its token becomes invalid.
                var _ = caller.get();
                sink.flush();
                unflushed = 0;
            }
        }
    }
}
