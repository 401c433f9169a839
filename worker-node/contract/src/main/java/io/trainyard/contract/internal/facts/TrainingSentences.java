package io.trainyard.contract.internal.facts;

import io.trainyard.contract.internal.text.ModelNames;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.EncodingProgress;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.contract.score.Score;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Words the progress and the result of a run. Each method returns null if the run has no value. */
public record TrainingSentences(Sentences sentences, RunView run) {
  /** Returns the number of epochs after steering, or of those that have begun if that is more. */
  public static int plannedEpochs(RunView run) {
    if (run.steering().stream().anyMatch(one -> one.key() == SteerKey.STOP && one.applied())) {
      return run.training().begunEpochs();
    }
    int requested =
        run.steering().stream()
            .filter(steering -> steering.key() == SteerKey.EPOCHS && steering.applied())
            .map(steering -> (int) steering.value())
            .reduce(unsteeredEpochs(run), (earlier, later) -> later);
    return Math.max(run.training().begunEpochs(), requested);
  }

  /** With a time budget, the hyperparameter is only the expectation at the submission. */
  private static int unsteeredEpochs(RunView run) {
    RunProgress progress = run.progress();
    if (TimeText.secondsOf(run.training().hyperparameters()) == 0) {
      return run.training().hyperparameters().epochs();
    }
    return run.result() != null
        ? 0
        : progress == null ? run.training().hyperparameters().epochs() : progress.epochs();
  }

  /** Returns how far a run that has not ended is known to have trained. */
  public static long reachedIteration(RunView run) {
    return Math.max(
        run.checkpoint() == null ? 0 : run.checkpoint().iteration(),
        run.progress() == null ? 0 : run.progress().iteration());
  }

  public static boolean stoppedEarly(RunView run) {
    RunResult result = run.result();
    long patience =
        run.training()
            .hyperparameters()
            .get(HyperparameterCatalog.PATIENCE, run.training().model());
    return result != null && patience > 0 && result.epochs() < plannedEpochs(run);
  }

  @Nullable String progress() {
    RunProgress progress = run.progress();
    if (progress == null || run.state().isTerminal()) {
      return null;
    }
    EncodingProgress encoding = progress.encoding();
    if (encoding != null) {
      return sentences.get("fact.progress.encoding", encoding.items(), encoding.totalItems());
    }
    Double speed = progress.imagesPerSecond();
    return sentences.get(
            "fact.progress.at",
            sentences.get("fact.progress." + progress.phase()),
            progress.epoch(),
            progress.epochs(),
            progress.iteration(),
            progress.totalIterations())
        + (speed == null ? "" : ", " + speed(speed));
  }

  /** Returns, for example, "stopped early after epoch 8 of 20 and kept the network of epoch 5". */
  public @Nullable String epochs() {
    RunResult result = run.result();
    if (result == null) {
      return null;
    }
    String trained =
        stoppedEarly(run)
            ? sentences.get("fact.epochs.stopped", result.epochs(), plannedEpochs(run))
            : sentences.get("fact.epochs.trained", result.epochs());
    Integer best = result.bestEpoch();
    return best == null
        ? trained
        : sentences.get(
            folds() > 1 ? "fact.epochs.keptOfFolds" : "fact.epochs.kept", trained, best);
  }

  /** Returns the time of each phase, their sum, and the speed. */
  public @Nullable String time() {
    RunResult result = run.result();
    if (result == null) {
      return null;
    }
    PhaseTimes of = result.seconds();
    Object[] times =
        Stream.of(of.load(), of.train(), of.validate(), of.test(), of.save(), of.total())
            .map(sentences.numbers()::seconds)
            .toArray();
    String text = sentences.get("fact.time.phases", times) + ", " + speed(result.imagesPerSecond());
    return run.attempt() > 1 ? sentences.get("fact.time.lastAttempt", text) : text;
  }

  @Nullable String checkpoint() {
    Checkpoint saved = run.checkpoint();
    if (saved == null) {
      return null;
    }
    Score score = saved.validationScore();
    return sentences.get("fact.checkpoint.at", saved.iteration(), saved.epoch())
        + (score == null ? "" : ", " + sentences.get("fact.checkpoint.score", named(score)))
        + ", "
        + sentences.numbers().bytes(saved.bytes())
        + ", "
        + saved.blobId();
  }

  /** Returns the parameters of the model, its other parts, and the size of its file. */
  public @Nullable String modelSize() {
    RunResult result = run.result();
    if (result == null) {
      return null;
    }
    String parts = sentences.get("fact.size.parameters", result.parameters(), folds());
    parts = run.training().hasTrees() ? sentences.get("fact.size.trees", parts) : parts;
    parts = run.training().hasAdapters() ? sentences.get("fact.size.adapters", parts) : parts;
    return parts + ", " + new ModelNames(sentences).size(run);
  }

  /** Returns the exact score on the test split, which programs get from JSON. */
  @Nullable String testScore() {
    RunResult result = run.result();
    if (result == null) {
      return null;
    }
    NumberErrors errors = result.testErrors();
    // Tags have no confusion matrix to count, so their number of items is 0.
    long items =
        errors == null
            ? result.confusion().stream().flatMap(List::stream).mapToLong(count -> count).sum()
            : errors.items();
    String score =
        sentences.get(
            "fact.test.score",
            named(result.testScore()),
            items,
            sentences.numbers().loss(result.testLoss()));
    Estimate verdict = result.estimate();
    if (verdict != null && verdict.atThreshold() != null) {
      score = sentences.get("fact.test.withoutThreshold", score);
    }
    return verdict != null && items > 0 && verdict.items() > items
        ? sentences.get("fact.test.fewerItems", score, verdict.items())
        : score;
  }

  @Nullable String validationScore() {
    RunResult result = run.result();
    Score score = result == null ? null : result.validationScore();
    if (result == null || score == null) {
      return null;
    }
    String value = sentences.numbers().score(score);
    // With a discarded fine-tuning, folds or trees, the score is that of no single epoch.
    if (result.keptFrozenEncoder()) {
      return sentences.get("fact.validation.frozen", value);
    } else if (folds() > 1) {
      return sentences.get(
          run.training().hasTrees() ? "fact.validation.foldsAndTrees" : "fact.validation.folds",
          value,
          folds());
    } else if (run.training().hasTrees()) {
      return sentences.get("fact.validation.trees", value);
    }
    Integer best = result.bestEpoch();
    return best == null
        ? sentences.get("fact.validation.last", value)
        : sentences.get("fact.validation.best", value, best);
  }

  private String named(Score score) {
    return sentences.get("metric." + score.as(run.scoreMetric()).metric())
        + " "
        + sentences.numbers().score(score);
  }

  private String speed(double itemsPerSecond) {
    return sentences.get("fact.speed", Math.round(itemsPerSecond));
  }

  private int folds() {
    return run.training().hyperparameters().folds();
  }
}
