package io.trainyard.desktop.page.run;

import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import io.trainyard.desktop.chart.ChartFlag;
import io.trainyard.desktop.text.Translations;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Marks attempts, changed hyperparameters and checkpoints on the charts of a run. */
record RunChartFlags(Translations texts) {

  /** Creates the flags of a run. The map has the time of each checkpoint, by its iteration. */
  List<ChartFlag> of(RunView run, Map<Long, Instant> checkpoints) {
    List<ChartFlag> flags = new ArrayList<>();
    attempts(run, flags);
    run.steering().forEach(steering -> steering(run, steering, flags));
    checkpoints.forEach((iteration, at) ->
        flags.add(new ChartFlag(iteration, at.toEpochMilli(), "", ChartFlag.Kind.CHECKPOINT)));
    return flags;
  }

  /** Marks where an attempt resumed from an earlier checkpoint. */
  private void attempts(RunView run, List<ChartFlag> flags) {
    AttemptView before = null;
    for (AttemptView attempt : run.attempts()) {
      Long from = attempt.resumedFrom();
      Instant at = attempt.startedAt();
      if (from != null && at != null) {
        if (before != null) {
          boolean lost = before.wasLost();
          String key = lost ? "run.flag.lost" : "run.flag.resumed";
          String worker = before.worker() == null ? "" : before.worker();
          String text = texts.get(key, worker, attempt.number());
          flags.add(
              new ChartFlag(
                  from,
                  at.toEpochMilli(),
                  text,
                  lost ? ChartFlag.Kind.LOSS : ChartFlag.Kind.STEERING));
        }
        before = attempt;
      }
    }
  }

  private void steering(RunView run, Steering steering, List<ChartFlag> flags) {
    Long after = steering.iteration();
    if (after != null) {
      String value = texts.formats().shortest(steering.value());
      String key =
          switch (steering.key()) {
            case LEARNING_RATE -> "run.flag.learningRate";
            case EPOCHS -> "run.flag.epochs";
            case STOP -> "run.flag.stop";
          };
      String from = before(run, steering);
      long at = steering.requestedAt().toEpochMilli();
      flags.add(new ChartFlag(after, at, texts.get(key, from, value), ChartFlag.Kind.STEERING));
    }
  }

  private String before(RunView run, Steering steering) {
    Hyperparameters given = run.training().hyperparameters();
    boolean rate = steering.key() == SteerKey.LEARNING_RATE;
    String value =
        !rate && TimeText.secondsOf(given) > 0
            ? texts.get("run.flag.ofTime", TimeText.in(given.additional()))
            : texts.formats().shortest(rate ? given.learningRate() : given.epochs());
    for (Steering earlier : run.steering()) {
      if (earlier.key() == steering.key()
          && earlier.applied()
          && earlier.request() < steering.request()) {
        value = texts.formats().shortest(earlier.value());
      }
    }
    return value;
  }
}
