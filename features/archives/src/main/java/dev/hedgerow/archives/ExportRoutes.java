package dev.hedgerow.archives;

import dev.hedgerow.api.ArchiveEndpoints;
import dev.hedgerow.api.ArchiveEndpoints.ExportRequest;
import dev.hedgerow.api.ArchiveEndpoints.StartExportRequest;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.LineSink;
import dev.hedgerow.core.OperationResource;
import dev.hedgerow.core.Parameters;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.Reply;
import dev.hedgerow.core.Route;
import dev.hedgerow.core.RowResource;
import dev.hedgerow.exports.Manifest;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.graph.ViewAddress;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Routes that export the rows of a graph, to the client or to a location. */
final class ExportRoutes {

    private static final int FLUSH_BYTES = 32 << 10;

    private final RowResource rows;
    private final ExportUseCases exports;
    private final OperationResource operations;

    ExportRoutes(RowResource rows, ExportUseCases exports, OperationResource operations) {
        this.rows = rows;
        this.exports = exports;
        this.operations = operations;
    }

    public List<Route> routes() {
        return List.of(
                Route.replying(ArchiveEndpoints.EXPORT, this::export)
                        .needs(Privilege.READ, "export a graph")
                        .announced(),
                Route.of(ArchiveEndpoints.START_EXPORT, this::startExport)
                        .needs(Privilege.ADMINISTER, "export to a location"));
    }

    private Operation startExport(Call call, StartExportRequest request) {
        Graph.StartExport body = request.body();
        var started =
                exports.start(
                        call.principal(),
                        request.graph(),
                        Parameters.view(body.at()),
                        Manifest.Format.parse(body.format().orElse("parquet")),
                        body.to(),
                        call.key());
        return operations.show(call.principal(), started);
    }

    private Reply export(Call call, ExportRequest request) {
        Principal principal = call.principal();
        String graph = request.graph();
        ViewAddress at = Parameters.view(request.at());
        // the header names the commit, because the head of the branch can change during the
        // export
        var pinned = rows.pin(principal, graph, at, true);
        String format = request.format().orElse("jsonl");
        if (!format.equals("jsonl")) {
            return archive(call, graph, pinned, Manifest.Format.parse(format));
        }
        return Reply.lines(
                        lines -> {
                            try (var writer =
                                    new RowWriter(
                                            new Lines(lines, call::reauthenticate), "export")) {
                                rows.export(principal, graph, pinned, writer);
                            }
                        })
                .with("Hedgerow-Commit", pinned.commit().toString());
    }

    private Reply archive(
            Call call, String graph, RowResource.Pinned pinned, Manifest.Format format) {

        return new Reply.Archive(
                files ->
                        exports.stream(
                                call.principal(),
                                graph,
                                pinned,
                                format,
                                (name, content) -> {
                                    // an export ends when its token becomes invalid
                                    var _ = call.reauthenticate();
                                    files.accept(name, content);
                                }),
                Map.of("Hedgerow-Commit", pinned.commit().toString()));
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
            if (b != '\n') {
                line.write(b);
                return;
            }
            unflushed += line.size();
            sink.raw(line.toByteArray());
            line.reset();
            if (unflushed >= FLUSH_BYTES) {
                // an export ends when its token becomes invalid
                var _ = caller.get();
                sink.flush();
                unflushed = 0;
            }
        }
    }
}
