package io.trainyard.data.table.format;

import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.DatasetErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/** A workbook of Excel (.xlsx). Its texts are in memory, its cells are not. */
public final class ExcelWorkbook {
  private static final String PART = "xl/workbook.xml";
  private static final String RELATIONS = "xl/_rels/workbook.xml.rels";
  private static final int MAX_TEXT_CHARACTERS = 100_000_000;
  private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

  private final String name;
  private final ZipFile zip;
  private final List<Sheet> sheets = new ArrayList<>();
  private final List<String> texts = new ArrayList<>();
  private boolean from1904;

  private record Sheet(String title, String relation) {}

  private ExcelWorkbook(String name, ZipFile zip) {
    this.name = name;
    this.zip = zip;
  }

  public static boolean isIn(ZipFile zip) {
    return zip.getEntry(PART) != null || SheetXml.find(zip, RELATIONS) != null;
  }

  /**
   * Writes the first visible sheet that has a table as text.
   *
   * @return what people should know, one sentence each
   */
  public static List<String> convert(String name, ZipFile zip, Path file) throws IOException {
    return new ExcelWorkbook(name, zip).convert(file);
  }

  private List<String> convert(Path file) throws IOException {
    readSheets();
    readTexts();
    Map<String, String> parts = readRelations();
    ExcelFormats formats = ExcelFormats.read(name, zip, from1904);
    for (Sheet sheet : sheets) {
      if (writeSheet(parts.getOrDefault(sheet.relation(), ""), formats, file)) {
        return SheetXml.chosenSheetNotes(name, sheets.size(), sheet.title());
      }
    }
    throw SheetXml.noTable(name);
  }

  private void readSheets() throws IOException {
    try (SheetXml xml = SheetXml.open(name, zip, PART)) {
      while (xml.next()) {
        if (xml.starts("workbookPr")) {
          // An extension of Excel 2013 has a second element with this name.
          from1904 |= xml.attribute("date1904").matches("1|true");
        } else if (xml.starts("sheet") && !xml.attribute("state").endsWith("idden")) {
          sheets.add(new Sheet(xml.attribute("name"), xml.attribute("id")));
        }
      }
    }
  }

  private Map<String, String> readRelations() throws IOException {
    Map<String, String> parts = new HashMap<>();
    try (SheetXml xml = SheetXml.open(name, zip, RELATIONS)) {
      while (xml.next()) {
        if (xml.starts("Relationship")) {
          String target = xml.attribute("Target");
          parts.put(
              xml.attribute("Id"), target.startsWith("/") ? target.substring(1) : "xl/" + target);
        }
      }
    }
    return parts;
  }

  private void readTexts() throws IOException {
    if (SheetXml.find(zip, "xl/sharedStrings.xml") == null) {
      return;
    }
    long characters = 0;
    try (SheetXml xml = SheetXml.open(name, zip, "xl/sharedStrings.xml")) {
      while (xml.next()) {
        if (xml.starts("si")) {
          texts.add(unescaped(xml.text()));
          characters += texts.getLast().length() + 20;
          if (characters > MAX_TEXT_CHARACTERS) {
            throw DatasetErrors.invalidFile(name + " has too much text. Save the table as CSV.");
          }
        }
      }
    }
  }

  /** Returns false if the sheet has no table. */
  private boolean writeSheet(String part, ExcelFormats formats, Path file) throws IOException {
    try (SheetXml xml = SheetXml.open(name, zip, part);
        CommaTextWriter out = new CommaTextWriter(name, file)) {
      int column = -1;
      while (xml.next()) {
        if (xml.starts("c")) {
          String place = xml.attribute("r");
          column = place.isEmpty() ? column + 1 : column(place);
          out.cell(column, readCell(xml, formats));
        } else if (xml.ends("row")) {
          out.endRow();
          column = -1;
        }
      }
      return out.hasTable();
    }
  }

  /** The column of a place such as AB12, counted from 0. */
  private static int column(String place) {
    int column = 0;
    for (int i = 0; i < place.length() && Character.isLetter(place.charAt(i)); i++) {
      column = Math.min(1 << 20, column * 26 + Character.toUpperCase(place.charAt(i)) - 'A' + 1);
    }
    return column - 1;
  }

  private String readCell(SheetXml xml, ExcelFormats formats) {
    String type = xml.attribute("t");
    String format = xml.attribute("s");
    String value = "";
    while (xml.next() && !xml.ends("c")) {
      if (xml.starts("v") || xml.starts("is")) {
        value = xml.text();
      }
    }
    if (value.isBlank()) {
      return "";
    }
    return switch (type) {
      case "s" -> sharedText(value);
      case "b" -> value.matches("1|true") ? "TRUE" : "FALSE";
      case "e" -> "";
      case "", "n" -> formats.text(value.strip(), format);
      default -> unescaped(value);
    };
  }

  /** Excel writes control characters, such as a carriage return, as _x000D_. */
  private static String unescaped(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(code ->
            Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
  }

  private String sharedText(String index) {
    try {
      return texts.get(Integer.parseInt(index));
    } catch (NumberFormatException | IndexOutOfBoundsException e) {
      throw DatasetErrors.invalidFile(name + " is a damaged workbook.", e)
          .withReason(ReasonCode.FILE_DAMAGED, name);
    }
  }
}
