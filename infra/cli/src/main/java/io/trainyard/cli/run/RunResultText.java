package io.trainyard.cli.run;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.ScoreText;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunResult;

/** Formats the result of a run for people. */
public record RunResultText(RunResult result) {
  public String score() {
    long items =
        result.confusion().stream().flatMap(java.util.List::stream).mapToLong(i -> i).sum();
    return "test %s on %s test items, loss %s"
        .formatted(
            ScoreText.named(result.testScore()),
            QuantityFormat.count(items),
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

  public String size() {
    return QuantityFormat.count(result.parameters())
        + " parameters, "
        + QuantityFormat.bytes(result.modelBytes());
  }
}
