package dev.hedgerow.imports;

import dev.hedgerow.files.Compression;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.kernel.HedgerowException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * JSONL files for converted rows, in numbered folders. A file has the name of its source, and a row
 * the same line, so that the problems of a load name the source.
 */
final class RowFiles implements AutoCloseable {
    private final Path folder;
    private final List<Path> files = new ArrayList<>();
    private final Map<String, Target> open = new LinkedHashMap<>();

    RowFiles(Path folder) {
        this.folder = folder;
    }

    private static final class Target {
        private final RowWriter writer;
        private long line;

        Target(RowWriter writer) {
            this.writer = writer;
        }
    }

    /** Writes a row at its line of a file. */
    void write(String name, Row row) {
        ConvertedBytes.check();
        Target target = open.computeIfAbsent(name, this::create);
        for (target.line++; target.line < row.place().line(); target.line++) {
            target.writer.writeBlank();
        }
        target.writer.write(row);
    }

    private Target create(String name) {
        try {
            // a load would unpack a file of that name
            String plain = Compression.plainName(name);
            Path file = Files.createDirectories(folder.resolve("" + files.size())).resolve(plain);
            files.add(file);
            var stream = new BufferedOutputStream(ConvertedBytes.create(file), 1 << 16);
            return new Target(new RowWriter(stream, name));
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot write converted rows in " + folder);
        }
    }

    /** All files so far. */
    List<Path> files() {
        return List.copyOf(files);
    }

    /** Ends the files of one source. */
    @Override
    public void close() {
        open.values().forEach(target -> target.writer.close());
        open.clear();
    }
}
