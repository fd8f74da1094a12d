package dev.hedgerow.client;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Import;
import dev.hedgerow.api.ImportEndpoints;
import dev.hedgerow.api.ImportEndpoints.LoadImportRequest;
import dev.hedgerow.api.ImportEndpoints.OfImport;
import dev.hedgerow.api.ImportEndpoints.ProposeImportRequest;
import dev.hedgerow.api.ImportEndpoints.SendImportFileRequest;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.client.http.LongRunningCall;
import dev.hedgerow.client.http.Transport;
import java.io.FileNotFoundException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An import of files that describe a graph, which the node reads. Closing it cancels the work, and
 * deletes the files there.
 */
public final class GraphImport implements AutoCloseable {
    private final Transport transport;
    private final String id;

    /** The part of a proposal that such files have. */
    public record Proposal(String schema, Import.ProposedGraph graph) {}

    GraphImport(Transport transport, String id) {
        this.transport = transport;
        this.id = id;
    }

    public void send(Path file) throws FileNotFoundException {
        var request =
                new SendImportFileRequest(id, String.valueOf(file.getFileName()), Optional.empty());
        var _ =
                transport.write(
                        transport
                                .request(ImportEndpoints.SEND_IMPORT_FILE, request)
                                .header("Content-Type", Endpoint.BYTES)
                                .PUT(BodyPublishers.ofFile(file)),
                        Import.ImportFile.class);
    }

    /**
     * Reads the files, and writes nothing.
     *
     * @param separators of the fields of edge lists, by the names of the files that need one
     */
    public Proposal propose(Map<String, String> separators, Consumer<Operation.Progress> progress) {
        var files = new HashMap<String, Import.FileChoice>();
        separators.forEach((name, each) -> files.put(name, Import.FileChoice.separatedBy(each)));
        var request =
                new ProposeImportRequest(
                        id,
                        Optional.empty(),
                        new Import.ImportChoices(
                                Optional.empty(),
                                Optional.of(files),
                                Optional.empty(),
                                Optional.empty()));
        return LongRunningCall.await(
                transport,
                transport.request(ImportEndpoints.PROPOSE_IMPORT, request),
                Proposal.class,
                progress);
    }

    /** Creates the proposed graph. After a failure, there is none. */
    public WriteResult create(String graph, String message, Consumer<Operation.Progress> progress) {
        var request =
                new LoadImportRequest(
                        id,
                        Optional.empty(),
                        new Import.LoadImport(graph, Optional.of(true), Optional.of(message)));
        return LongRunningCall.await(
                        transport,
                        transport.request(ImportEndpoints.LOAD_IMPORT, request),
                        Import.LoadedImport.class,
                        progress)
                .written();
    }

    @Override
    public void close() {
        try {
            var _ = transport.call(ImportEndpoints.END_IMPORT, new OfImport(id, Optional.empty()));
        } catch (ClientException _) {
            // the graph can be committed already, and the node deletes idle imports by itself
        }
    }
}
