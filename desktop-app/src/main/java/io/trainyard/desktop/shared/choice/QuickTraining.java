package io.trainyard.desktop.shared.choice;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.QuickRun;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The quick run that the master offers beside a recommendation that takes minutes. */
public record QuickTraining(Recommendation best, QuickRun quick) {

  public static Optional<QuickTraining> of(@Nullable Recommendation best) {
    return best == null
        ? Optional.empty()
        : Optional.ofNullable(best.quick()).map(quick -> new QuickTraining(best, quick));
  }

  /** Returns the text of its button, with the expected time. */
  public String title(Translations texts) {
    return texts.get("training.quick", texts.formats().expected(time()));
  }

  public Duration time() {
    return Duration.ofSeconds(quick.seconds());
  }

  /** Keeps the dataset, seed, name and tags of the request for the long run. */
  public TaskRequest inPlaceOf(TaskRequest full) {
    return request(full.datasetOrDefault())
        .withSeed(full.seed())
        .withName(full.name())
        .withTags(Objects.requireNonNullElse(full.tags(), List.of()));
  }

  public ModelType model() {
    return best.model();
  }

  /** States each setting in which the runs differ, because the master fills in the others. */
  public TaskRequest request(String dataset) {
    Hyperparameters settings = quick.hyperparameters();
    Map<String, Object> values = new TreeMap<>(settings.additional());
    for (String key : best.hyperparameters().additional().keySet()) {
      HyperparameterCatalog.find(key)
          .ifPresent(setting -> values.put(key, settings.get(setting, model())));
    }
    return new TaskRequest(
        dataset,
        settings.epochs(),
        settings.batchSize(),
        settings.learningRate(),
        null,
        null,
        null,
        null,
        null,
        values);
  }
}
