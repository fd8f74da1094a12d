package dev.hedgerow.cli.imports;

import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.ProgressBar;
import dev.hedgerow.client.Load;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** A temporary file of rows for a new graph. */
final class RowFile implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();

    private final TemporaryFolder folder = new TemporaryFolder();
    private final Path file = folder.path().resolve("rows.jsonl");
    private final Writer out = Files.newBufferedWriter(file);
    private long rows;

    RowFile() throws IOException {}

    void node(String type, Map<String, ? extends @Nullable Object> data) {
        add(Map.of("type", type, "data", data));
    }

    void edge(String type, Object from, Object to, Map<String, ? extends @Nullable Object> data) {
        add(Map.of("edge", type, "from", from, "to", to, "data", data));
    }

    long rows() {
        return rows;
    }

    private void add(Map<String, Object> row) {
        try {
            out.write(JSON.writeValueAsString(row) + "\n");
            rows++;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Loads the rows into a graph that was just created. After a failure the graph is deleted, so
     * the command can be repeated.
     *
     * @param prepare runs before the load
     */
    WriteResult fill(
            Session session, String graph, String message, ProgressBar bar, Runnable prepare)
            throws IOException {
        out.close();
        try {
            prepare.run();
            WriteResult written =
                    session.server()
                            .graph(graph)
                            .load(
                                    new Load(
                                            "main",
                                            List.of(),
                                            List.of(),
                                            List.of(file),
                                            message,
                                            null),
                                    ImportContext.listener(bar));
            bar.close();
            session.warn(written.warnings());
            return written;
        } catch (RuntimeException e) {
            session.server().graphs().delete(graph);
            throw e;
        } finally {
            bar.close();
        }
    }

    @Override
    public void close() throws IOException {
        try (folder) {
            out.close();
        }
    }
}
