package io.trainyard.engine.assessment;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The validation loss after each epoch that one attempt has seen. It reaches findings only, which
 * are no part of the model file, so a resumed run still gives the same file. Not thread-safe.
 */
public final class ValidationLossCurve {

  /** Shares of the loss that the recent epochs save. */
  private static final double MIN_GAIN = 0.005;

  private static final double LARGE_GAIN = 0.1;

  /** The last loss over the lowest. */
  private static final double OVERFITTING_RATIO = 1.3;

  private final NavigableMap<Integer, Double> losses = new TreeMap<>();

  public void add(int epoch, double loss) {
    losses.put(epoch, loss);
  }

  /** The last quarter of the epochs. */
  int recentEpochs() {
    return losses.isEmpty() ? 0 : Math.max(1, losses.lastKey() / 4);
  }

  /**
   * The share of the loss that the recent epochs have saved, if that is much, or as much as they
   * would if the learning had hardly slowed down; else 0.
   *
   * @param initialLoss the loss before the first epoch
   */
  double recentGain(double initialLoss) {
    if (losses.isEmpty()) {
      return 0;
    }
    int last = losses.lastKey();
    Map<Integer, Double> earlier =
        last == 1 ? Map.of(0, initialLoss) : losses.headMap(last - recentEpochs(), true);
    if (earlier.isEmpty()) {
      return 0;
    }
    double before = Collections.min(earlier.values());
    double reduction = before - losses.lastEntry().getValue();
    double reductionPerEpoch =
        (losses.firstEntry().getValue() - losses.lastEntry().getValue())
            / Math.max(1, last - losses.firstKey());
    boolean keepsHalfItsPace = reduction >= 0.5 * reductionPerEpoch * recentEpochs();
    boolean steady = reduction > MIN_GAIN * before && keepsHalfItsPace && isFalling();
    return reduction > LARGE_GAIN * before || steady ? reduction / before : 0;
  }

  /** Noise also sets a record now and then, but does not do so in every epoch. */
  private boolean isFalling() {
    List<Double> all = List.copyOf(losses.values());
    return IntStream.range(1, all.size()).allMatch(i -> all.get(i) < all.get(i - 1));
  }

  /** Whether the last loss is far above the lowest. */
  boolean hasRisen() {
    return !losses.isEmpty()
        && losses.lastEntry().getValue() > OVERFITTING_RATIO * Collections.min(losses.values());
  }
}
