package io.trainyard.data.table;

import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes seeded rows from a template. {@code {3..9}} is a random whole number, {@code {1..}} counts
 * from 1, and {@code {a/b}} takes its alternatives in turn.
 */
final class RowTemplate {
  private static final Pattern FIELD = Pattern.compile("\\{(.*?)}");

  private RowTemplate() {}

  static String rows(String template, int count) {
    Random random = new Random(1);
    return IntStream.range(0, count)
        .mapToObj(
            row -> FIELD.matcher(template).replaceAll(field -> cell(field.group(1), row, random)))
        .collect(Collectors.joining("\n", "", "\n"));
  }

  private static String cell(String field, int row, Random random) {
    String[] range = field.split("\\.\\.", -1);
    if (range.length == 1) {
      String[] alternatives = field.split("/", -1);
      return alternatives[row % alternatives.length];
    }
    int from = Integer.parseInt(range[0]);
    return String.valueOf(
        range[1].isEmpty() ? from + row : random.nextInt(from, Integer.parseInt(range[1]) + 1));
  }
}
