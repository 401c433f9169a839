package io.trainyard.cli.train;

import io.trainyard.cli.text.ProgressBar;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.ScoreText;
import io.trainyard.contract.score.Score;
import java.util.ArrayList;
import java.util.List;

final class ProgressBarLine {
  private ProgressBarLine() {}

  /**
   * The progress bar, which is always narrower than the terminal, so that it does not wrap.
   *
   * @param unicode whether the terminal can show block characters
   */
  static String of(FollowedRunState run, int width, boolean unicode) {
    String start = "epoch " + Math.max(1, run.epoch()) + "/" + run.epochs() + " ";
    return ProgressBar.line(start, run.fraction(), details(run), width, unicode);
  }

  /** The details, most important first. */
  private static List<String> details(FollowedRunState run) {
    List<String> details = new ArrayList<>();
    Double loss = run.loss();
    if (loss != null) {
      details.add("loss " + QuantityFormat.loss(loss));
    }
    run.timeLeft().ifPresent(left -> details.add("ETA " + QuantityFormat.clock(left)));
    run.limit().ifPresent(details::add);
    Score score = run.validationScore();
    if (score != null) {
      details.add("validation " + ScoreText.value(score));
    }
    if (run.imagesPerSecond() > 0) {
      details.add(run.speed());
      run.contributions().ifPresent(text -> details.add("(" + text + ")"));
    }
    return details;
  }
}
