package io.trainyard.data.table.format;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.DatasetErrors;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.io.input.BoundedInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads an XML part of a spreadsheet element by element. Names are without their namespaces.
 * Unpacks no more than the limit. Not thread-safe.
 */
record SheetXml(String name, InputStream in, XMLStreamReader reader) implements Closeable {
  private static final XMLInputFactory FACTORY = XMLInputFactory.newDefaultFactory();

  static {
    FACTORY.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    FACTORY.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    // Each &amp; or &lt; counts towards these limits, which are 100,000 by default.
    FACTORY.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
    FACTORY.setProperty("jdk.xml.totalEntitySizeLimit", 0);
  }

  static SheetXml open(String name, ZipFile zip, String part) throws IOException {
    ZipEntry entry = find(zip, part);
    if (entry == null) {
      throw damaged(name, null);
    }
    TableLimits.checkBytes(name, entry.getSize());
    // The sizes in an archive may be wrong, so what is unpacked is counted.
    InputStream in =
        BoundedInputStream.builder()
            .setInputStream(zip.getInputStream(entry))
            .setMaxCount(TableLimits.MAX_UNPACKED_BYTES + 1)
            .setOnMaxCount((max, bytes) -> TableLimits.checkBytes(name, bytes))
            .get();
    try {
      return new SheetXml(name, in, FACTORY.createXMLStreamReader(in));
    } catch (XMLStreamException e) {
      in.close();
      throw damaged(name, e);
    }
  }

  /** Some programs write other letter case, backslashes, or a workbook without the folder xl. */
  static @Nullable ZipEntry find(ZipFile zip, String part) {
    String wanted = plain(part);
    return zip.stream()
        .filter(entry -> plain(entry.getName()).equals(wanted))
        .findFirst()
        .orElse(null);
  }

  private static String plain(String part) {
    String path = part.replace('\\', '/').toLowerCase(Locale.ROOT);
    return path.startsWith("xl/") ? path.substring("xl/".length()) : path;
  }

  private static RuntimeException damaged(String name, @Nullable Throwable cause) {
    return DatasetErrors.invalidFile(
            name + " is a damaged spreadsheet. Save it again, or save the table as CSV.", cause)
        .withReason(ReasonCode.FILE_DAMAGED, name);
  }

  /** Moves to the next start or end of an element; returns false at the end of the part. */
  boolean next() {
    try {
      while (reader.hasNext()) {
        int event = reader.next();
        if (event == XMLStreamConstants.START_ELEMENT || event == XMLStreamConstants.END_ELEMENT) {
          return true;
        }
      }
      return false;
    } catch (XMLStreamException e) {
      throw damaged(name, e);
    }
  }

  boolean starts(String element) {
    return reader.isStartElement() && reader.getLocalName().equals(element);
  }

  boolean ends(String element) {
    return reader.isEndElement() && reader.getLocalName().equals(element);
  }

  /** Returns an attribute of the element that starts here, or an empty text. */
  String attribute(String attribute) {
    for (int i = 0; i < reader.getAttributeCount(); i++) {
      if (reader.getAttributeLocalName(i).equals(attribute)) {
        return reader.getAttributeValue(i);
      }
    }
    return "";
  }

  /** Returns whether an attribute with this name, in any namespace, has this value. */
  boolean has(String attribute, String value) {
    return IntStream.range(0, reader.getAttributeCount())
        .anyMatch(i ->
            reader.getAttributeLocalName(i).equals(attribute)
                && reader.getAttributeValue(i).equals(value));
  }

  /** Returns the text of the cell or the part of it that starts here, and moves to its end. */
  String text() {
    try {
      return CellXml.read(reader, name);
    } catch (XMLStreamException e) {
      throw damaged(name, e);
    }
  }

  @Override
  public void close() throws IOException {
    in.close();
  }

  /** Says which of several sheets was read. */
  static List<String> chosenSheetNotes(String name, int sheets, String title) {
    return sheets == 1
        ? List.of()
        : List.of(ImportNote.ONE_SHEET.sentence(sheets, name, Words.printable(title)));
  }

  static RuntimeException noTable(String name) {
    return DatasetErrors.invalidFile(name + " has no sheet with a header and rows.")
        .withReason(ReasonCode.NO_ROWS, name);
  }
}
