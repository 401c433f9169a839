package io.trainyard.data.table.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.apache.commons.io.function.IOConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A table with one JSON object in each line. Nested fields are columns such as address.city, and
 * the values of a list share one cell. One row is in memory.
 */
public final class JsonLinesFile {
  private static final Pattern TWO_OBJECTS =
      Pattern.compile("(?d)\\s*+\\{.*}[ \\t\\r]*+\\n\\s*+\\{");
  private static final Pattern NAME = Pattern.compile("(?i)\\.(jsonl|ndjson)(\\.gz)?$");

  /** Python writes NaN for a gap. */
  private static final JsonFactory JSON =
      JsonFactory.builder().enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS).build();

  private final String name;
  private final Set<String> columns = new LinkedHashSet<>();
  private long headerLength;

  private JsonLinesFile(String name) {
    this.name = name;
  }

  /** Whether a text is such a table. Only its name tells a single row from a JSON document. */
  public static boolean startsLike(String name, String head) {
    return TWO_OBJECTS.matcher(head).lookingAt()
        || (NAME.matcher(name).find() && head.stripLeading().startsWith("{"));
  }

  /** Writes the table as text with a header. Reads it twice, because any row may add a column. */
  public static List<String> convert(DatasetFile given, Path file) throws IOException {
    String name = given.name();
    Path source = given.path();
    JsonLinesFile table = new JsonLinesFile(name);
    table.read(source, row -> {});
    StringJoiner gap = new StringJoiner("");
    try (CommaTextWriter out = new CommaTextWriter(name, file)) {
      out.row(table.columns);
      table.read(
          source,
          row ->
              out.row(
                  table.columns.stream()
                      .map(key -> row.getOrDefault(key, gap).toString())
                      .toList()));
    }
    return List.of();
  }

  private void read(Path source, IOConsumer<Map<String, StringJoiner>> receiver)
      throws IOException {
    try (JsonParser json = JSON.createParser(source.toFile())) {
      long line = 1;
      try {
        while (json.nextToken() != null) {
          line = json.currentLocation().getLineNr();
          if (!json.isExpectedStartObjectToken()) {
            throw invalid(line, null);
          }
          receiver.accept(readRow(json));
          line++;
        }
      } catch (StreamConstraintsException e) {
        throw DatasetErrors.invalidFile(
            "%s line %d has a value that is too long or too deeply nested.".formatted(name, line),
            e);
      } catch (JsonProcessingException | CharConversionException e) {
        throw invalid(line, e);
      }
    }
  }

  private RuntimeException invalid(long line, @Nullable Throwable cause) {
    return DatasetErrors.invalidFile(
            "%s line %d is no complete JSON object in UTF-8.".formatted(name, line), cause)
        .withReason(ReasonCode.FILE_DAMAGED, name);
  }

  private Map<String, StringJoiner> readRow(JsonParser json) throws IOException {
    Map<String, StringJoiner> row = new LinkedHashMap<>();
    long length = 0;
    while (!json.getParsingContext().inRoot()) {
      JsonToken token = json.nextToken();
      if (token.isScalarValue()) {
        String column = column(json.getParsingContext());
        if (token != JsonToken.VALUE_NULL) {
          StringJoiner cell = row.computeIfAbsent(column, key -> new StringJoiner(", "));
          TableLimits.checkCell(name, cell.add(json.getText()).length());
          length += json.getTextLength() + 1;
          TableLimits.checkRow(name, length);
        }
      }
    }
    return row;
  }

  /** Returns the name of the column of a value, and adds the column if it is new. */
  private String column(JsonStreamContext place) {
    StringBuilder path = new StringBuilder();
    for (JsonStreamContext at = place; !at.inRoot(); at = at.getParent()) {
      if (at.inObject()) {
        path.insert(0, at.getCurrentName() + (path.isEmpty() ? "" : "."));
      }
    }
    String column = path.toString();
    if (columns.add(column)) {
      headerLength += column.length();
      TableLimits.checkColumns(name, columns.size());
      TableLimits.checkRow(name, headerLength);
    }
    return column;
  }
}
