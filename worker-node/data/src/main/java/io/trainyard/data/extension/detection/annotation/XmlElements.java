package io.trainyard.data.extension.detection.annotation;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.archive.ArchivePath;
import java.io.IOException;
import java.io.StringReader;
import java.util.Objects;
import java.util.function.UnaryOperator;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.lang3.StringUtils;

/** Visits the elements of an untrusted XML file in turn. Entities of its own are never resolved. */
final class XmlElements {
  private static final int MAX_DEPTH = 20;
  private static final int MAX_TEXT_LENGTH = 1000;

  /** Paths are like {@code /annotation/object/name}. */
  interface Visitor {
    default void start(String path, UnaryOperator<String> attributes) {}

    default void end(String path, String text) {}
  }

  private XmlElements() {}

  /** Reads nothing of a file with another root. */
  static void read(AnnotationFiles files, ArchivePath file, String root, Visitor visitor)
      throws IOException {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    // Each &amp; or &lt; counts towards these limits, which are 100,000 by default.
    factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
    factory.setProperty("jdk.xml.totalEntitySizeLimit", 0);
    factory.setProperty("jdk.xml.maxElementDepth", MAX_DEPTH);
    // With a stream, the parser would fail at a path in the code page of Windows, and print that.
    try {
      visit(factory.createXMLStreamReader(new StringReader(files.text(file))), "/" + root, visitor);
    } catch (XMLStreamException e) {
      int line = e.getLocation() == null ? 0 : e.getLocation().getLineNumber();
      throw new MalformedAnnotationException(line, ImportNote.FAULT_SYNTAX.sentence("XML"), e);
    }
  }

  private static void visit(XMLStreamReader xml, String root, Visitor visitor)
      throws XMLStreamException {
    String path = "";
    String text = "";
    while (xml.hasNext() && (path.isEmpty() || path.equals(root) || path.startsWith(root + "/"))) {
      int event = xml.next();
      if (event == XMLStreamConstants.START_ELEMENT) {
        path += "/" + xml.getLocalName();
        text = "";
        visitor.start(
            path, name -> Objects.requireNonNullElse(xml.getAttributeValue(null, name), ""));
      } else if (event == XMLStreamConstants.END_ELEMENT) {
        visitor.end(path, text.strip());
        path = path.substring(0, path.lastIndexOf('/'));
      } else if (xml.isCharacters() && text.length() < MAX_TEXT_LENGTH) {
        text = StringUtils.left(text + xml.getText(), MAX_TEXT_LENGTH);
      }
    }
  }
}
