package io.trainyard.data.staging;

import io.trainyard.contract.dataset.SplitKind;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.item.SeedMixer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the user said about the items that are held out of the training.
 *
 * @param share the fraction of test items, up to 1; 0 for the default
 * @param kind null to keep equal items and groups together
 */
public record HoldOut(double share, long seed, @Nullable SplitKind kind) {
  public static final HoldOut NONE = new HoldOut(0, 0, null);

  public static HoldOut of(UploadOptions options) {
    return new HoldOut(
        Objects.requireNonNullElse(options.testShare(), 0.0), options.seed(), options.split());
  }

  /**
   * Selects one item of each block of {@code 1 / share} items of a class, without looking at other
   * items. The second one is always selected, so that each class is both trained on and tested.
   *
   * @param label number of the item's class
   * @param rank number of items of the same class before this one
   */
  public boolean isTest(int label, long rank) {
    long block = (long) (rank * share);
    if (share == 0 || block == 0) {
      return share > 0 && rank == 1;
    }
    long first = (long) Math.ceil(block / share);
    long size = (long) Math.ceil((block + 1) / share) - first;
    long chosen = Long.remainderUnsigned(SeedMixer.mix(SeedMixer.mix(seed, label), block), size);
    return rank - first == chosen;
  }
}
