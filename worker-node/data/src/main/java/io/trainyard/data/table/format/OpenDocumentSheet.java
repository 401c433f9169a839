package io.trainyard.data.table.format;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipFile;

/** A spreadsheet of LibreOffice (.ods). */
public final class OpenDocumentSheet {
  private static final String PART = "content.xml";

  private OpenDocumentSheet() {}

  /** Some programs leave out the entry mimetype. */
  public static boolean isIn(ZipFile zip) {
    return zip.getEntry(PART) != null
        && (zip.getEntry("mimetype") != null || zip.getEntry("META-INF/manifest.xml") != null);
  }

  /**
   * Writes the first visible sheet that has a table as text.
   *
   * @return what people should know, one sentence each
   */
  public static List<String> convert(String name, ZipFile zip, Path file) throws IOException {
    Set<String> hiddenStyles = new HashSet<>();
    String style = "";
    String chosen = null;
    int sheets = 0;
    try (SheetXml xml = SheetXml.open(name, zip, PART)) {
      while (xml.next()) {
        if (xml.starts("style")) {
          style = xml.attribute("name");
        } else if (xml.starts("table-properties") && xml.has("display", "false")) {
          hiddenStyles.add(style);
        } else if (xml.starts("table") && !hiddenStyles.contains(xml.attribute("style-name"))) {
          sheets++;
          String title = xml.attribute("name");
          chosen = chosen == null && writeSheet(name, xml, file) ? title : chosen;
        }
      }
    }
    if (chosen == null) {
      throw SheetXml.noTable(name);
    }
    return SheetXml.chosenSheetNotes(name, sheets, chosen);
  }

  private static boolean writeSheet(String name, SheetXml xml, Path file) throws IOException {
    try (CommaTextWriter out = new CommaTextWriter(name, file)) {
      Map<Integer, String> row = new LinkedHashMap<>();
      int copies = 1;
      int column = 0;
      while (xml.next() && !xml.ends("table")) {
        if (xml.starts("table-cell") || xml.starts("covered-table-cell")) {
          int end = column + repetitions(xml.attribute("number-columns-repeated"));
          String text = readCell(xml);
          for (; !text.isEmpty() && column < end; column++) {
            TableLimits.checkColumns(name, column + 1);
            row.put(column, text);
          }
          column = end;
        } else if (xml.starts("table-row")) {
          copies = repetitions(xml.attribute("number-rows-repeated"));
        } else if (xml.ends("table-row")) {
          writeRow(out, row, row.isEmpty() ? 1 : copies);
          row.clear();
          column = 0;
        }
      }
      return out.hasTable();
    }
  }

  private static void writeRow(CommaTextWriter out, Map<Integer, String> row, int copies)
      throws IOException {
    for (int i = 0; i < copies; i++) {
      for (Map.Entry<Integer, String> cell : row.entrySet()) {
        out.cell(cell.getKey(), cell.getValue());
      }
      out.endRow();
    }
  }

  /** Equal neighbours are stored once, with their number. */
  private static int repetitions(String number) {
    return number.matches("\\d{1,7}") ? Integer.parseInt(number) : 1;
  }

  private static String readCell(SheetXml xml) {
    // LibreOffice marks an error in a namespace of its own, beside a type such as float.
    boolean error = xml.has("value-type", "error");
    String value =
        switch (xml.attribute("value-type")) {
          case "float", "currency" -> xml.attribute("value");
          case "percentage" -> ExcelFormats.percent(xml.attribute("value"));
          case "date" -> xml.attribute("date-value");
          case "time" -> time(xml.attribute("time-value"));
          case "boolean" -> xml.attribute("boolean-value");
          default -> xml.attribute("string-value");
        };
    String shown = xml.text();
    return error ? "" : value.isEmpty() ? shown : value;
  }

  /** Returns an empty text for a negative or unusual time, so that the shown one is used. */
  private static String time(String value) {
    try {
      Duration time = Duration.parse(value);
      return time.isNegative() ? "" : ExcelFormats.duration(time.plusNanos(500_000).toMillis());
    } catch (DateTimeParseException | ArithmeticException e) {
      return "";
    }
  }
}
