package io.trainyard.contract.model;

import io.trainyard.contract.internal.text.Sentences;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Words what a prediction says besides its answer. */
public final class Remarks {

  /** The column of a CSV file that says whether an item is unlike the training data. */
  public static final String UNFAMILIAR = "unfamiliar";

  /** The column with the sentences about a row. */
  public static final String NOTES = "notes";

  private Remarks() {}

  /** "yes", "no", or nothing if the model cannot tell. */
  public static String cell(@Nullable Boolean unfamiliar) {
    return unfamiliar == null ? "" : unfamiliar ? "yes" : "no";
  }

  /** Why an item is unfamiliar, then its notes. */
  static List<String> sentences(
      @Nullable Boolean unfamiliar,
      @Nullable List<UnfamiliarCell> cells,
      @Nullable List<String> notes) {
    List<String> sentences = new ArrayList<>();
    if (cells != null) {
      cells.forEach(
          cell -> sentences.add(Sentences.PLAIN.get("unfamiliar.because", cell.reason())));
    } else if (Boolean.TRUE.equals(unfamiliar)) {
      sentences.add(Sentences.PLAIN.get("unfamiliar.item"));
    }
    if (notes != null) {
      sentences.addAll(notes);
    }
    return sentences;
  }

  static <T> @Nullable List<T> unlessEmpty(@Nullable List<T> list) {
    return list == null || list.isEmpty() ? null : List.copyOf(list);
  }
}
