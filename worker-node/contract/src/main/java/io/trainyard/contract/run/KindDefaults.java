package io.trainyard.contract.run;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.internal.kind.DatasetKind;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The one list of the hyperparameters that each kind of data gets, and of those it is offered. */
record KindDefaults(
    BiFunction<ModelType, DatasetView, Hyperparameters> defaults,
    Function<DatasetView, Map<String, Object>> suggestions) {

  /** A kind that only a newer master knows gets what follows from the size of its items. */
  static KindDefaults of(DatasetView dataset) {
    return DatasetKind.named(dataset.kind())
        .map(KindDefaults::of)
        .orElseGet(() -> new KindDefaults(DefaultsForDatasetSize::ofItems, KindDefaults::none));
  }

  private static KindDefaults of(DatasetKind kind) {
    return switch (kind) {
      case TABLE -> new KindDefaults(DefaultsForDatasetSize::ofRows, KindDefaults::none);
      case PICTURE ->
          new KindDefaults(DefaultsForDatasetSize::ofItems, SuggestedHyperparameters::ofPictures);
      case FORECAST -> new KindDefaults(ForecastDefaults::of, KindDefaults::none);
      case SOUND -> new KindDefaults(HeadDefaults::ofSounds, KindDefaults::none);
      case SERIES -> new KindDefaults(RecordingDefaults::of, KindDefaults::none);
    };
  }

  private static Map<String, Object> none(DatasetView dataset) {
    return Map.of();
  }
}
