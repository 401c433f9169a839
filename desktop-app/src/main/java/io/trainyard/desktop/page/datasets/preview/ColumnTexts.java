package io.trainyard.desktop.page.datasets.preview;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.desktop.text.Translations;
import java.util.Objects;

/** Texts about the columns of an uploaded table. Thread-safe. */
record ColumnTexts(Translations texts) {

  String use(ColumnRole use) {
    return texts.of("datasets.use.", use);
  }

  /** The range of numbers and dates, or the most frequent words. */
  String values(ColumnPreview column) {
    if (column.lowest() != null) {
      String highest = Objects.requireNonNullElse(column.highest(), column.lowest());
      return texts.get("datasets.range", column.lowest(), highest, column.example());
    } else if (column.values().isEmpty() || column.hasTexts()) {
      return texts.get("datasets.example", column.example().replaceAll("\\s+", " "));
    }
    String words = String.join(", ", column.values());
    int more = column.distinct() - column.values().size();
    return more > 0 ? texts.get("datasets.moreValues", words, more) : words;
  }

  /** Why the column is left out; empty if it is not. */
  String reason(ColumnPreview column) {
    String reason = column.reason();
    return reason == null ? "" : texts.importNotes().of(reason);
  }

  String gaps(ColumnPreview column) {
    return column.gaps() == 0 ? "" : texts.formats().integer(column.gaps());
  }
}
