package io.trainyard.data.item.augmentation;

import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;

/**
 * How much training pictures are changed at random.
 *
 * @param shift the largest move, as a fraction of the picture's size
 * @param rotation largest turn in degrees
 * @param zoom the largest change of the scale, as a fraction
 * @param mirror whether half of the pictures are mirrored from left to right
 * @param brightness the largest change of the brightness, as a fraction
 * @param wholePixels whether moves are whole pixels, which blur nothing
 */
public record PictureAugmentation(
    double shift,
    double rotation,
    double zoom,
    boolean mirror,
    double brightness,
    boolean wholePixels) {

  /** Runs without own layers may come from older versions, and must resume with the same moves. */
  public static PictureAugmentation of(Hyperparameters hyperparameters, ModelType model) {
    return new PictureAugmentation(
        hyperparameters.get(HyperparameterCatalog.SHIFT, model),
        hyperparameters.get(HyperparameterCatalog.ROTATION, model),
        hyperparameters.get(HyperparameterCatalog.ZOOM, model),
        hyperparameters.get(HyperparameterCatalog.MIRROR, model),
        hyperparameters.get(HyperparameterCatalog.BRIGHTNESS, model),
        LayerSettings.hasOwnLayers(hyperparameters.additional()));
  }

  public boolean isNone() {
    return shift == 0 && rotation == 0 && zoom == 0 && !mirror && brightness == 0;
  }
}
