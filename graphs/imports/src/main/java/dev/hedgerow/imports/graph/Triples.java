package dev.hedgerow.imports.graph;

import com.apicatalog.rdf.api.RdfQuadConsumer;
import com.apicatalog.rdf.nquads.NQuadsReader;
import com.apicatalog.rdf.nquads.NQuadsReaderException;
import dev.hedgerow.schema.TextValues;
import java.io.IOException;
import java.io.StringReader;
import java.time.DateTimeException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * N-Triples (W3C, RDF 1.1). Resources are nodes, and literals their properties. A predicate has the
 * last part of its IRI as its name, or the whole IRI if an earlier one has that part.
 */
public final class Triples {
    private static final String XSD = "http://www.w3.org/2001/XMLSchema#";
    private static final String URI = "uri";
    private static final int PREDICATES_MAX = 10_000;
    private static final int PREDICATE_MAX = 1_000;

    private final GraphSink sink;
    private final Map<String, String> names = new HashMap<>();
    private final Set<String> taken = new HashSet<>(Set.of("", URI));

    private Triples(GraphSink sink) {
        this.sink = sink;
    }

    public static void read(List<GraphFile> files, GraphSink sink) {
        sink.key(URI);
        sink.imply(id ->
                Optional.of(
                        new GraphSink.Implied(
                                "Resource", id.startsWith("\0") ? Map.of() : Map.of(URI, id))));
        var triples = new Triples(sink);
        files.forEach(file -> sink.begin(file).lines(line -> triples.line(file, line)));
    }

    /** The parser gets one line at a time, which bounds its memory. */
    private void line(GraphFile file, String line) {
        try (var parser = new NQuadsReader(new StringReader(line))) {
            parser.provide((subject, predicate, object, datatype, language, direction, graph) -> {
                if (graph != null) {
                    throw new IllegalArgumentException(
                            "N-Quads are not supported: remove the graph names");
                }
                if (language != null) {
                    sink.note("Literals lose their language tags.");
                }
                if (RdfQuadConsumer.isLiteral(datatype, language, direction)) {
                    sink.attribute(
                            id(file, subject),
                            name(predicate),
                            literal(object, String.valueOf(datatype)));
                } else {
                    sink.triple(id(file, subject), name(predicate), id(file, object));
                }
            });
        } catch (NQuadsReaderException | IOException e) {
            throw new IllegalArgumentException("invalid triple: " + e.getMessage(), e);
        }
    }

    /** Blank nodes belong to their file. */
    private static String id(GraphFile file, String resource) {
        return RdfQuadConsumer.isBlank(resource)
                ? GraphSink.scoped("\0" + file.name(), resource)
                : resource;
    }

    private String name(String predicate) {
        if (predicate.length() > PREDICATE_MAX || names.size() > PREDICATES_MAX) {
            throw new IllegalArgumentException(
                    "the file must have at most %,d predicates, each of at most %,d characters"
                            .formatted(PREDICATES_MAX, PREDICATE_MAX));
        }
        return names.computeIfAbsent(
                predicate,
                _ -> {
                    String local =
                            predicate.substring(
                                    Math.max(predicate.lastIndexOf('#'), predicate.lastIndexOf('/'))
                                            + 1);
                    return taken.add(local) ? local : predicate;
                });
    }

    /** RDF allows a literal that does not have its type. It stays a string. */
    private static Object literal(String text, String datatype) {
        try {
            return switch (datatype.startsWith(XSD) ? datatype.substring(XSD.length()) : "") {
                case "integer",
                        "long",
                        "int",
                        "short",
                        "byte",
                        "nonNegativeInteger",
                        "positiveInteger",
                        "nonPositiveInteger",
                        "negativeInteger",
                        "unsignedLong",
                        "unsignedInt",
                        "unsignedShort",
                        "unsignedByte" ->
                        Long.valueOf(text);
                case "decimal" -> PropertyValues.decimal(text);
                case "double", "float" -> Double.valueOf(text.replace("INF", "Infinity"));
                case "boolean" ->
                        text.matches("true|1|false|0") ? (Object) text.matches("true|1") : text;
                case "date", "dateTime" -> TextValues.temporal(text);
                default -> text;
            };
        } catch (NumberFormatException | DateTimeException _) {
            return text;
        }
    }
}
