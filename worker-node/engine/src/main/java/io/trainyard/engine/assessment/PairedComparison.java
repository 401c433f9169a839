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
  private static final double ONLY_MISTAKES = 0.8;

  /** Deviations of a 95 % interval, widened because each answer also depends on a training. */
  private static final double DEVIATIONS = 1.96 * Math.sqrt(ConfidenceIntervalEstimator.FOLD_DEPENDENCE);

  private final ScoreMetric metric;
  private final StoredPredictions before;
  private final StoredPredictions after;
  private final History history;
  private final Map<Integer, Entry> later;
  private final List<Pair> pairs = new ArrayList<>();

  /** What the earlier model lost on all items, by the labels that it had. */
  private final List<Loss> earlier = new ArrayList<>();

  /** Those of these whose items were then corrected or left out. */
  private final List<Loss> changed = new ArrayList<>();

  /** The error of several items is the sum of what they lose over the sum of their sizes. */
  private record Loss(double lost, double size) {
    static Loss sum(Stream<Loss> all) {
      return all.reduce(new Loss(0, 0), (a, b) -> new Loss(a.lost + b.lost, a.size + b.size));
    }

    double rate() {
      return size == 0 ? 0 : lost / size;
    }

    /** How far one of the items of this sum moves its rate. */
    double pull(Loss item) {
      return size == 0 ? 0 : (item.lost - rate() * item.size) / size;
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
    static final History NONE = new History(List.of(), at -> false, at -> false);
  }

  /** All answers have the positions and classes of the later version. */
  public PairedComparison(StoredPredictions before, StoredPredictions after, History history) {
    this.before = before;
    this.after = after;
    this.history = history;
    metric = after.metric();
    later = after.answers().stream().collect(Collectors.toMap(Entry::position, answer -> answer));
    for (Entry old : before.answers()) {
      Entry now = later.get(old.position());
      Loss then = loss(old.label(), old.answer());
      earlier.add(then);
      if (old.position() < 0 || (now != null && !now.label().equals(old.label()))) {
        changed.add(then);
      }
      if (now != null) {
        pairs.add(
            new Pair(
                now.group(), loss(now.label(), old.answer()), loss(now.label(), now.answer())));
      }
    }
  }

  /** For shares, the rate is what the micro F1 lacks; with one class each, that is the accuracy. */
  private Loss loss(List<Double> label, List<Double> answer) {
    if (!metric.isShare()) {
      return new Loss(Math.abs(label.get(0) - answer.get(0)), 1);
    }
    double size = label.size() + answer.size();
    return new Loss(size - 2.0 * answer.stream().filter(label::contains).count(), size);
  }

  /** The caveats are those that the answers cannot show. */
  public Improvement improvement(String sinceRunId, List<String> caveats) {
    if (pairs.size() < MIN_ITEMS) {
      return Improvements.unknown(sinceRunId, pairs.size(), Improvement.FEW_SHARED_ITEMS);
    }
    Loss before = Loss.sum(pairs.stream().map(Pair::before));
    Loss after = Loss.sum(pairs.stream().map(Pair::after));
    double gain = before.rate() - after.rate();
    double margin = DEVIATIONS * deviation(before, after);
    double low =
        gain > margin && !isBetterApart() ? discounted(gain - margin, before) : gain - margin;
    double high =
        gain + margin >= 0 ? gain + margin : Math.min(0, gain + margin + headStart(before));
    return Improvements.addTo(
        new Improvement(
            low > 0 ? Improvement.BETTER : high < 0 ? Improvement.WORSE : Improvement.WITHIN_NOISE,
            sinceRunId,
            pairs.size(),
            score(before),
            score(after),
            low,
            high,
            (int) pairs.stream().filter(pair -> pair.after.lost < pair.before.lost).count(),
            (int) pairs.stream().filter(pair -> pair.after.lost > pair.before.lost).count(),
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
    double relief =
        Stream.concat(Stream.of(before), history.others.stream())
            .mapToDouble(this::relief)
            .max()
            .orElseThrow();
    double rest = gain - relief / Math.max(1, shared.size);
    return ConservativeEstimate.looksSelfLabelled(errors(history.added), errors(history.added.negate()))
        ? Math.min(0, rest)
        : rest;
  }

  /** How much of a model's loss the corrections and the leaving out have taken away. */
  private double relief(StoredPredictions model) {
    double corrected = 0;
    for (Entry old : model.answers()) {
      Entry now = later.get(old.position());
      if (now != null) {
        corrected += Math.max(0, loss(old).lost - loss(now.label(), old.answer()).lost);
      }
    }
    Loss all = Loss.sum(model.answers().stream().map(this::loss));
    Loss gone =
        Loss.sum(model.answers().stream().filter(answer -> answer.position() < 0).map(this::loss));
    return corrected + Math.max(0, gone.lost - all.rate() * gone.size);
  }

  private double[] errors(IntPredicate positions) {
    return after.answers().stream()
        .filter(answer -> positions.test(answer.position()))
        .mapToDouble(answer -> loss(answer).rate())
        .toArray();
  }

  /** Items that no model has learned and nobody has changed cannot be flattered. */
  private boolean isBetterApart() {
    List<Entry> untouched =
        before.answers().stream()
            .filter(old -> history.neverTrainedOn.test(old.position()))
            .filter(old -> old.label().equals(later.getOrDefault(old.position(), old).label()))
            .toList();
    return new PairedComparison(new StoredPredictions(metric, untouched), after, History.NONE)
        .improvement("", List.of())
        .outcome()
        .equals(Improvement.BETTER);
  }

  private Loss loss(Entry one) {
    return loss(one.label(), one.answer());
  }

  private Score score(Loss sum) {
    return metric.of(metric.isShare() ? 1 - sum.rate() : sum.rate());
  }

  /**
   * That of the gain if each group could as well have favoured the other model, as in McNemar's
   * test. A bootstrap would call four fixed items a proof. A share is never surer than one item.
   */
  private double deviation(Loss before, Loss after) {
    double each = (before.rate() - after.rate()) / pairs.size();
    Map<Integer, Double> gains = new TreeMap<>();
    for (Pair pair : pairs) {
      gains.merge(
          pair.group, each + before.pull(pair.before) - after.pull(pair.after), Double::sum);
    }
    double squares = gains.values().stream().mapToDouble(gain -> gain * gain).sum();
    return Math.max(Math.sqrt(squares), metric.isShare() ? 1.0 / pairs.size() : 0);
  }

  /**
   * What the earlier model has gained because the changes were picked among its own mistakes. An
   * equal model has nothing like it, and would be called worse.
   */
  private double headStart(Loss shared) {
    Loss picked = Loss.sum(changed.stream());
    double excess = picked.lost - Loss.sum(earlier.stream()).rate() * picked.size;
    return Math.max(0, excess) / Math.max(1, shared.size);
  }

  private boolean onlyMistakes() {
    double usual = metric.isShare() ? 0 : Loss.sum(earlier.stream()).rate();
    long mistakes = changed.stream().filter(change -> change.lost > usual).count();
    return mistakes > 0 && mistakes >= ONLY_MISTAKES * changed.size();
  }
}
