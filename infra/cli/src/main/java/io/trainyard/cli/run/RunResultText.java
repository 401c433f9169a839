package io.trainyard.cli.run;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.ScoreText;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.score.NumberErrors;
import java.util.List;

/** Formats the result of a run for people. */
public record RunResultText(RunResult result) {
  /** The exact score on the test split, which programs get from JSON. */
  String test() {
    NumberErrors errors = result.testErrors();
    long items =
        errors == null
            ? result.confusion().stream().flatMap(List::stream).mapToLong(i -> i).sum()
            : errors.items();
    // Tags have no confusion matrix to count.
    return "%s on %s, loss %s"
        .formatted(
            ScoreText.named(result.testScore()),
            items == 0 ? "the test items" : QuantityFormat.count(items, "item"),
            QuantityFormat.loss(result.testLoss()));
  }

  /** The time of each phase and the speed. */
  public String times() {
    PhaseTimes seconds = result.seconds();
    return "loading %s, training %s, validating %s, testing %s, saving %s; %s in total, %s"
        .formatted(
            QuantityFormat.seconds(seconds.load()),
            QuantityFormat.seconds(seconds.train()),
            QuantityFormat.seconds(seconds.validate()),
            QuantityFormat.seconds(seconds.test()),
            QuantityFormat.seconds(seconds.save()),
            QuantityFormat.seconds(seconds.total()),
            QuantityFormat.rate(result.imagesPerSecond()));
  }

  public String size(Hyperparameters settings) {
    int folds = settings.folds();
    boolean trees = settings.trees() && !result.lacksTrees();
    return (folds == 1 ? "" : folds + " networks of ")
        + QuantityFormat.count(result.parameters())
        + (trees ? " parameters with trees" : " parameters")
        + (settings.fineTunes() && !result.keptFrozenEncoder() ? " plus adapters, " : ", ")
        + QuantityFormat.bytes(result.modelBytes());
  }
}
