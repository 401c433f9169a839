package io.trainyard.desktop.shared.choice;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.contract.run.ExpectedTimes;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelDefaultsView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.desktop.kind.all.KindViews;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What can be trained on a dataset, with which defaults, and what the master recommends.
 *
 * @param dataset null if it is not stored yet
 * @param models the best model type from scratch comes first
 * @param recommendation null from a master that has no encoders
 * @param expected null from an older master
 */
public record ModelOptions(
    @Nullable DatasetView dataset,
    List<ModelDefaultsView> models,
    @Nullable Recommendation recommendation,
    @Nullable ExpectedTimes expected) {
  /** The options for a dataset that is not stored yet. */
  public static final ModelOptions UNKNOWN = new ModelOptions(null, List.of(), null, null);

  public ModelOptions {
    models = List.copyOf(models);
  }

  public static ModelOptions of(DatasetView dataset, DatasetDefaultsView defaults) {
    return new ModelOptions(
        dataset, defaults.models(), defaults.recommended(), defaults.expected());
  }

  /** The option to select for a user who has chosen none. */
  public ModelOption best() {
    if (recommendation != null) {
      return ModelOption.of(recommendation.model(), recommendation.hyperparameters());
    }
    return ModelOption.of(models.isEmpty() ? ModelType.CNN : models.get(0).model());
  }

  /** The encoders that take the items of the dataset. */
  public List<Encoder> encoders() {
    return Stream.of(Encoder.values()).filter(this::fits).toList();
  }

  private boolean fits(Encoder encoder) {
    return dataset != null
        && recommendation != null
        && KindViews.of(dataset.kind()).suits(encoder.input(), dataset);
  }

  /** Whether a form lists the option. It lists an unsuitable model type with its reason. */
  public boolean offers(ModelOption option) {
    return !option.pretrained() || !encoders().isEmpty();
  }

  /** What the master says about a model type that does not suit the dataset. */
  public Optional<ModelDefaultsView> reasonAgainst(ModelOption option) {
    return fromScratch(option).filter(known -> known.reason() != null);
  }

  /** The settings of a run without input; with a pretrained option, they name the encoder. */
  public Hyperparameters defaultsOf(ModelOption option) {
    if (recommendation != null && option.equals(best())) {
      return recommendation.hyperparameters();
    } else if (dataset != null && option.pretrained() && offers(option)) {
      return Hyperparameters.defaultsOf(encoders().get(0), dataset);
    }
    return fromScratch(option)
        .map(ModelDefaultsView::hyperparameters)
        .orElseGet(() -> Hyperparameters.defaultsOf(option.type()));
  }

  /** About how long the option takes with its defaults; empty if the master does not say. */
  public Optional<Duration> timeOf(ModelOption option) {
    if (expected == null || (option.pretrained() && !option.equals(best()))) {
      return Optional.empty();
    }
    return option.equals(best())
        ? Optional.of(Duration.ofSeconds(expected.recommendedSeconds()))
        : Optional.ofNullable(expected.fromScratchSeconds().get(option.type()))
            .map(Duration::ofSeconds);
  }

  public Optional<Duration> timeOfFineTuning(Encoder encoder) {
    return Optional.ofNullable(expected)
        .map(times -> times.fineTuningSeconds().get(encoder.key()))
        .map(Duration::ofSeconds);
  }

  private Optional<ModelDefaultsView> fromScratch(ModelOption option) {
    return models.stream()
        .filter(known -> ModelOption.of(known.model()).equals(option))
        .findFirst();
  }
}
