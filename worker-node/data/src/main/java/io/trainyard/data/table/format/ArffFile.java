package io.trainyard.data.table.format;

import io.trainyard.data.staging.DatasetErrors;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A table of Weka (.arff): names of columns in a preamble, then rows with commas. */
public final class ArffFile {
  private static final int MAX_PREAMBLE_LINE = 100_000;
  private static final Pattern START = Pattern.compile("(?i)(?:\\s++|%[^\\n\\r]*+)*+@relation\\b");
  private static final Pattern ATTRIBUTE =
      Pattern.compile(
          "(?i)\\s*@attribute\\s+('(?:[^'\\\\]|\\\\.)*'|\"(?:[^\"\\\\]|\\\\.)*\"|\\S+)\\s.*");

  private ArffFile() {}

  /** Whether a text that starts like this is such a table. */
  public static boolean startsLike(String head) {
    return START.matcher(head).lookingAt();
  }

  /** Writes the table as text with a header, in which only double quotes are used. */
  public static void convert(String name, BufferedReader in, Path file) throws IOException {
    List<String> columns = new ArrayList<>();
    for (String line = readLine(name, in);
        !line.strip().equalsIgnoreCase("@data");
        line = readLine(name, in)) {
      Matcher attribute = ATTRIBUTE.matcher(line);
      if (attribute.matches()) {
        columns.add(attribute.group(1));
      }
    }
    try (Writer out = Files.newBufferedWriter(file)) {
      for (char c : (String.join(",", columns) + "\n").toCharArray()) {
        out.append(c == '\'' ? '"' : c);
      }
      copyRows(name, in, out);
    }
  }

  private static String readLine(String name, BufferedReader in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int c = in.read(); c != '\n'; c = in.read()) {
      if (c < 0 || line.length() > MAX_PREAMBLE_LINE) {
        throw DatasetErrors.invalidFile(name + " is no complete table of Weka: it has no @data.");
      }
      line.append((char) c);
    }
    return line.toString();
  }

  /** Copies character by character, because a line may be longer than the memory. */
  private static void copyRows(String name, BufferedReader in, Writer out) throws IOException {
    int quote = 0;
    boolean lineStarts = true;
    for (int c = in.read(); c >= 0; c = in.read()) {
      if (lineStarts && c == '{') {
        throw DatasetErrors.invalidFile(name + " has sparse rows. Save it as CSV.");
      }
      lineStarts = c == '\n';
      if (c == '\\') {
        int escaped = in.read();
        out.append(escaped == '"' ? "\"\"" : String.valueOf((char) escaped));
      } else if (c == quote || (quote == 0 && (c == '\'' || c == '"'))) {
        quote = quote == 0 ? c : 0;
        out.append('"');
      } else {
        out.append(c == '"' ? "\"\"" : String.valueOf((char) c));
      }
    }
  }
}
