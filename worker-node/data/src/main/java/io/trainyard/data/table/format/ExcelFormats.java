package io.trainyard.data.table.format;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;

/** Tells dates from other numbers, because Excel stores them as numbers with a format. */
final class ExcelFormats {
  /** Excel shows so many digits; the others come from the binary form of the number. */
  private static final MathContext SHOWN_DIGITS = new MathContext(15, RoundingMode.HALF_EVEN);

  private static final LocalDateTime DAY_ZERO = LocalDateTime.of(1899, 12, 30, 0, 0);
  private static final int DAYS_UNTIL_1904 = 1462;
  private static final double LAST_DAY = 2_958_466;

  /** How the numbers of a cell format are to be read. */
  private enum Kind {
    NUMBER,
    DATE,
    PERCENT
  }

  private final List<Kind> kinds;
  private final boolean from1904;

  private ExcelFormats(List<Kind> kinds, boolean from1904) {
    this.kinds = kinds;
    this.from1904 = from1904;
  }

  /**
   * Reads the formats of a workbook.
   *
   * @param from1904 whether its days are counted from 1904, as on old Macs
   */
  static ExcelFormats read(String name, ZipFile zip, ConversionLimits limits, boolean from1904)
      throws IOException {
    List<Kind> kinds = new ArrayList<>();
    if (zip.getEntry("xl/styles.xml") == null) {
      return new ExcelFormats(kinds, from1904);
    }
    Map<String, String> codes = new HashMap<>();
    try (SheetXml xml = SheetXml.open(name, zip, "xl/styles.xml", limits)) {
      boolean cellFormats = false;
      while (xml.next()) {
        cellFormats = xml.starts("cellXfs") || (cellFormats && !xml.ends("cellXfs"));
        if (xml.starts("numFmt")) {
          codes.put(xml.attribute("numFmtId"), xml.attribute("formatCode"));
        } else if (cellFormats && xml.starts("xf")) {
          String id = xml.attribute("numFmtId");
          kinds.add(codes.containsKey(id) ? ofCode(codes.getOrDefault(id, "")) : ofBuiltIn(id));
        }
      }
    }
    return new ExcelFormats(kinds, from1904);
  }

  private static Kind ofBuiltIn(String id) {
    if (id.matches("9|10")) {
      return Kind.PERCENT;
    }
    return id.matches("1[4-9]|2[0-2]|2[7-9]|3[0-6]|4[5-7]|5[0-8]") ? Kind.DATE : Kind.NUMBER;
  }

  /** A date format has a letter for a part of the date outside of quotes and brackets. */
  private static Kind ofCode(String code) {
    String plain = code.replaceAll("\"[^\"]*\"|\\\\.|\\[(?!h|m|s)[^\\]]*\\]", "");
    if (plain.contains("%")) {
      return Kind.PERCENT;
    }
    return plain.matches("(?is).*[dmyhs].*") ? Kind.DATE : Kind.NUMBER;
  }

  /** Writes a share as people see it, and as it stands in a CSV file of the same sheet. */
  static String percent(String number) {
    try {
      BigDecimal share = new BigDecimal(number).round(SHOWN_DIGITS).movePointRight(2);
      return share.stripTrailingZeros().toPlainString() + "%";
    } catch (NumberFormatException e) {
      return number;
    }
  }

  /** Writes a number, or the date that it stands for with the year first. */
  String text(String number, String format) {
    try {
      int index = format.isEmpty() ? -1 : Integer.parseInt(format);
      double value = Double.parseDouble(number);
      Kind kind = index >= 0 && index < kinds.size() ? kinds.get(index) : Kind.NUMBER;
      if (kind == Kind.PERCENT) {
        return percent(number);
      }
      return kind == Kind.DATE && value >= 0 && value < LAST_DAY
          ? date(value)
          : new BigDecimal(number).round(SHOWN_DIGITS).stripTrailingZeros().toPlainString();
    } catch (NumberFormatException e) {
      return number;
    }
  }

  private String date(double days) {
    long seconds = Math.round(days * 24 * 60 * 60);
    if (days < 1) {
      return LocalTime.ofSecondOfDay(Math.min(seconds, 24 * 60 * 60 - 1)).toString();
    }
    LocalDateTime time = DAY_ZERO.plusDays(from1904 ? DAYS_UNTIL_1904 : 0).plusSeconds(seconds);
    return time.toLocalTime().equals(LocalTime.MIDNIGHT)
        ? time.toLocalDate().toString()
        : time.toString();
  }
}
