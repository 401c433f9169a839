package io.trainyard.cli.dataset;

import io.trainyard.cli.command.UsageException;
import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ColumnUse;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The words of the command line for the uses of a column, such as {@code left-out}. */
final class ColumnUseText {
  /** A column of texts has no constant in {@link ColumnUse}. */
  static final String TEXT = "text";

  private ColumnUseText() {}

  static String of(ColumnPreview column) {
    if (column.use() == ColumnUse.CLASS && column.lowest() != null) {
      return "label";
    }
    return column.hasTexts() ? TEXT : of(column.use());
  }

  static String of(ColumnUse use) {
    return use.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Throws a UsageException that lists the words. */
  static ColumnUse parse(String word) {
    return Arrays.stream(ColumnUse.values())
        .filter(use -> of(use).equals(word.toLowerCase(Locale.ROOT)))
        .findFirst()
        .orElseThrow(() ->
            new UsageException(
                "\"%s\" is no use of a column; there are %s, %s."
                    .formatted(
                        word,
                        Arrays.stream(ColumnUse.values())
                            .map(ColumnUseText::of)
                            .collect(Collectors.joining(", ")),
                        TEXT)));
  }
}
