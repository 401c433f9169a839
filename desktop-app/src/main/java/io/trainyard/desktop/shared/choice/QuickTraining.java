package io.trainyard.desktop.shared.choice;

import io.trainyard.contract.internal.layers.LayerText;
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

  /** States only the epochs and a smaller network; the master chooses the rest, also for clones. */
  public TaskRequest request(String dataset) {
    Object layers = quick.hyperparameters().additional().get(LayerText.KEY);
    boolean same =
        layers == null || layers.equals(best.hyperparameters().additional().get(LayerText.KEY));
    return TaskRequest.ofDataset(dataset)
        .withEpochs(quick.hyperparameters().epochs())
        .withAdditional(same ? Map.of() : Map.of(LayerText.KEY, layers));
  }
}
