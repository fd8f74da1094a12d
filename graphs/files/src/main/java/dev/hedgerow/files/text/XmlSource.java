package dev.hedgerow.files.text;

import dev.hedgerow.files.Row;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/** The rows of an XML document. It reads neither DTDs nor external entities. */
abstract class XmlSource extends DocumentSource {
    /** The parser keeps every name that it has seen. */
    private static final int NAMES_MAX = 10_000;

    private final String format;
    private final Set<String> names = new HashSet<>();
    private @Nullable XMLStreamReader reader;

    XmlSource(Input input, String format) {
        super(input);
        this.format = format;
    }

    abstract Optional<Row> readXml() throws XMLStreamException;

    @Override
    Optional<Row> read() {
        try {
            return readXml();
        } catch (XMLStreamException e) {
            return bad(
                    reader == null ? 1 : reader.getLocation().getLineNumber(),
                    "the %s cannot be read: %s"
                            .formatted(
                                    format,
                                    String.valueOf(e.getMessage())
                                            .replaceFirst("(?s)^ParseError.*?Message: ", "")));
        }
    }

    XMLStreamReader xml() throws XMLStreamException {
        if (reader == null) {
            XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
            factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
            factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
            // without a DTD there are only entities such as &amp;, of which the JDK allows 100,000
            factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
            factory.setProperty("jdk.xml.totalEntitySizeLimit", 0);
            reader = factory.createXMLStreamReader(input);
        }
        return reader;
    }

    int advance() throws XMLStreamException {
        XMLStreamReader xml = xml();
        int event = xml.next();
        if (xml.isStartElement()) {
            names.add(xml.getPrefix() + xml.getLocalName());
            for (int i = 0; i < xml.getAttributeCount(); i++) {
                names.add(xml.getAttributePrefix(i) + xml.getAttributeLocalName(i));
            }
            for (int i = 0; i < xml.getNamespaceCount(); i++) {
                names.add(xml.getNamespacePrefix(i) + xml.getNamespaceURI(i));
            }
        } else if (event == XMLStreamConstants.PROCESSING_INSTRUCTION) {
            names.add(xml.getPITarget());
        }
        if (names.size() > NAMES_MAX) {
            throw new XMLStreamException(
                    "the XML has too many different names of elements, attributes and namespaces: the limit is "
                            + NAMES_MAX);
        }
        return event;
    }

    String attribute(String name, String fallback) throws XMLStreamException {
        return Objects.requireNonNullElse(xml().getAttributeValue(null, name), fallback);
    }

    /** Moves to the next child of the current element; false at its end. */
    boolean child() throws XMLStreamException {
        do {
            advance();
        } while (!xml().isStartElement() && !xml().isEndElement());
        return xml().isStartElement();
    }

    /** Reads to the end of the current element; empty if it has children. */
    Optional<String> text() throws XMLStreamException {
        var text = new StringBuilder();
        boolean isPlain = true;
        int depth = 1;
        while (depth > 0) {
            switch (advance()) {
                case XMLStreamConstants.START_ELEMENT -> {
                    depth++;
                    isPlain = false;
                }
                case XMLStreamConstants.END_ELEMENT -> depth--;
                case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA ->
                        text.append(xml().getText());
                default -> {}
            }
        }
        return isPlain ? Optional.of(text.toString()) : Optional.empty();
    }
}
