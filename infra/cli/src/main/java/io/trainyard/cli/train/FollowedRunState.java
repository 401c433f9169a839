package io.trainyard.cli.train;

import io.trainyard.cli.text.ProgressBar;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.ScoreText;
import io.trainyard.client.stream.RunChange;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.facts.ComputerSentences;
import io.trainyard.contract.internal.text.NumberFormats;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.telemetry.Metric;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of a run that follows from its events. Metrics of an earlier attempt change nothing.
 * Immutable.
 *
 * @param epoch 0 before the first iteration, like {@code iteration}
 * @param loss of a recent batch
 * @param validationScore of the last complete epoch
 * @param workers those that train the run together; null if it is one
 */
record FollowedRunState(
    int batchSize,
    RunState state,
    String reason,
    int attempt,
    int epoch,
    int epochs,
    long iteration,
    long totalIterations,
    @Nullable Double loss,
    @Nullable Score validationScore,
    double imagesPerSecond,
    @Nullable RunWorkers workers) {

  /** The state before the first event; the live stream replays all events of the run. */
  static FollowedRunState of(RunView run) {
    return new FollowedRunState(
        // Each fold trains on a batch in each iteration.
        run.training().hyperparameters().batchSize() * run.training().hyperparameters().folds(),
        RunState.QUEUED,
        run.state() == RunState.QUEUED ? run.reason() : "",
        0,
        0,
        run.training().hyperparameters().epochs(),
        0,
        0,
        null,
        null,
        0,
        null);
  }

  FollowedRunState after(StreamEvent event) {
    if (event instanceof StreamEvent.Change change) {
      return entered(change.change());
    }
    if (event instanceof StreamEvent.Point point && point.metric().attempt() >= attempt) {
      FollowedRunState current = inAttempt(point.metric().attempt());
      return point.metric() instanceof Metric.Iteration iteration
          ? current.at(iteration)
          : current.at((Metric.Epoch) point.metric());
    }
    return this;
  }

  /**
   * The progress bar, which is always narrower than the terminal, so that it does not wrap.
   *
   * @param unicode whether the terminal can show block characters
   */
  String bar(int width, boolean unicode) {
    String start = "epoch " + Math.max(1, epoch) + "/" + epochs + " ";
    return ProgressBar.line(start, fraction(), details(), width, unicode);
  }

  /** The details, most important first. */
  private List<String> details() {
    List<String> details = new ArrayList<>();

    if (loss != null) {
      details.add("loss " + QuantityFormat.loss(loss));
    }
    timeLeft().ifPresent(left -> details.add("ETA " + QuantityFormat.clock(left)));
    limit().ifPresent(details::add);

    if (validationScore != null) {
      details.add("validation " + ScoreText.value(validationScore));
    }
    if (imagesPerSecond > 0) {
      details.add(speed());
      contributions().ifPresent(text -> details.add("(" + text + ")"));
    }
    return details;
  }

  /** The speed, with the number of workers if there are several. */
  String speed() {
    return QuantityFormat.rate(imagesPerSecond)
        + (workers == null ? "" : " on " + workers.count() + " workers");
  }

  /** What each of several workers contributes, and the time that goes into exchanging. */
  Optional<String> contributions() {
    return Optional.ofNullable(workers)
        .filter(known -> !known.speeds().isEmpty())
        .map(FollowedRunState::brief);
  }

  Optional<String> limit() {
    return Optional.ofNullable(workers)
        .map(RunWorkers::limit)
        .map(limit -> "limited by " + Words.safe(ComputerSentences.PLAIN.cause(limit)));
  }

  /** Returns a text that fits a progress line: {@code 7,100 + 6,900, 6 % exchanging}. */
  private static String brief(RunWorkers workers) {
    String exchanging = NumberFormats.ENGLISH.percent(workers.exchangeShare()) + " exchanging";
    if (workers.speeds().size() > ComputerSentences.FEW) {
      return exchanging;
    }
    String speeds =
        workers.speeds().stream()
            .map(speed -> QuantityFormat.count(Math.round(speed.imagesPerSecond())))
            .collect(Collectors.joining(" + "));
    return speeds + ", " + exchanging;
  }

  /** Remaining training time at the current speed; empty while the speed is unknown. */
  Optional<Duration> timeLeft() {
    if (imagesPerSecond <= 0 || totalIterations <= 0) {
      return Optional.empty();
    }
    double items = (double) (totalIterations - iteration) * batchSize;
    return Optional.of(Duration.ofSeconds(Math.round(items / imagesPerSecond)));
  }

  /** Returns the fraction of the iterations that is completed. */
  double fraction() {
    return totalIterations <= 0 ? 0 : Math.min(1, (double) iteration / totalIterations);
  }

  private FollowedRunState entered(RunChange to) {
    FollowedRunState current = inAttempt(Math.max(attempt, to.attempt()));
    return new FollowedRunState(
        batchSize,
        to.state(),
        Objects.requireNonNullElse(to.reason(), ""),
        current.attempt,
        current.epoch,
        epochs,
        current.iteration,
        totalIterations,
        current.loss,
        current.validationScore,
        current.imagesPerSecond,
        current.workers);
  }

  private FollowedRunState inAttempt(int number) {
    return number == attempt
        ? this
        : new FollowedRunState(
            batchSize, state, reason, number, 0, epochs, 0, totalIterations, null, null, 0, null);
  }

  private FollowedRunState at(Metric.Iteration point) {
    return new FollowedRunState(
        batchSize,
        state,
        reason,
        attempt,
        point.epoch(),
        point.epochs(),
        point.iteration(),
        point.totalIterations(),
        point.loss(),
        validationScore,
        smoothed(point.imagesPerSecond()),
        workersAt(point));
  }

  /** Only some metrics contain what each worker contributes. */
  private @Nullable RunWorkers workersAt(Metric.Iteration point) {
    Integer count = point.workers();
    if (count == null || point.contributions() != null) {
      return point.contributions();
    }
    return workers != null && workers.count() == count
        ? workers
        : RunWorkers.unlimited(count, 0, List.of());
  }

  private FollowedRunState at(Metric.Epoch point) {
    return new FollowedRunState(
        batchSize,
        state,
        reason,
        attempt,
        point.epoch(),
        point.epochs(),
        point.iteration(),
        // A run that stops early ends before the total that its last iterations stated.
        point.epoch() == point.epochs() ? point.iteration() : totalIterations,
        point.trainLoss(),
        point.validationScore(),
        imagesPerSecond,
        workers);
  }

  /** A moving average that gives the newest value a weight of one third. */
  private double smoothed(double newest) {
    return imagesPerSecond <= 0 ? newest : imagesPerSecond + (newest - imagesPerSecond) / 3;
  }
}
