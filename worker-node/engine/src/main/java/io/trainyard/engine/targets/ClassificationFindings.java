package io.trainyard.engine.targets;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Interval;
import io.trainyard.contract.score.Remedy;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Findings about single classes. */
record ClassificationFindings(List<ClassFigures> classes, List<ScoredPrediction.ClassPrediction> answers) {

  private static final int MIN_RARE_ITEMS = 5;
  private static final int MIN_CONFUSIONS = 8;

  /**
   * Whether more answers are right than if the same answers were dealt out at random: Cohen's kappa
   * against its noise.
   */
  boolean beatsChance() {
    double items = answers.size();
    double byChance = 0;
    double overlap = 0;
    for (ClassFigures figures : classes) {
      double both = figures.items() / items * figures.predicted() / items;
      byChance += both;
      overlap += both * (figures.items() + figures.predicted()) / items;
    }
    double right = classes.stream().mapToLong(ClassFigures::correct).sum() / items;
    double noise = Math.sqrt(Math.max(0, byChance + byChance * byChance - overlap) / items);
    return right - byChance > 3 * noise + 1 / items;
  }

  /** Whether a class has at most a third of the usual items: of two, at most 22 %. */
  boolean isRare(ClassFigures one) {
    double squares = classes.stream().mapToDouble(any -> (double) any.items() * any.items()).sum();
    return one.items() >= MIN_RARE_ITEMS && 3.0 * one.items() * answers.size() <= squares;
  }

  static boolean isMissed(ClassFigures one) {
    return 2 * one.correct() < one.items();
  }

  /** The largest rare class that is mostly missed, with the remedy that costs the least. */
  Optional<Finding> rareClassMissed(Estimate estimate) {
    Double threshold = estimate.rare() == null ? null : estimate.rare().threshold();
    return classes.stream()
        .filter(figures -> isRare(figures) && isMissed(figures))
        .filter(figures -> threshold != null || isClearlyBelow(figures, estimate))
        .max(Comparator.comparingLong(figures -> figures.items() - figures.correct()))
        .map(
            figures ->
                new Object[] {
                  Words.printable(figures.name()), (int) figures.items(), (int) figures.correct()
                })
        .map(
            values ->
                threshold == null
                    ? FindingCode.RARE_CLASS_MISSED.with(
                        Remedy.cloneWith(
                            Map.of(HyperparameterCatalog.CLASS_WEIGHTS.key(), "balanced")),
                        values)
                    : FindingCode.THRESHOLD_WOULD_HELP.with(
                        Remedy.threshold(threshold), values[0], values[1], values[2], threshold));
  }

  private static boolean isClearlyBelow(ClassFigures one, Estimate overall) {
    double recall = (double) one.correct() / one.items();
    return Interval.ofShare(recall, (double) one.items()).high() < overall.value();
  }

  /** A pair that mixes up a fifth of its items, and has far more than its share of the mistakes. */
  Optional<Finding> classesConfused() {
    int count = classes.size();
    Map<Integer, Integer> pairs = new TreeMap<>();
    answers.stream()
        .filter(answer -> answer.error() > 0)
        .forEach(
            answer ->
                pairs.merge(
                    Math.min(answer.actual(), answer.predicted()) * count
                        + Math.max(answer.actual(), answer.predicted()),
                    1,
                    Integer::sum));
    int mistakes = pairs.values().stream().mapToInt(Integer::intValue).sum();
    double leastShare = Math.max(0.25, 2.0 / (count * (count - 1) / 2.0));
    return pairs.entrySet().stream()
        .filter(pair -> pair.getValue() >= Math.max(MIN_CONFUSIONS, leastShare * mistakes))
        .max(Map.Entry.comparingByValue())
        .flatMap(
            pair ->
                confused(
                    classes.get(pair.getKey() / count),
                    classes.get(pair.getKey() % count),
                    pair.getValue(),
                    mistakes));
  }

  private static Optional<Finding> confused(
      ClassFigures one, ClassFigures other, int confusions, int mistakes) {
    boolean underAFifth = 5L * confusions < one.items() + other.items();
    return underAFifth
        ? Optional.empty()
        : Optional.of(
            FindingCode.CLASSES_CONFUSED.with(
                Remedy.inspect(),
                Words.printable(one.name()),
                Words.printable(other.name()),
                confusions,
                mistakes));
  }
}
