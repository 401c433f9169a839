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
record RareClassAnalysis(ClassificationFindings all, ToIntFunction<ItemPosition> groupOf) {
  /** With fewer items, tenths would be made up. */
  private static final int MIN_ITEMS = 10;

  /** In standard errors of the ROC area of guessing. */
  private static final double CLEARLY = 3;

  /** Null without such a class, or if the answers do not clearly tell it from the others. */
  @Nullable RareClass find() {
    int[] rare =
        IntStream.range(0, all.classes().size())
            .filter(i -> all.isRare(all.classes().get(i)))
            .toArray();
    if (rare.length != 1 || all.classes().get(rare[0]).items() < MIN_ITEMS) {
      return null;
    }
    ClassFigures own = all.classes().get(rare[0]);
    RareClass asItIs = RareClass.of(own);
    if (all.classes().size() > 2) {
      return all.beatsChance() ? asItIs : null;
    }
    RocAnalysis thresholds = new RocAnalysis(all.answers());
    if (!ranksWell(thresholds.rocAuc())) {
      return null;
    }
    ThresholdCurve.Point proposed = thresholds.at(thresholds.proposedThreshold());
    return ClassificationFindings.isMissed(own) && proposed.recall() > asItIs.recall()
        ? new RareClass(own.name(), proposed.recall(), proposed.precision(), proposed.threshold())
        : asItIs;
  }

  /** The Mann-Whitney test, in which each group counts once. */
  private boolean ranksWell(double rocArea) {
    double first = groups(0);
    double second = groups(1);
    return rocArea - 0.5 > CLEARLY * Math.sqrt((first + second + 1) / (12 * first * second));
  }

  private double groups(int label) {
    return (double)
        all.answers().stream()
            .filter(answer -> answer.actual() == label)
            .map(ClassPrediction::position)
            .mapToInt(groupOf)
            .distinct()
            .count();
  }
}
