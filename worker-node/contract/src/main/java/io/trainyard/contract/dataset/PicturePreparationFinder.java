package io.trainyard.contract.dataset;

import io.trainyard.contract.dataset.PicturePreparation.Fit;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds out how pictures are prepared, also for datasets and models that do not store it. */
public final class PicturePreparationFinder {
  private static final List<List<Integer>> DIGIT_SHAPES =
      List.of(List.of(28, 28), List.of(28, 28, 1));
  private static final List<String> DIGITS =
      IntStream.range(0, 10).mapToObj(String::valueOf).toList();

  private PicturePreparationFinder() {}

  public static PicturePreparation of(DatasetManifest manifest) {
    return of(manifest.preparation(), manifest.itemShape(), manifest.labels());
  }

  /**
   * Returns the stored preparation. Without one, grey items of 28x28 with the labels 0 to 9 are
   * drawings, as in MNIST; all others were stretched to the size of an item.
   *
   * @param stored the preparation of the dataset or the model; null for MNIST and older ones
   */
  public static PicturePreparation of(
      @Nullable Preparation stored, List<Integer> itemShape, List<String> labels) {
    if (stored instanceof PicturePreparation picture) {
      return picture;
    }
    boolean digits = DIGIT_SHAPES.contains(itemShape) && labels.equals(DIGITS);
    return PicturePreparation.of(digits ? Fit.DRAWING : Fit.STRETCH);
  }
}
