package io.trainyard.engine.targets;

import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.RareClass;
import io.trainyard.contract.score.ThresholdCurve;
import io.trainyard.engine.targets.ScoredPrediction.ClassPrediction;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Says how well a model finds its one rare class.
 *
 * @param groupOf the same number for items that are not independent
 */
record RareClassAnalysis(ClassificationFindings findings, ToIntFunction<ItemPosition> groupOf) {
  /** With fewer items, tenths would be made up. */
  private static final int MIN_ITEMS = 10;

  /** In standard errors of the ROC area of guessing. */
  private static final double MIN_Z_SCORE = 3;

  /** Null without such a class, or if the answers do not clearly tell it from the others. */
  @Nullable RareClass find() {
    int[] rare =
        IntStream.range(0, findings.classes().size())
            .filter(i -> findings.isRare(findings.classes().get(i)))
            .toArray();
    if (rare.length != 1 || findings.classes().get(rare[0]).items() < MIN_ITEMS) {
      return null;
    }
    ClassFigures rareClass = findings.classes().get(rare[0]);
    RareClass withoutThreshold = RareClass.of(rareClass);
    if (findings.classes().size() > 2) {
      return findings.beatsChance() ? withoutThreshold : null;
    }
    RocAnalysis roc = new RocAnalysis(findings.predictions());
    if (!ranksBetterThanChance(roc.rocAuc())) {
      return null;
    }
    ThresholdCurve.Point proposed = roc.at(roc.proposedThreshold());
    return ClassificationFindings.isMissed(rareClass) && proposed.recall() > withoutThreshold.recall()
        ? new RareClass(rareClass.name(), proposed.recall(), proposed.precision(), proposed.threshold())
        : withoutThreshold;
  }

  /** The Mann-Whitney test, in which each group counts once. */
  private boolean ranksBetterThanChance(double rocAuc) {
    double firstGroups = groupCount(0);
    double secondGroups = groupCount(1);
    return rocAuc - 0.5 > MIN_Z_SCORE * Math.sqrt((firstGroups + secondGroups + 1) / (12 * firstGroups * secondGroups));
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
