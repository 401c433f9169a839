package io.trainyard.desktop.page.training;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.desktop.text.LocalFormats;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.jspecify.annotations.Nullable;

/**
 * The input for epochs, batch size, learning rate and seed. What is not edited follows the
 * defaults.
 */
final class BasicSettings {
  final StringProperty epochs = new SimpleStringProperty("");
  final StringProperty batchSize = new SimpleStringProperty("");
  final StringProperty learningRate = new SimpleStringProperty("");
  final StringProperty seed = new SimpleStringProperty("");

  private final LocalFormats formats;

  /** The text that each following field would have without the user. */
  private final Map<StringProperty, String> usual = new HashMap<>();

  BasicSettings(LocalFormats formats) {
    this.formats = formats;
  }

  /** Replaces all input by these defaults. */
  void reset(Hyperparameters defaults) {
    Stream.of(epochs, batchSize, learningRate).forEach(field -> usual.put(field, field.get()));
    follow(defaults);
    seed.set(Long.toString(defaults.seed()));
  }

  /** Gives the fields that the user has not edited other defaults. */
  void follow(Hyperparameters defaults) {
    follow(epochs, Integer.toString(defaults.epochs()));
    follow(batchSize, Integer.toString(defaults.batchSize()));
    follow(learningRate, formats.shortest(defaults.learningRate()));
  }

  private void follow(StringProperty field, String text) {
    if (field.get().equals(usual.put(field, text))) {
      field.set(text);
    }
  }

  void revertEpochs() {
    epochs.set(usual.get(epochs));
  }

  /** Whether epochs, batch size and learning rate are unedited. */
  boolean hasDefaults() {
    return usual.keySet().stream().noneMatch(this::isEdited);
  }

  boolean isEdited(StringProperty field) {
    return !field.get().equals(usual.get(field));
  }

  /** The number in a valid field; null unless the user has edited it. */
  @Nullable Integer edited(StringProperty field) {
    return isEdited(field) ? Integer.valueOf((int) whole(field)) : null;
  }

  /** A preview repeats the edited epochs and batch size, so their defaults stay as they are. */
  Hyperparameters defaultsIn(Hyperparameters preview) {
    return new Hyperparameters(
        isEdited(epochs)
            ? Integer.parseInt(Objects.requireNonNull(usual.get(epochs)))
            : preview.epochs(),
        isEdited(batchSize)
            ? Integer.parseInt(Objects.requireNonNull(usual.get(batchSize)))
            : preview.batchSize(),
        preview.learningRate(),
        preview.seed(),
        preview.additional());
  }

  static long whole(StringProperty field) {
    return Long.parseLong(field.get().strip());
  }
}
