package dev.hedgerow.files.text;

import dev.hedgerow.files.Csv;
import dev.hedgerow.files.Gexf;
import dev.hedgerow.files.JsonObjects;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.kernel.ValueMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import org.jspecify.annotations.Nullable;

/** See {@link Gexf}. */
public final class GexfSource extends XmlSource {
    private static final Set<String> DIRECTIONS = Set.of("directed", "undirected", "mutual");
    private static final int DECLARED_CHARACTERS_MAX = 1 << 20;

    /** By class and id. */
    private final Map<List<String>, Attribute> declared = new ValueMap<>();

    private long declaredCharacters;
    private String domain = "";

    /** Empty before the graph. */
    private String direction = "";

    private record Attribute(String title, String type, Optional<Object> fallback) {}

    public GexfSource(Input input) {
        super(input, "GEXF");
    }

    @Override
    Optional<Row> readXml() throws XMLStreamException {
        while (xml().hasNext()) {
            switch (advance() == XMLStreamConstants.START_ELEMENT ? xml().getLocalName() : "") {
                case "graph" -> {
                    if (!direction.isEmpty()) {
                        throw new XMLStreamException("files with several graphs are not supported");
                    }
                    direction = attribute("defaultedgetype", "undirected");
                }
                case "attributes" -> domain = attribute("class", "node");
                case "attribute" -> declare();
                case "node", "edge" -> {
                    return Optional.of(element(xml().getLocalName()));
                }
                default -> {}
            }
        }
        return Optional.empty();
    }

    private void declare() throws XMLStreamException {
        String id = attribute("id", "");
        String title = attribute("title", id);
        String type = attribute("type", "string");
        String fallback = "";
        while (child()) {
            boolean isDefault = xml().getLocalName().equals("default");
            String text = text().orElse("");
            fallback = isDefault ? text : fallback;
        }
        declaredCharacters +=
                Stream.of(domain, id, title, type, fallback).mapToInt(String::length).sum();
        if (declared.size() == Csv.MAX_COLUMNS || declaredCharacters > DECLARED_CHARACTERS_MAX) {
            throw new XMLStreamException(
                    "expected at most %d attributes, whose declarations total at most 1 MiB"
                            .formatted(Csv.MAX_COLUMNS));
        }
        declared.put(
                List.of(domain, id),
                new Attribute(
                        title,
                        type,
                        fallback.isEmpty()
                                ? Optional.empty()
                                : Optional.of(typed(type, fallback))));
    }

    private Map<String, Object> xmlAttributes() throws XMLStreamException {
        var all = new LinkedHashMap<String, Object>();
        for (int i = 0; i < xml().getAttributeCount(); i++) {
            all.put(xml().getAttributeLocalName(i), xml().getAttributeValue(i));
        }
        return all;
    }

    private Row element(String kind) throws XMLStreamException {
        var place = new SourceLocation(name(), xml().getLocation().getLineNumber());
        var row = new HashMap<String, @Nullable Object>();
        Map<String, Object> own = xmlAttributes();
        if (kind.equals("node")) {
            row.put("id", own.get("id"));
        } else {
            row.put("source", own.remove("source"));
            row.put("target", own.remove("target"));
            // NetworkX also writes a user's attribute of that name here
            Object type =
                    DIRECTIONS.contains(attribute("type", "")) ? own.remove("type") : direction;
            row.put(Gexf.UNDIRECTED, !Objects.equals(type, "directed"));
            if (own.get("weight") instanceof String weight) {
                own.put("weight", typed("double", weight));
            }
        }
        var properties = new LinkedHashMap<String, Object>();
        while (child()) {
            String tag = xml().getLocalName();
            switch (tag) {
                case "attvalues" -> values(kind, properties);
                case "nodes", "edges" ->
                        throw new XMLStreamException(
                                "nested nodes are not supported: name the parent of a node with 'pid'");
                case "spells", "slices", "parents" -> own.put(tag, children());
                default -> {
                    xmlAttributes()
                            .forEach((name, value) ->
                                    own.put(
                                            "viz_" + tag + (name.equals("value") ? "" : "_" + name),
                                            number(value.toString())));
                    var _ = text();
                }
            }
        }
        declared.forEach((id, each) ->
                each.fallback()
                        .filter(_ -> id.getFirst().equals(kind))
                        .ifPresent(value -> properties.putIfAbsent(each.title(), value)));
        own.forEach((name, value) -> properties.put(unused(name, properties), value));
        row.put(Gexf.PROPERTIES, properties);
        return JsonObjects.node(place, row);
    }

    private static String unused(String name, Map<String, Object> properties) {
        return properties.containsKey(name) ? unused("gexf_" + name, properties) : name;
    }

    private List<Map<String, Object>> children() throws XMLStreamException {
        var all = new ArrayList<Map<String, Object>>();
        while (child()) {
            all.add(xmlAttributes());
            var _ = text();
        }
        return all;
    }

    private void values(String kind, Map<String, Object> properties) throws XMLStreamException {
        var byTitle = new LinkedHashMap<String, List<Map<String, Object>>>();
        for (Map<String, Object> each : children()) {
            // GEXF 1.0 has 'id' for 'for'
            String id = Objects.toString(each.remove(each.containsKey("for") ? "for" : "id"), "");
            Attribute attribute =
                    declared.getOrDefault(
                            List.of(kind, id), new Attribute(id, "string", Optional.empty()));
            each.put("value", typed(attribute.type(), each.getOrDefault("value", "").toString()));
            byTitle.computeIfAbsent(attribute.title(), _ -> new ArrayList<>()).add(each);
        }
        byTitle.forEach((title, all) ->
                properties.put(
                        title,
                        all.size() == 1 && all.getFirst().size() == 1
                                ? all.getFirst().getOrDefault("value", "")
                                : all));
    }

    private static Object number(String text) {
        if (text.matches("-?[0-9]{1,18}")) {
            return Long.valueOf(text);
        }
        return text.matches("-?[0-9]{1,40}(\\.[0-9]{1,60})?([eE][-+]?[0-9]{1,3})?")
                ? Double.valueOf(text)
                : text;
    }

    private static Object typed(String type, String text) {
        if (type.startsWith("list") && !type.startsWith("listlist")) {
            // GEXF 1.3 has [a, b], and earlier versions a|b
            boolean hasBrackets = text.startsWith("[") && text.endsWith("]");
            String inner = hasBrackets ? text.substring(1, text.length() - 1) : text;
            if (hasBrackets && (inner.contains("\"") || inner.contains("'"))) {
                // the specification has no rule for quotes
                return text;
            }
            var all = new ArrayList<Object>();
            for (String each :
                    inner.isEmpty() ? new String[0] : inner.split(hasBrackets ? "," : "\\|", -1)) {
                all.add(typed(type.substring("list".length()), each.strip()));
            }
            return all;
        }
        try {
            return switch (type) {
                case "integer", "long", "short", "byte" -> Long.valueOf(text.strip());
                case "float", "double" ->
                        Double.valueOf(
                                text.replaceFirst("(?i)inf$", "Infinity").replace("nan", "NaN"));
                case "boolean" ->
                        switch (text.strip().toLowerCase(Locale.ROOT)) {
                            case "true", "1" -> true;
                            case "false", "0" -> false;
                            default -> throw new NumberFormatException();
                        };
                default -> text;
            };
        } catch (NumberFormatException _) {
            // NetworkX declares an attribute with the type of its first value
            return number(text);
        }
    }
}
