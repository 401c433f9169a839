package io.trainyard.engine.diagnosis;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The validation loss after each epoch that one attempt knows. Not thread-safe. */
public final class ValidationLossCurve {

  /** These are fractions of the loss that the recent epochs have removed. */
  private static final double MIN_GAIN = 0.005;

  private static final double LARGE_GAIN = 0.1;

  /** A loss that falls at less than this share of its mean pace is levelling off. */
  private static final double MIN_PACE = 0.5;

  /** The loss has risen if the last one is this many times the lowest. */
  private static final double OVERFITTING_RATIO = 1.3;

  private final NavigableMap<Integer, Double> losses = new TreeMap<>();

  public void add(int epoch, double loss) {
    losses.put(epoch, loss);
  }

  /** Returns the number of epochs in the last quarter of the training. */
  public int recentEpochs() {
    return losses.isEmpty() ? 0 : quarterOf(losses.lastKey());
  }

  /** The end of a run is its last quarter, because single epochs are noisy. */
  static int quarterOf(int epochs) {
    return Math.max(1, epochs / 4);
  }

  /**
   * Returns the fraction of the loss that the recent epochs have removed, if it is large or the
   * loss is still falling steadily. Otherwise it returns 0.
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
    boolean keepsItsPace = reduction >= MIN_PACE * reductionPerEpoch * recentEpochs();
    boolean steady = reduction > MIN_GAIN * before && keepsItsPace && isFalling();
    return reduction > LARGE_GAIN * before || steady ? reduction / before : 0;
  }

  /**
   * Requires a lower loss in every epoch, because noise also reaches a new minimum now and then.
   */
  private boolean isFalling() {
    List<Double> all = List.copyOf(losses.values());
    return IntStream.range(1, all.size()).allMatch(i -> all.get(i) < all.get(i - 1));
  }

  /** Returns the last loss, or 0 if there is none. */
  public double last() {
    return losses.isEmpty() ? 0 : losses.lastEntry().getValue();
  }

  /** Returns the lowest loss of the last epochs, or 0 if fewer than these follow the best one. */
  public double lowestOfLast(int epochs) {
    return losses.isEmpty() || losses.lastKey() - bestEpoch() < epochs
        ? 0
        : Collections.min(losses.tailMap(losses.lastKey() - epochs, false).values());
  }

  /** Returns the epoch with the lowest loss, or 0 if there is none. */
  public int bestEpoch() {
    return losses.entrySet().stream()
        .min(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse(0);
  }

  /** Returns the lowest loss, or infinity if there is none. */
  public double lowest() {
    return losses.values().stream().reduce(Double.POSITIVE_INFINITY, Math::min);
  }

  /** Returns whether even the best of the last epochs is far above the lowest loss. */
  public boolean staysRisen(int epochs) {
    return lowestOfLast(epochs) > OVERFITTING_RATIO * lowest();
  }

  boolean hasRisen() {
    return last() > OVERFITTING_RATIO * lowest();
  }
}
