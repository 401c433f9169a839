package io.trainyard.data.table.format;

import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.DatasetErrors;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/**
 * Reads an XML part of a spreadsheet element by element. Names are without their namespaces.
 * Unpacks no more than the limit. Not thread-safe.
 */
final class SheetXml implements Closeable {
  private static final XMLInputFactory FACTORY = XMLInputFactory.newDefaultFactory();

  static {
    FACTORY.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    FACTORY.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
  }

  private final String name;
  private final ConversionLimits limits;
  private final InputStream in;
  private final XMLStreamReader reader;

  private SheetXml(String name, ConversionLimits limits, InputStream in, XMLStreamReader reader) {
    this.name = name;
    this.limits = limits;
    this.in = in;
    this.reader = reader;
  }

  /**
   * Opens a part.
   *
   * @param name name of the spreadsheet for messages
   */
  static SheetXml open(String name, ZipFile zip, String part, ConversionLimits limits)
      throws IOException {
    ZipEntry entry = zip.getEntry(part);
    if (entry == null) {
      throw damaged(name, null);
    }
    if (entry.getSize() > limits.maxBytes()) {
      throw limits.tooLarge(name);
    }
    InputStream in = new LimitedStream(zip.getInputStream(entry), name, limits);
    try {
      return new SheetXml(name, limits, in, FACTORY.createXMLStreamReader(in));
    } catch (XMLStreamException e) {
      in.close();
      throw damaged(name, e);
    }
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

  /**
   * Returns the text of the element that starts here, and moves to its end.
   *
   * @param leftOut element whose text does not belong to it
   */
  String text(String leftOut) {
    try {
      StringBuilder text = new StringBuilder();
      int hidden = 0;
      for (int depth = 1; depth > 0; ) {
        int event = reader.next();
        if (event == XMLStreamConstants.START_ELEMENT) {
          depth++;
          hidden += reader.getLocalName().equals(leftOut) ? 1 : 0;
        } else if (event == XMLStreamConstants.END_ELEMENT) {
          depth--;
          hidden -= reader.getLocalName().equals(leftOut) ? 1 : 0;
        } else if (reader.hasText() && hidden == 0 && event != XMLStreamConstants.COMMENT) {
          text.append(reader.getText());
          if (text.length() > limits.maxCellLength()) {
            throw DatasetErrors.invalidFile(
                String.format(
                    Locale.ROOT,
                    "%s has a cell above the limit of %,d characters.",
                    name,
                    limits.maxCellLength()));
          }
        }
      }
      return text.toString();
    } catch (XMLStreamException e) {
      throw damaged(name, e);
    }
  }

  @Override
  public void close() throws IOException {
    in.close();
  }

  /** Counts what is unpacked, because the sizes in an archive may be wrong. */
  private static final class LimitedStream extends FilterInputStream {
    private final String name;
    private final ConversionLimits limits;
    private long bytes;

    LimitedStream(InputStream in, String name, ConversionLimits limits) {
      super(in);
      this.name = name;
      this.limits = limits;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      int read = super.read(buffer, offset, length);
      bytes += Math.max(0, read);
      if (bytes > limits.maxBytes()) {
        throw limits.tooLarge(name);
      }
      return read;
    }
  }
}
