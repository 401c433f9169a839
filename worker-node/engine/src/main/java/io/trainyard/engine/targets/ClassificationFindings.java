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

/** The findings about single classes: a rare class that is missed, or two that are confused. */
record ClassificationFindings(
    List<ClassFigures> classes, List<ScoredPrediction.ClassPrediction> predictions) {

  /** With fewer items of a class, or fewer confusions of a pair, single items decide. */
  private static final int MIN_RARE_ITEMS = 5;

  private static final int MIN_CONFUSIONS = 8;

  /** Chance exceeds its mean by so many standard errors about once in 700 runs. */
  private static final double MIN_Z_SCORE = 3;

  /** With so many times fewer items than usual, a class hardly shows in the accuracy. */
  private static final double RARITY = 3;

  /** Below this recall, the model misses a class more often than it finds it. */
  private static final double MIN_RECALL = 0.5;

  /** Telling a pair apart is worth the work only if that removes this share of all mistakes. */
  private static final double MIN_SHARE_OF_MISTAKES = 0.25;

  /** With few classes every pair has a large share, so it must also be this many times the mean. */
  private static final double ABOVE_AVERAGE_PAIR = 2;

  /** A good model has a worst pair, too. It is named if one in so many of its items is confused. */
  private static final long CONFUSED_ONE_IN = 5;

  /**
   * Returns whether significantly more predictions are correct than if they were shuffled among the
   * items. This tests Cohen's kappa against its standard error.
   */
  boolean beatsChance() {
    double items = predictions.size();
    double chanceAccuracy = 0;
    double overlap = 0;
    for (ClassFigures figures : classes) {
      double chanceAgreement = figures.items() / items * figures.predicted() / items;
      chanceAccuracy += chanceAgreement;
      overlap += chanceAgreement * (figures.items() + figures.predicted()) / items;
    }
    double accuracy = classes.stream().mapToLong(ClassFigures::correct).sum() / items;
    double standardError =
        Math.sqrt(Math.max(0, chanceAccuracy + chanceAccuracy * chanceAccuracy - overlap) / items);
    return accuracy - chanceAccuracy > MIN_Z_SCORE * standardError + 1 / items;
  }

  /**
   * Returns whether a class has at most a third as many items as the class of an average item. With
   * two classes, that is at most 22 % of the items.
   */
  boolean isRare(ClassFigures figures) {
    double sumOfSquares =
        classes.stream().mapToDouble(other -> (double) other.items() * other.items()).sum();
    return figures.items() >= MIN_RARE_ITEMS
        && RARITY * figures.items() * predictions.size() <= sumOfSquares;
  }

  static boolean isMissed(ClassFigures figures) {
    return figures.correct() < MIN_RECALL * figures.items();
  }

  /**
   * Reports the rare class with the most misses, if its recall is below one half. The remedy is a
   * threshold where one would help, and class weights otherwise.
   */
  Optional<Finding> rareClassMissed(Estimate estimate) {
    Double threshold = estimate.rare() == null ? null : estimate.rare().threshold();
    return classes.stream()
        .filter(figures -> isRare(figures) && isMissed(figures))
        .filter(figures -> threshold != null || hasSignificantlyLowRecall(figures, estimate))
        .max(Comparator.comparingLong(figures -> figures.items() - figures.correct()))
        .map(figures ->
            new Object[] {
              Words.printable(figures.name()), (int) figures.items(), (int) figures.correct()
            })
        .map(values ->
            threshold == null
                ? FindingCode.RARE_CLASS_MISSED.with(
                    Remedy.cloneWith(Map.of(HyperparameterCatalog.CLASS_WEIGHTS.key(), "balanced")),
                    values)
                : FindingCode.THRESHOLD_WOULD_HELP.with(
                    Remedy.threshold(threshold), values[0], values[1], values[2], threshold));
  }

  private static boolean hasSignificantlyLowRecall(ClassFigures figures, Estimate overall) {
    double recall = (double) figures.correct() / figures.items();
    return Interval.ofShare(recall, (double) figures.items()).high() < overall.value();
  }

  /**
   * Reports a pair of classes that are confused in a fifth of their items, and that cause far more
   * mistakes than an average pair.
   */
  Optional<Finding> classesConfused() {
    int classCount = classes.size();
    Map<Integer, Integer> confusionsByPair = new TreeMap<>();
    predictions.stream()
        .filter(prediction -> prediction.error() > 0)
        .forEach(prediction ->
            confusionsByPair.merge(
                Math.min(prediction.actual(), prediction.predicted()) * classCount
                    + Math.max(prediction.actual(), prediction.predicted()),
                1,
                Integer::sum));
    int mistakes = confusionsByPair.values().stream().mapToInt(Integer::intValue).sum();
    double pairs = classCount * (classCount - 1) / 2.0;
    double minFraction = Math.max(MIN_SHARE_OF_MISTAKES, ABOVE_AVERAGE_PAIR / pairs);
    return confusionsByPair.entrySet().stream()
        .filter(pair -> pair.getValue() >= Math.max(MIN_CONFUSIONS, minFraction * mistakes))
        .max(Map.Entry.comparingByValue())
        .flatMap(pair ->
            confusionFinding(
                classes.get(pair.getKey() / classCount),
                classes.get(pair.getKey() % classCount),
                pair.getValue(),
                mistakes));
  }

  private static Optional<Finding> confusionFinding(
      ClassFigures figures, ClassFigures other, int confusions, int mistakes) {
    boolean seldom = CONFUSED_ONE_IN * confusions < figures.items() + other.items();
    return seldom
        ? Optional.empty()
        : Optional.of(
            FindingCode.CLASSES_CONFUSED.with(
                Remedy.inspect(),
                Words.printable(figures.name()),
                Words.printable(other.name()),
                confusions,
                mistakes));
  }
}
