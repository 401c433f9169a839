package io.trainyard.engine.targets;

import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.RareClass;
import io.trainyard.contract.score.ThresholdCurve;
import io.trainyard.engine.targets.ScoredPrediction.ClassPrediction;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Measures the recall and precision of a classifier's only rare class.
 *
 * @param groupOf gives items that are not independent the same number
 */
record RareClassAnalysis(ClassificationFindings findings, ToIntFunction<ItemPosition> groupOf) {
  /** With fewer items, a recall cannot be stated even in tenths. */
  private static final int MIN_ITEMS = 10;

  /** The ROC AUC must exceed 0.5 by this many standard errors. */
  private static final double MIN_Z_SCORE = 3;

  /**
   * Returns null unless exactly one class is rare and the model does significantly better than
   * chance.
   */
  @Nullable RareClass find() {
    int[] rare =
        IntStream.range(0, findings.classes().size())
            .filter(i -> findings.isRare(findings.classes().get(i)))
            .toArray();
    if (rare.length != 1 || findings.classes().get(rare[0]).items() < MIN_ITEMS) {
      return null;
    }
    ClassFigures rareClass = findings.classes().get(rare[0]);
    RareClass withoutThreshold = RareClass.of(rareClass).among(findings.classes().size());
    if (findings.classes().size() > 2) {
      return findings.beatsChance() ? withoutThreshold : null;
    }
    RocAnalysis roc = new RocAnalysis(findings.predictions());
    if (!ranksBetterThanChance(roc.rocAuc())) {
      return null;
    }
    ThresholdCurve.Point proposed = roc.at(roc.proposedThreshold());
    return ClassificationFindings.isMissed(rareClass)
            && proposed.recall() > withoutThreshold.recall()
        ? new RareClass(
            rareClass.name(), proposed.recall(), proposed.precision(), proposed.threshold(), 2)
        : withoutThreshold;
  }

  /** Runs the Mann-Whitney U test, in which each group of items counts once. */
  private boolean ranksBetterThanChance(double rocAuc) {
    double firstGroups = groupCount(0);
    double secondGroups = groupCount(1);
    return rocAuc - 0.5
        > MIN_Z_SCORE
            * Math.sqrt((firstGroups + secondGroups + 1) / (12 * firstGroups * secondGroups));
  }

  private double groupCount(int label) {
    return (double)
        findings.predictions().stream()
            .filter(prediction -> prediction.actual() == label)
            .map(ClassPrediction::position)
            .mapToInt(groupOf)
            .distinct()
            .count();
  }
}
