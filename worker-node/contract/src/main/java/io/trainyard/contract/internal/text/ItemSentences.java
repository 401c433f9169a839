package io.trainyard.contract.internal.text;

import io.trainyard.contract.model.PictureUse;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses the words about a single item by what is known of it. */
public record ItemSentences(Sentences sentences) {
  public static final ItemSentences PLAIN = new ItemSentences(Sentences.PLAIN);

  /** Returns a text such as "iris.csv line 7, column species". */
  public String place(String file, @Nullable Long line, @Nullable String column) {
    if (line == null) {
      return file;
    }
    // Programs that show line numbers do not group their digits.
    return column == null
        ? sentences.get("fault.line", file, line.toString())
        : sentences.get("fault.column", file, line.toString(), column);
  }

  /** Says what was done to a picture; empty if it was only scaled. */
  public Optional<String> picture(@Nullable PictureUse use) {
    if (use == null) {
      return Optional.empty();
    }
    String steps =
        Stream.of(
                Map.entry("picture.inverted", use.inverted()),
                Map.entry("picture.cleaned", Boolean.TRUE.equals(use.cleaned())),
                Map.entry("picture.centred", use.centred()),
                Map.entry("picture.thickened", Boolean.TRUE.equals(use.thickened())))
            .filter(Map.Entry::getValue)
            .map(step -> sentences.get(step.getKey()))
            .collect(Collectors.joining("; "));
    return steps.isEmpty()
        ? Optional.empty()
        : Optional.of(sentences.get("picture.prepared", steps));
  }

  /**
   * Returns a text such as "length 5000; trained on 0.7 to 6.4".
   *
   * @param value null for a word that the training data did not have
   */
  public String unfamiliarCell(
      String column, @Nullable String value, @Nullable String lowest, @Nullable String highest) {
    return value == null
        ? sentences.get("unfamiliar.word", column)
        : sentences.get(
            "unfamiliar.range", column, value, String.valueOf(lowest), String.valueOf(highest));
  }
}
