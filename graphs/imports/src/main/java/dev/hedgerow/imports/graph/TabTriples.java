package dev.hedgerow.imports.graph;

import dev.hedgerow.files.Compression;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Lines of head, relation and tail with tabs, as in the knowledge graphs FB15k and WN18RR. */
public final class TabTriples {
    private static final int SAMPLE_BYTES = 256 << 10;

    private TabTriples() {}

    /**
     * Whether the first lines are triples, and no table of three columns: the relations are words
     * that repeat, a tail is also a head, and the first line is no header, because one of its
     * values occurs again.
     */
    public static boolean matches(Path file) {
        String sample;
        try (InputStream bytes = Compression.open(file)) {
            sample = new String(bytes.readNBytes(SAMPLE_BYTES), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw Compression.damaged(file, e);
        }
        List<List<String>> lines =
                sample.substring(
                                0,
                                sample.length() < SAMPLE_BYTES
                                        ? sample.length()
                                        : sample.lastIndexOf('\n') + 1)
                        .lines()
                        .filter(line -> !line.isBlank())
                        .map(TabTriples::fields)
                        .toList();
        if (lines.size() < 2
                || !lines.stream()
                        .allMatch(
                                line -> line.size() == 3 && line.get(1).matches(".*[A-Za-z].*"))) {
            return false;
        }
        Set<String> heads = lines.stream().map(List::getFirst).collect(Collectors.toSet());
        return lines.stream().map(line -> line.get(1)).distinct().count() < lines.size()
                && lines.stream()
                        .anyMatch(line ->
                                !line.getFirst().equals(line.getLast())
                                        && heads.contains(line.getLast()))
                && lines.stream()
                        .skip(1)
                        .flatMap(List::stream)
                        .anyMatch(lines.getFirst()::contains);
    }

    private static List<String> fields(String line) {
        return List.of(line.split("\t", 5));
    }

    public static void read(List<GraphFile> files, GraphSink sink) {
        sink.key("id");
        sink.note(
                "Each line is a relationship: head, type and tail. For a table, name its columns with --columns.");
        sink.imply(id -> Optional.of(new GraphSink.Implied(GraphSink.NODE, Map.of("id", id))));
        for (GraphFile file : files) {
            sink.begin(file)
                    .lines(line -> {
                        List<String> fields = fields(line);
                        GraphFile.requireWidth(fields, 3);
                        if (fields.contains("")) {
                            throw new IllegalArgumentException(
                                    "expected a head, a relation and a tail, got an empty field");
                        }
                        sink.triple(fields.getFirst(), fields.get(1), fields.getLast());
                    });
        }
    }
}
