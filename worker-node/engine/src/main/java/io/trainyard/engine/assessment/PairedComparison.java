package io.trainyard.engine.assessment;

import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.engine.assessment.StoredPredictions.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares two models on the items that both have answered, by the labels of the later one. */
public final class PairedComparison {
  public static final int MIN_ITEMS = 20;
  private static final double MOSTLY_MISTAKES = 0.8;

  /** Deviations of a 95 % interval, widened because each answer also depends on a training. */
  private static final double Z_SCORE = 1.96 * Math.sqrt(ConfidenceIntervalEstimator.FOLD_DEPENDENCE);

  private final ScoreMetric metric;
  private final StoredPredictions before;
  private final StoredPredictions after;
  private final History history;
  private final Map<Integer, Entry> laterByPosition;
  private final List<Pair> pairs = new ArrayList<>();

  /** What the earlier model lost on all items, by the labels that it had. */
  private final List<Loss> earlierLosses = new ArrayList<>();

  /** Those of these whose items were then corrected or left out. */
  private final List<Loss> changedLosses = new ArrayList<>();

  /** The error of several items is the sum of what they lose over the sum of their sizes. */
  private record Loss(double error, double size) {
    static Loss sum(Stream<Loss> all) {
      return all.reduce(new Loss(0, 0), (a, b) -> new Loss(a.error + b.error, a.size + b.size));
    }

    double rate() {
      return size == 0 ? 0 : error / size;
    }

    /** How far one of the items of this sum moves its rate. */
    double influence(Loss item) {
      return size == 0 ? 0 : (item.error - rate() * item.size) / size;
    }
  }

  private record Pair(int group, Loss before, Loss after) {}

  /**
   * What the answers of the two models cannot show.
   *
   * @param others the answers of further models that may have suggested changes
   * @param added the positions of the items that the earlier version lacks
   * @param apart the positions of the items that no model learns
   */
  public record History(List<StoredPredictions> others, IntPredicate added, IntPredicate neverTrainedOn) {
    static final History NONE = new History(List.of(), position -> false, position -> false);
  }

  /** All answers have the positions and classes of the later version. */
  public PairedComparison(StoredPredictions before, StoredPredictions after, History history) {
    this.before = before;
    this.after = after;
    this.history = history;
    metric = after.metric();
    laterByPosition = after.answers().stream().collect(Collectors.toMap(Entry::position, prediction -> prediction));
    for (Entry old : before.answers()) {
      Entry now = laterByPosition.get(old.position());
      Loss oldLoss = loss(old.label(), old.answer());
      earlierLosses.add(oldLoss);
      if (old.position() < 0 || (now != null && !now.label().equals(old.label()))) {
        changedLosses.add(oldLoss);
      }
      if (now != null) {
        pairs.add(
            new Pair(
                now.group(), loss(now.label(), old.answer()), loss(now.label(), now.answer())));
      }
    }
  }

  /** For shares, the rate is what the micro F1 lacks; with one class each, that is the accuracy. */
  private Loss loss(List<Double> label, List<Double> prediction) {
    if (!metric.isShare()) {
      return new Loss(Math.abs(label.get(0) - prediction.get(0)), 1);
    }
    double size = label.size() + prediction.size();
    return new Loss(size - 2.0 * prediction.stream().filter(label::contains).count(), size);
  }

  /** The caveats are those that the answers cannot show. */
  public Improvement improvement(String sinceRunId, List<String> caveats) {
    if (pairs.size() < MIN_ITEMS) {
      return Improvements.unknown(sinceRunId, pairs.size(), Improvement.FEW_SHARED_ITEMS);
    }
    Loss before = Loss.sum(pairs.stream().map(Pair::before));
    Loss after = Loss.sum(pairs.stream().map(Pair::after));
    double gain = before.rate() - after.rate();
    double margin = Z_SCORE * standardError(before, after);
    double low =
        gain > margin && !isBetterOnUntouchedItems() ? discounted(gain - margin, before) : gain - margin;
    double high =
        gain + margin >= 0 ? gain + margin : Math.min(0, gain + margin + selectionBias(before));
    return Improvements.addTo(
        new Improvement(
            low > 0 ? Improvement.BETTER : high < 0 ? Improvement.WORSE : Improvement.WITHIN_NOISE,
            sinceRunId,
            pairs.size(),
            score(before),
            score(after),
            low,
            high,
            (int) pairs.stream().filter(pair -> pair.after.error < pair.before.error).count(),
            (int) pairs.stream().filter(pair -> pair.after.error > pair.before.error).count(),
            Stream.of(
                    Stream.of(Improvement.ONLY_MISTAKES).filter(code -> onlyMistakes()),
                    Stream.of(Improvement.OWN_ANSWERS).filter(code -> gain > margin && low <= 0),
                    caveats.stream())
                .flatMap(codes -> codes)
                .toList(),
            ""));
  }

  /**
   * Labels that follow a model's answers favour its successors, also on other items: they betray
   * what the model had learned. So a gain counts only beyond what the changes gave any model.
   */
  private double discounted(double gain, Loss shared) {
    double editGain =
        Stream.concat(Stream.of(before), history.others.stream())
            .mapToDouble(this::gainFromEdits)
            .max()
            .orElseThrow();
    double rest = gain - editGain / Math.max(1, shared.size);
    return ConservativeEstimate.looksSelfLabelled(errors(history.added), errors(history.added.negate()))
        ? Math.min(0, rest)
        : rest;
  }

  /** How much of a model's loss the corrections and the leaving out have taken away. */
  private double gainFromEdits(StoredPredictions model) {
    double corrected = 0;
    for (Entry old : model.answers()) {
      Entry now = laterByPosition.get(old.position());
      if (now != null) {
        corrected += Math.max(0, loss(old).error - loss(now.label(), old.answer()).error);
      }
    }
    Loss all = Loss.sum(model.answers().stream().map(this::loss));
    Loss removed =
        Loss.sum(model.answers().stream().filter(prediction -> prediction.position() < 0).map(this::loss));
    return corrected + Math.max(0, removed.error - all.rate() * removed.size);
  }

  private double[] errors(IntPredicate positions) {
    return after.answers().stream()
        .filter(prediction -> positions.test(prediction.position()))
        .mapToDouble(prediction -> loss(prediction).rate())
        .toArray();
  }

  /** Items that no model has learned and nobody has changed cannot be flattered. */
  private boolean isBetterOnUntouchedItems() {
    List<Entry> untouched =
        before.answers().stream()
            .filter(old -> history.neverTrainedOn.test(old.position()))
            .filter(old -> old.label().equals(laterByPosition.getOrDefault(old.position(), old).label()))
            .toList();
    return new PairedComparison(new StoredPredictions(metric, untouched), after, History.NONE)
        .improvement("", List.of())
        .outcome()
        .equals(Improvement.BETTER);
  }

  private Loss loss(Entry entry) {
    return loss(entry.label(), entry.answer());
  }

  private Score score(Loss sum) {
    return metric.of(metric.isShare() ? 1 - sum.rate() : sum.rate());
  }

  /**
   * That of the gain if each group could as well have favoured the other model, as in McNemar's
   * test. A bootstrap would call four fixed items a proof. A share is never surer than one item.
   */
  private double standardError(Loss before, Loss after) {
    double gainPerItem = (before.rate() - after.rate()) / pairs.size();
    Map<Integer, Double> gains = new TreeMap<>();
    for (Pair pair : pairs) {
      gains.merge(
          pair.group, gainPerItem + before.influence(pair.before) - after.influence(pair.after), Double::sum);
    }
    double sumOfSquares = gains.values().stream().mapToDouble(gain -> gain * gain).sum();
    return Math.max(Math.sqrt(sumOfSquares), metric.isShare() ? 1.0 / pairs.size() : 0);
  }

  /**
   * What the earlier model has gained because the changes were picked among its own mistakes. An
   * equal model has nothing like it, and would be called worse.
   */
  private double selectionBias(Loss shared) {
    Loss picked = Loss.sum(changedLosses.stream());
    double excess = picked.error - Loss.sum(earlierLosses.stream()).rate() * picked.size;
    return Math.max(0, excess) / Math.max(1, shared.size);
  }

  private boolean onlyMistakes() {
    double usual = metric.isShare() ? 0 : Loss.sum(earlierLosses.stream()).rate();
    long mistakes = changedLosses.stream().filter(change -> change.error > usual).count();
    return mistakes > 0 && mistakes >= MOSTLY_MISTAKES * changedLosses.size();
  }
}
