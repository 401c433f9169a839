package io.trainyard.desktop.page.training;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.desktop.text.LocalFormats;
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

  /** Null while the fields have the settings of a run to clone. */
  private @Nullable Hyperparameters defaults;

  BasicSettings(LocalFormats formats) {
    this.formats = formats;
  }

  /** Replaces all input by these defaults. */
  void reset(Hyperparameters usual) {
    fix(usual);
    defaults = usual;
  }

  /** Replaces all input by values that other defaults do not change. */
  void fix(Hyperparameters settings) {
    defaults = null;
    epochs.set(Integer.toString(settings.epochs()));
    batchSize.set(Integer.toString(settings.batchSize()));
    learningRate.set(formats.shortest(settings.learningRate()));
    seed.set(Long.toString(settings.seed()));
  }

  /** Gives the fields that the user has not edited other defaults. */
  void follow(Hyperparameters fresh) {
    Hyperparameters old = defaults;
    if (old != null) {
      update(epochs, Integer.toString(old.epochs()), Integer.toString(fresh.epochs()));
      update(batchSize, Integer.toString(old.batchSize()), Integer.toString(fresh.batchSize()));
      update(
          learningRate,
          formats.shortest(old.learningRate()),
          formats.shortest(fresh.learningRate()));
      defaults = fresh;
    }
  }

  /** Whether epochs, batch size and learning rate are unedited. */
  boolean hasDefaults() {
    Hyperparameters usual = defaults;
    return usual != null
        && epochs.get().equals(Integer.toString(usual.epochs()))
        && batchSize.get().equals(Integer.toString(usual.batchSize()))
        && learningRate.get().equals(formats.shortest(usual.learningRate()));
  }

  private static void update(StringProperty field, String old, String fresh) {
    if (field.get().equals(old)) {
      field.set(fresh);
    }
  }

  static long whole(StringProperty field) {
    return Long.parseLong(field.get().strip());
  }
}
