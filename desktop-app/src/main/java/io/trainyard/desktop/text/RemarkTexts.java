package io.trainyard.desktop.text;

import io.trainyard.contract.internal.text.ItemSentences;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.model.UnfamiliarCell;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Words what a person should know about the item of a prediction. Thread-safe. */
public record RemarkTexts(Translations texts) {
  /** Says that the item is unlike the training data, then why; empty if it is not. */
  public List<String> unfamiliar(Prediction prediction) {
    if (!Boolean.TRUE.equals(prediction.unfamiliar())) {
      return List.of();
    }
    List<UnfamiliarCell> cells =
        Objects.requireNonNullElse(prediction.unfamiliarCells(), List.of());
    return Stream.concat(
            Stream.of(texts.sentences().get("unfamiliar.item")), cells.stream().map(this::reason))
        .toList();
  }

  private String reason(UnfamiliarCell cell) {
    return new ItemSentences(texts.sentences())
        .unfamiliarCell(cell.column(), cell.value(), cell.lowest(), cell.highest());
  }

  /**
   * Returns the notes on cells that were unreadable or filled, and on what was done to a picture.
   */
  public List<String> notes(Prediction prediction) {
    return Stream.concat(
            Objects.requireNonNullElse(prediction.notes(), List.<String>of()).stream()
                .map(texts.importNotes()::of),
            new ItemSentences(texts.sentences()).picture(prediction.picture()).stream())
        .toList();
  }
}
