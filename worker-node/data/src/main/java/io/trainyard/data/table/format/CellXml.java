package io.trainyard.data.table.format;

import java.util.Set;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Collects the text that one cell shows, without comments, drawings, readings of Japanese words and
 * the indentation of the XML.
 */
final class CellXml {
  private static final Set<String> EXCEL_TEXTS = Set.of("t", "v");
  private static final Set<String> PARAGRAPHS = Set.of("p", "h");
  private static final Set<String> WRAPPERS = Set.of("r", "list", "list-item");
  private static final Set<String> ASIDES = Set.of("annotation", "note", "frame", "ruby-text");

  private final XMLStreamReader reader;
  private final StringBuilder text = new StringBuilder();
  private int depth = 1;

  /** The depth of the open element that has text; 0 if there is none. */
  private int textDepth;

  private CellXml(XMLStreamReader reader) {
    this.reader = reader;
    this.textDepth = EXCEL_TEXTS.contains(reader.getLocalName()) ? depth : 0;
  }

  /** Returns the text of the element that starts here, and moves to its end. */
  static String read(XMLStreamReader reader, String name) throws XMLStreamException {
    CellXml cell = new CellXml(reader);
    while (cell.depth > 0) {
      cell.advance();
      TableLimits.checkCell(name, cell.text.length());
    }
    return cell.text.toString();
  }

  private void advance() throws XMLStreamException {
    reader.next();
    if (reader.isStartElement()) {
      enter(reader.getLocalName());
    } else if (reader.isEndElement()) {
      textDepth = textDepth == depth ? 0 : textDepth;
      depth--;
    } else if (reader.isCharacters() && textDepth > 0) {
      text.append(reader.getText());
    }
  }

  private void enter(String element) throws XMLStreamException {
    depth++;
    if (textDepth > 0 && !ASIDES.contains(element)) {
      text.append(whiteSpace(element));
    } else if (EXCEL_TEXTS.contains(element) || PARAGRAPHS.contains(element)) {
      text.append(PARAGRAPHS.contains(element) && !text.isEmpty() ? "\n" : "");
      textDepth = depth;
    } else if (!WRAPPERS.contains(element)) {
      skip();
    }
  }

  private String whiteSpace(String element) {
    return switch (element) {
      case "tab" -> "\t";
      case "line-break" -> "\n";
      case "s" -> {
        String count = reader.getAttributeValue(null, "c");
        yield " ".repeat(count != null && count.matches("\\d{1,6}") ? Integer.parseInt(count) : 1);
      }
      default -> "";
    };
  }

  private void skip() throws XMLStreamException {
    for (int outer = depth - 1; depth > outer; ) {
      reader.next();
      depth += reader.isStartElement() ? 1 : reader.isEndElement() ? -1 : 0;
    }
  }
}
