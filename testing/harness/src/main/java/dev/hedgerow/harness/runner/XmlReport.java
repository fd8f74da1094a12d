package dev.hedgerow.harness.runner;

import dev.hedgerow.harness.runner.WorkerEvent.Kind;
import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Writes the result of a class as JUnit XML, in Surefire's dialect. JUnit's own listener would run
 * in the worker, and so report nothing for a JVM that exits or hangs.
 */
final class XmlReport {
    private XmlReport() {}

    /** Writes one file into the directory, unless the class has no tests. */
    static void write(ClassResult result, Path directory) throws IOException {
        if (result.events().isEmpty()) {
            return;
        }
        String name = result.suite() + "." + result.selector();
        Path file = Files.createDirectories(directory).resolve("TEST-" + name + ".xml");
        try (Writer writer = Files.newBufferedWriter(file)) {
            XMLStreamWriter xml =
                    XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(writer);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeStartElement("testsuite");
            xml.writeAttribute("name", name);
            xml.writeAttribute("time", seconds(result.time()));
            xml.writeAttribute("tests", String.valueOf(result.events().size()));
            xml.writeAttribute("failures", String.valueOf(result.events(Kind.FAILED).size()));
            xml.writeAttribute("errors", "0");
            xml.writeAttribute("skipped", String.valueOf(result.events(Kind.SKIPPED).size()));
            for (WorkerEvent event : result.events()) {
                writeCase(xml, result.selector().split("#", -1)[0], event);
            }
            xml.writeEndDocument();
            xml.close();
        } catch (XMLStreamException e) {
            throw new IOException("cannot write " + file, e);
        }
    }

    private static void writeCase(XMLStreamWriter xml, String className, WorkerEvent event)
            throws XMLStreamException {
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", className);
        xml.writeAttribute("name", event.test().substring(event.test().indexOf('#') + 1));
        xml.writeAttribute("time", seconds(event.time()));
        if (event.kind() != Kind.PASSED) {
            // XML 1.0 cannot represent these characters, not even as references
            String detail = event.detail().replaceAll("[\\p{Cntrl}\\uFFFE\\uFFFF&&[^\\t\\n]]", "?");
            xml.writeStartElement(event.kind() == Kind.FAILED ? "failure" : "skipped");
            xml.writeAttribute("message", detail.lines().findFirst().orElse(""));
            xml.writeCharacters(detail);
            xml.writeEndElement();
        }
        xml.writeEndElement();
    }

    private static String seconds(Duration time) {
        return BigDecimal.valueOf(time.toMillis(), 3).toPlainString();
    }
}
