package io.trainyard.desktop.shared.model;

import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.desktop.label.LabelPresenter;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A picture, a sound or a text, and the answer of a model. */
record ClassifiedFile(Path file, ItemPrediction answer) {
  /** This exceeds any probability, so that unfamiliar items come before the familiar ones. */
  private static final int UNFAMILIAR_PENALTY = 2;

  /** The unfamiliar and the least certain first, and those that could not be classified last. */
  static final Comparator<ClassifiedFile> LEAST_CERTAIN_FIRST =
      Comparator.comparingDouble(ClassifiedFile::certainty).thenComparing(ClassifiedFile::file);

  static ClassifiedFile unanswered(Path file, String error) {
    return new ClassifiedFile(
        file, ItemPrediction.ofClass(file.toString(), List.of(), null, error));
  }

  /** Why it could not be classified; null if it was. */
  @Nullable String error() {
    return answer.error();
  }

  boolean isUnfamiliar() {
    return Boolean.TRUE.equals(answer.unfamiliar());
  }

  /** The classes or tags that the model has given it. */
  List<String> labels() {
    return presenter().given(answer);
  }

  String caption(Translations texts) {
    return error() == null ? presenter().caption(texts, answer) : texts.get("models.noAnswer");
  }

  /** What is wrong, or else more of the answer. */
  String detail(Translations texts) {
    String error = error();
    if (error != null) {
      return error;
    }
    return isUnfamiliar()
        ? texts.get("models.unfamiliar.short")
        : presenter().detail(texts, answer);
  }

  private double certainty() {
    return error() == null
        ? presenter().certainty(answer) - (isUnfamiliar() ? UNFAMILIAR_PENALTY : 0)
        : Double.MAX_VALUE;
  }

  private LabelPresenter presenter() {
    return LabelPresenters.of(answer);
  }
}
