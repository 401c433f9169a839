package io.trainyard.desktop.shared.change;

import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.codec.TextEncoding;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the labels that the user has given to new items as CSV. Pure. */
final class LabelTable {
  /** Excel garbles umlauts in a file that does not begin with this mark. */
  private LabelTable() {}

  /** The decisions that belong into the table. */
  static List<Decision> rows(Draft draft) {
    return draft.decisions().values().stream()
        .filter(decision -> decision.subject().file() != null && decision.label() != null)
        .toList();
  }

  /** Returns the table, with the columns that {@code trainyard dataset change --labels} takes. */
  static String of(Draft draft) {
    return rows(draft).stream()
        .map(
            decision ->
                Stream.of(decision.subject().file(), decision.subject().item(), decision.label())
                    .map(cell -> Objects.requireNonNullElse(cell, ""))
                    .toList())
        .map(Csv::lineWithoutFormulas)
        .collect(
            Collectors.joining(
                "", TextEncoding.BYTE_ORDER_MARK + Csv.line(List.of("file", "item", "label")), ""));
  }
}
