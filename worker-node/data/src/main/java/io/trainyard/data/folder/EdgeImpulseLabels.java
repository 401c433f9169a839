package io.trainyard.data.folder;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.codec.TextEncoding;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.staging.DatasetErrors;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Turns info.labels, the JSON index of an export of Edge Impulse, into a table. */
final class EdgeImpulseLabels {
  private static final JsonFactory JSON = new JsonFactory();
  private static final int FILE_DEPTH = 3;

  /** Stands for boxes, beside which the label is only the name of the uploaded file. */
  private static final String BOXES = "[{\"x\":0}]";

  private EdgeImpulseLabels() {}

  static boolean isIndex(ArchivePath path) {
    return path.file().equals("info.labels");
  }

  static boolean isDocument(ArchivePath path) {
    return path.file().contains(".ingestion-") && Set.of("json", "cbor").contains(path.ending());
  }

  /** Throws INVALID_DATASET if the index is no JSON document. */
  static void convert(InputStream index, Path table) throws IOException {
    try (JsonParser json = JSON.createParser(index);
        Writer out = new OutputStreamWriter(Files.newOutputStream(table), StandardCharsets.UTF_8)) {
      out.write(TextEncoding.BYTE_ORDER_MARK + "filename,label\n");
      while (json.nextToken() != null) {
        if (json.isExpectedStartObjectToken()
            && json.getParsingContext().getNestingDepth() == FILE_DEPTH) {
          out.write(row(json));
        }
      }
    } catch (JsonProcessingException | CharConversionException e) {
      throw DatasetErrors.damagedFile("info.labels", e);
    }
  }

  private static String row(JsonParser json) throws IOException {
    JsonStreamContext file = json.getParsingContext();
    String path = "";
    String label = "";
    boolean boxes = false;
    while (json.nextToken() != null && json.getParsingContext().getNestingDepth() >= FILE_DEPTH) {
      if (json.currentToken().isScalarValue() && !json.hasToken(JsonToken.VALUE_NULL)) {
        String field = file.getCurrentName();
        boolean inner = json.getParsingContext().getNestingDepth() == FILE_DEPTH + 1;
        path = field.equals("path") ? json.getText() : path;
        label =
            field.equals("label") && inner && field.equals(json.currentName())
                ? json.getText()
                : label;
        boxes |= field.equals("boundingBoxes");
      }
    }
    return Csv.line(List.of(path, boxes ? BOXES : label));
  }
}
