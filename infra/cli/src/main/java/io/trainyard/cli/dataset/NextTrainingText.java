package io.trainyard.cli.dataset;

import io.trainyard.cli.text.HyperparameterText;
import io.trainyard.client.DatasetsClient;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.SuggestedHyperparameters;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Suggests how to train on a dataset that has just been stored. */
record NextTrainingText(DatasetsClient datasets) {

  /** The command for the recommended model, and options that may improve it. */
  List<String> lines(StoreAnswer stored) {
    List<String> lines = new ArrayList<>();
    try {
      command(stored)
          .ifPresent(
              command -> {
                lines.add("Train on it with `" + command + "`.");
                Map<String, Object> suggested =
                    SuggestedHyperparameters.of(datasets.find(stored.id()));
                if (!suggested.isEmpty()) {
                  lines.add(
                      "For a small set of photos, also try `"
                          + HyperparameterText.options(suggested)
                          + "`.");
                }
              });
    } catch (TrainyardException e) {
      // The dataset is stored, and that counts.
      return lines;
    }
    return lines;
  }

  /** Empty if the master recommends no model. */
  private Optional<String> command(StoreAnswer stored) {
    String requested = Objects.requireNonNullElse(stored.otherName(), stored.name());
    String name = requested.matches("[\\w.-]+") ? requested : stored.id();
    return datasets.defaults(stored.id()).models().stream()
        .filter(defaults -> defaults.hyperparameters() != null)
        .map(defaults -> defaults.model().name().toLowerCase(Locale.ROOT))
        .findFirst()
        .map(model -> "trainyard train " + model + " --dataset " + name);
  }
}
