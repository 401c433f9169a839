package io.trainyard.contract.run;

import io.trainyard.contract.dataset.DatasetView;
import java.util.Map;

/**
 * Hyperparameters that improve the accuracy on some datasets but are not defaults: forms and the
 * command line propose them.
 */
public final class SuggestedHyperparameters {
  /** With more photos, a network learns enough variety from the photos themselves. */
  private static final int MAX_PHOTOS = 5_000;

  private static final int COLOURS = 3;

  private SuggestedHyperparameters() {}

  /**
   * Suggests augmentation for small sets of colour photos. It never suggests mirroring, which turns
   * one class into another wherever direction matters, as for arrows and letters.
   *
   * @return values as in {@link Hyperparameters#additional}; empty if there is nothing to suggest
   */
  public static Map<String, Object> of(DatasetView dataset) {

    return isPhotos(dataset) && dataset.trainingItems() <= MAX_PHOTOS
        ? Map.of(
            HyperparameterCatalog.SHIFT.key(), 0.1,
            HyperparameterCatalog.ROTATION.key(), 10.0,
            HyperparameterCatalog.ZOOM.key(), 0.1)
        : Map.of();
  }

  private static boolean isPhotos(DatasetView dataset) {
    return dataset.itemShape().size() == 3 && dataset.itemShape().get(2) == COLOURS;
  }
}
