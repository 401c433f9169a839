package io.trainyard.data.table.format;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/** Tells dates from other numbers, because Excel stores them as numbers with a format. */
record ExcelFormats(List<Kind> kinds, boolean from1904) {
  /** Excel shows this many digits; the others come from the binary form of the number. */
  private static final MathContext SHOWN_DIGITS = new MathContext(15, RoundingMode.HALF_EVEN);

  private static final LocalDateTime DAY_ZERO = LocalDateTime.of(1899, 12, 30, 0, 0);
  private static final int DAYS_UNTIL_1904 = 1462;
  private static final double LAST_DAY = 2_958_466;
  private static final int MAX_SCALE = 400;

  /** Spreadsheets keep times to the millisecond. */
  private static final long DAY_MILLIS = 24 * 60 * 60 * 1000;

  /** Excel counts a 29 February 1900, which did not exist. */
  private static final int FALSE_LEAP_DAY = 60;

  /** Quoted and escaped text, padding, colours, currencies, and fractions of a second. */
  private static final Pattern LITERAL =
      Pattern.compile("\"[^\"]*\"|[\\\\_*].|\\[(?![hms]+\\])[^\\]]*\\]|(?<=s|s\\])[.,]0+");

  private static final Pattern DIGIT = Pattern.compile("[0#?]|general|standard");

  enum Kind {
    NUMBER,
    DATE,
    DURATION,
    PERCENT
  }

  /**
   * @param from1904 whether its days are counted from 1904, as on old Macs
   */
  static ExcelFormats read(String name, ZipFile zip, boolean from1904) throws IOException {
    List<Kind> kinds = new ArrayList<>();
    if (SheetXml.find(zip, "xl/styles.xml") == null) {
      return new ExcelFormats(kinds, from1904);
    }
    Map<String, String> codes = new HashMap<>();
    try (SheetXml xml = SheetXml.open(name, zip, "xl/styles.xml")) {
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
    if (id.equals("46")) {
      return Kind.DURATION;
    }
    return id.matches("1[4-9]|2[0-2]|2[7-9]|3[0-6]|4[57]|5[0-8]") ? Kind.DATE : Kind.NUMBER;
  }

  /** A format with a place for a digit shows a number, whatever letters its unit has. */
  private static Kind ofCode(String code) {
    String plain = LITERAL.matcher(code.toLowerCase(Locale.ROOT)).replaceAll("");
    for (String section : plain.split(";", -1)) {
      if (DIGIT.matcher(section).find()) {
        return section.contains("%") ? Kind.PERCENT : Kind.NUMBER;
      }
      if (section.matches("(?s).*[dmyhs].*")) {
        return section.contains("[") ? Kind.DURATION : Kind.DATE;
      }
    }
    return Kind.NUMBER;
  }

  /** Writes a length of time as hours, minutes and seconds, even if it exceeds a day. */
  static String duration(long millis) {
    long seconds = millis / 1000;
    return String.format(
            Locale.ROOT,
            "%02d:%02d:%02d.%03d",
            seconds / 3600,
            seconds / 60 % 60,
            seconds % 60,
            millis % 1000)
        .replace(".000", "");
  }

  /** An exponent beyond the range of a spreadsheet would fill the memory with zeros. */
  private static BigDecimal shown(String number) {
    BigDecimal value = new BigDecimal(number);
    if (Math.abs((long) value.scale()) > MAX_SCALE) {
      throw new NumberFormatException(number);
    }
    return value.round(SHOWN_DIGITS);
  }

  /** Writes a fraction as a percentage, as people see it and as the sheet's CSV file has it. */
  static String percent(String number) {
    try {
      BigDecimal share = shown(number).movePointRight(2);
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
      if (kind == Kind.NUMBER || !(value >= 0 && value < LAST_DAY)) {
        return shown(number).stripTrailingZeros().toPlainString();
      }
      return kind == Kind.DATE ? date(value) : duration(Math.round(value * DAY_MILLIS));
    } catch (NumberFormatException e) {
      return number;
    }
  }

  private String date(double days) {
    long millis = Math.round(days * DAY_MILLIS);
    if (days < 1) {
      return LocalTime.MIDNIGHT
          .plus(Math.min(millis, DAY_MILLIS - 1), ChronoUnit.MILLIS)
          .toString();
    }
    int shift = from1904 ? DAYS_UNTIL_1904 : days < FALSE_LEAP_DAY ? 1 : 0;
    LocalDateTime time = DAY_ZERO.plusDays(shift).plus(millis, ChronoUnit.MILLIS);
    return time.toLocalTime().equals(LocalTime.MIDNIGHT)
        ? time.toLocalDate().toString()
        : time.toString();
  }
}
