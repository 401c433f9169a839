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

/**
 * A paired significance test of two models on the items that both have predicted, by the labels of
 * the later one.
 */
public final class PairedComparison {
  public static final int MIN_ITEMS = 20;
  private static final double MOSTLY_MISTAKES = 0.8;

  /** The z-score of a 95 % interval, widened because each prediction also depends on a training. */
  public static final double Z_SCORE =
      1.96 * Math.sqrt(ConfidenceIntervalEstimator.FOLD_DEPENDENCE);

  private final ScoreMetric metric;
  private final StoredPredictions before;
  private final StoredPredictions after;
  private final History history;
  private final Map<Integer, Entry> laterByPosition;
  private final List<Pair> pairs = new ArrayList<>();

  /** The losses of the earlier model on all its items, by the labels that it had. */
  private final List<Loss> earlierLosses = new ArrayList<>();

  /** The earlier losses on the items that were later relabelled or removed. */
  private final List<Loss> changedLosses = new ArrayList<>();

  /**
   * The error rate of several items is the sum of their errors divided by the sum of their sizes.
   */
  private record Loss(double error, double size) {
    static Loss sum(Stream<Loss> all) {
      return all.reduce(new Loss(0, 0), (a, b) -> new Loss(a.error + b.error, a.size + b.size));
    }

    double rate() {
      return size == 0 ? 0 : error / size;
    }

    /** Returns how far one item of this sum moves its rate. */
    double influence(Loss item) {
      return size == 0 ? 0 : (item.error - rate() * item.size) / size;
    }
  }

  private record Pair(int group, Loss before, Loss after) {}

  /**
   * The facts about the dataset's history that the predictions of the two models do not show.
   *
   * @param others the predictions of other models that may have suggested edits
   * @param added tests whether the earlier version lacks the item at a position
   * @param neverTrainedOn tests whether no model is trained on the item at a position
   */
  public record History(
      List<StoredPredictions> others, IntPredicate added, IntPredicate neverTrainedOn) {
    static final History NONE = new History(List.of(), position -> false, position -> false);
  }

  /** All predictions must use the positions and classes of the later version. */
  public PairedComparison(StoredPredictions before, StoredPredictions after, History history) {
    this.before = before;
    this.after = after;
    this.history = history;
    metric = after.metric();
    laterByPosition =
        after.answers().stream()
            .collect(Collectors.toMap(Entry::position, prediction -> prediction));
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

  /**
   * For classes and tags, the rate is 1 minus the micro F1, which for classes equals the error
   * rate.
   */
  private Loss loss(List<Double> label, List<Double> prediction) {
    if (!metric.isShare()) {
      return new Loss(Math.abs(label.get(0) - prediction.get(0)), 1);
    }
    double size = label.size() + prediction.size();
    return new Loss(size - 2.0 * prediction.stream().filter(label::contains).count(), size);
  }

  /** Runs the test. The given caveats are added to those that the predictions show. */
  public Improvement improvement(String sinceRunId, List<String> caveats) {
    if (pairs.size() < MIN_ITEMS) {
      return Improvements.unknown(sinceRunId, pairs.size(), Improvement.FEW_SHARED_ITEMS);
    }
    Loss before = Loss.sum(pairs.stream().map(Pair::before));
    Loss after = Loss.sum(pairs.stream().map(Pair::after));
    double gain = before.rate() - after.rate();
    double margin = Z_SCORE * standardError(before, after);
    double low =
        gain > margin && !isBetterOnUntouchedItems()
            ? discounted(gain - margin, before)
            : gain - margin;
    double high =
        gain + margin >= 0 ? gain + margin : Math.min(0, gain + margin + selectionBias(before));
    return Improvements.addTo(
        new Improvement(
            Improvements.outcome(low, high),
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
            "",
            null,
            null));
  }

  /**
   * Counts a gain only beyond what the edits gave to any model. Labels that were copied from a
   * model's predictions favour its successors, also on other items, because they leak its training
   * labels.
   */
  private double discounted(double gain, Loss shared) {
    double editGain =
        Stream.concat(Stream.of(before), history.others.stream())
            .mapToDouble(this::gainFromEdits)
            .max()
            .orElseThrow();
    double rest = gain - editGain / Math.max(1, shared.size);
    return ConservativeEstimate.looksSelfLabelled(
            errors(history.added), errors(history.added.negate()))
        ? Math.min(0, rest)
        : rest;
  }

  /** Returns how much of a model's error the relabelling and removing of items has taken away. */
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
        Loss.sum(
            model.answers().stream()
                .filter(prediction -> prediction.position() < 0)
                .map(this::loss));
    return corrected + Math.max(0, removed.error - all.rate() * removed.size);
  }

  private double[] errors(IntPredicate positions) {
    return after.answers().stream()
        .filter(prediction -> positions.test(prediction.position()))
        .mapToDouble(prediction -> loss(prediction).rate())
        .toArray();
  }

  /** Compares the models on items that were never trained on or edited, which no leak can reach. */
  private boolean isBetterOnUntouchedItems() {
    List<Entry> untouched =
        before.answers().stream()
            .filter(old -> history.neverTrainedOn.test(old.position()))
            .filter(old ->
                old.label().equals(laterByPosition.getOrDefault(old.position(), old).label()))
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
   * Returns the standard error of the gain if each group could equally have favoured the other
   * model, as in McNemar's test. A bootstrap would accept four fixed items as proof. For an
   * accuracy or F1, it is at least the weight of one item.
   */
  private double standardError(Loss before, Loss after) {
    double gainPerItem = (before.rate() - after.rate()) / pairs.size();
    Map<Integer, Double> gains = new TreeMap<>();
    for (Pair pair : pairs) {
      gains.merge(
          pair.group,
          gainPerItem + before.influence(pair.before) - after.influence(pair.after),
          Double::sum);
    }
    double sumOfSquares = gains.values().stream().mapToDouble(gain -> gain * gain).sum();
    return Math.max(Math.sqrt(sumOfSquares), metric.isShare() ? 1.0 / pairs.size() : 0);
  }

  /**
   * Returns what the earlier model has gained because the edits were chosen among its own mistakes.
   * An equally good model lacks this advantage, and would be reported as worse.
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
