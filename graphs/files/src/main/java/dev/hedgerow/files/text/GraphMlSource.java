package dev.hedgerow.files.text;

import dev.hedgerow.files.Csv;
import dev.hedgerow.files.GraphMl;
import dev.hedgerow.files.JsonObjects;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.SourceLocation;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import org.jspecify.annotations.Nullable;

/** See {@link GraphMl}. */
public final class GraphMlSource extends XmlSource {
    private static final String LABEL = "~label";

    private final Map<String, Key> keys = new LinkedHashMap<>();

    private boolean isDirected = true;
    private boolean hasGraph;

    private record Key(String domain, String column, Optional<String> fallback) {}

    public GraphMlSource(Input input) {
        super(input, "GraphML");
    }

    @Override
    Optional<Row> readXml() throws XMLStreamException {
        while (xml().hasNext()) {
            switch (advance() == XMLStreamConstants.START_ELEMENT ? xml().getLocalName() : "") {
                case "key" -> key();
                case "graph" -> {
                    if (hasGraph) {
                        throw new XMLStreamException("files with several graphs are not supported");
                    }
                    hasGraph = true;
                    isDirected = !attribute("edgedefault", "").equals("undirected");
                }
                case "node", "edge" -> {
                    return Optional.of(element(xml().getLocalName()));
                }
                case "hyperedge" -> throw new XMLStreamException("hyperedges are not supported");
                default -> {}
            }
        }
        return Optional.empty();
    }

    private void key() throws XMLStreamException {
        if (hasGraph || keys.size() == Csv.MAX_COLUMNS) {
            throw new XMLStreamException(
                    "expected at most %d keys (<key> elements), all before the <graph> element"
                            .formatted(Csv.MAX_COLUMNS));
        }
        String id = attribute("id", "");
        String domain = attribute("for", "all");
        String name = attribute("attr.name", id);
        // APOC writes a list as JSON
        String type =
                attribute("attr.list", "").isEmpty() ? attribute("attr.type", "string") : "json";
        Optional<String> fallback = Optional.empty();
        while (child()) {
            boolean isDefault = xml().getLocalName().equals("default");
            Optional<String> text = text();
            fallback = isDefault ? text : fallback;
        }
        keys.put(
                id,
                new Key(
                        domain,
                        name.equals("labelV") || name.equals("labelE") ? LABEL : name + ":" + type,
                        fallback));
    }

    private Row element(String kind) throws XMLStreamException {
        if (!hasGraph) {
            throw new XMLStreamException("a <%s> element is outside <graph>".formatted(kind));
        }
        var place = new SourceLocation(name(), xml().getLocation().getLineNumber());
        var values = new LinkedHashMap<String, @Nullable Object>();
        boolean isNode = kind.equals("node");
        String labelName = isNode ? "labels" : "label";
        String label = attribute(labelName, "");
        values.put("~id", xml().getAttributeValue(null, "id"));
        if (isNode) {
            values.put(LABEL, label.isEmpty() ? "Node" : label.replace(':', ';'));
        } else {
            values.put(LABEL, label.isEmpty() ? "Edge" : label);
            values.put("~from", attribute("source", ""));
            values.put("~to", attribute("target", ""));
            if (attribute("directed", String.valueOf(isDirected)).equals("false")) {
                values.put(GraphMl.UNDIRECTED, "true");
            }
        }
        for (Key key : keys.values()) {
            if (key.domain().equals(kind) || key.domain().equals("all")) {
                key.fallback().ifPresent(text -> values.put(key.column(), text));
            }
        }
        while (child()) {
            String tag = xml().getLocalName();
            if (tag.equals("graph")) {
                throw new XMLStreamException("nested graphs are not supported");
            }
            String id = attribute("key", tag);
            Key key = keys.get(id);
            text().filter(_ -> tag.equals("data") || tag.equals("desc"))
                    .ifPresentOrElse(
                            text -> values.put(key == null ? id + ":string" : key.column(), text),
                            () -> values.put(GraphMl.MARKUP, "true"));
        }
        // APOC writes labels twice
        values.remove(labelName + ":string", label);
        return JsonObjects.node(place, values);
    }
}
