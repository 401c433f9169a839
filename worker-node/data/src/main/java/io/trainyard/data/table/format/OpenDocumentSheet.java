package io.trainyard.data.table.format;

import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.DatasetErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;

/** A spreadsheet of LibreOffice (.ods). */
public final class OpenDocumentSheet {
  private static final String PART = "content.xml";

  private OpenDocumentSheet() {}

  /**
   * Writes the first sheet that has a table as text.
   *
   * @return what people should know, one sentence each
   */
  public static List<String> convert(String name, ZipFile zip, ConversionLimits limits, Path file)
      throws IOException {
    try (SheetXml xml = SheetXml.open(name, zip, PART, limits)) {
      while (xml.next()) {
        if (xml.starts("table") && writeSheet(name, xml, limits, file)) {
          return List.of();
        }
      }
    }
    throw DatasetErrors.invalidFile(name + " has no sheet with a header and rows.")
        .withReason(ReasonCode.NO_ROWS, name);
  }

  private static boolean writeSheet(String name, SheetXml xml, ConversionLimits limits, Path file)
      throws IOException {
    try (CommaTextWriter out = new CommaTextWriter(name, file, limits)) {
      Map<Integer, String> row = new LinkedHashMap<>();
      int copies = 1;
      int column = 0;
      while (xml.next() && !xml.ends("table")) {
        if (xml.starts("table-cell") || xml.starts("covered-table-cell")) {
          int end = column + repetitions(xml.attribute("number-columns-repeated"));
          String text = readCell(xml);
          for (; !text.isEmpty() && column < end; column++) {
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
    String type = xml.attribute("value-type");
    String value =
        switch (type) {
          case "float", "currency" -> xml.attribute("value");
          case "percentage" -> ExcelFormats.percent(xml.attribute("value"));
          case "date" -> xml.attribute("date-value");
          case "boolean" -> xml.attribute("boolean-value");
          default -> "";
        };
    String shown = xml.text("annotation");
    return value.isEmpty() ? shown : value;
  }
}
