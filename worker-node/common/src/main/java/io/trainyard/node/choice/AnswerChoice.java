package io.trainyard.node.choice;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.score.Sums;

/** Chooses expected values for amounts whose typical values would add up to far too little. */
record AnswerChoice(TrainingData data) {
  /**
   * A label is skewed if its logarithms have at least this standard deviation. Below it, sums of
   * typical values lack a third at most, and mostly a few percent.
   */
  private static final double SKEWED = 0.9;

  /** Values over this many orders of magnitude are compared by their ratios, and not added up. */
  private static final double VAST = 2;

  /**
   * A label is mostly zero if its mean distance from the median is below this many standard
   * deviations. Normally distributed values have 0.8.
   */
  private static final double MOSTLY_ZERO = 0.5;

  Recommendation addTo(Recommendation chosen, GivenSettings given) {
    boolean open =
        data.kind().wholeTablePredictor().isEmpty() && !given.has(HyperparameterCatalog.ANSWER);
    return open
            && LabelType.of(data.manifest())
                .numberScale()
                .filter(AnswerChoice::isAmount)
                .isPresent()
        ? FoldChoice.with(
            chosen,
            HyperparameterCatalog.ANSWER,
            Sums.EXPECTED,
            CodedReason.of(ReasonCode.ANSWERS_EXPECTED_VALUES))
        : chosen;
  }

  private static boolean isAmount(NumberLabel label) {
    NumberLabel.Targets targets = label.targets();
    if (targets.lowest() < 0) {
      // An example is insurance claims with refunds, of which most are 0.
      return label.median() == 0 && label.levels().spread() < MOSTLY_ZERO * targets.deviation();
    }
    boolean skewed = targets.logOffset() != null && targets.deviation() >= SKEWED;
    return targets.lowest() == 0
        ? skewed || label.levels().spread() >= label.median()
        : skewed && targets.deviation() < VAST;
  }
}
