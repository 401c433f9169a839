package io.trainyard.contract.internal.text;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parts of the option {@code holidays}, such as {@code GB-SCT,2026-06-15=Fair}. The master
 * checks them.
 *
 * @param calendar a country or region in capitals; empty for none
 * @param dates each perhaps with a name
 */
public record HolidayOption(String calendar, List<String> dates) {
  public static HolidayOption of(String text) {
    List<String> parts =
        Stream.of(text.split("[,;\\n]"))
            .map(String::strip)
            .filter(part -> !part.isEmpty())
            .toList();
    return parts.isEmpty() || Character.isDigit(parts.get(0).charAt(0))
        ? new HolidayOption("", parts)
        : new HolidayOption(parts.get(0).toUpperCase(Locale.ROOT), parts.subList(1, parts.size()));
  }

  public String country() {
    return calendar.split("-", 2)[0];
  }

  public String text() {
    return Stream.concat(Stream.of(calendar), dates.stream())
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(","));
  }
}
