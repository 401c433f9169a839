package io.trainyard.data.item.augmentation;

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
 */
public record PictureAugmentation(
    double shift, double rotation, double zoom, boolean mirror, double brightness) {

  public static PictureAugmentation of(Hyperparameters hyperparameters, ModelType model) {
    return new PictureAugmentation(
        hyperparameters.get(HyperparameterCatalog.SHIFT, model),
        hyperparameters.get(HyperparameterCatalog.ROTATION, model),
        hyperparameters.get(HyperparameterCatalog.ZOOM, model),
        hyperparameters.get(HyperparameterCatalog.MIRROR, model),
        hyperparameters.get(HyperparameterCatalog.BRIGHTNESS, model));
  }

  public boolean isNone() {
    return shift == 0 && rotation == 0 && zoom == 0 && !mirror && brightness == 0;
  }
}
