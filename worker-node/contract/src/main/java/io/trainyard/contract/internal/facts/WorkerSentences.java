package io.trainyard.contract.internal.facts;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.TrainingWork;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.contract.run.WorkerSpeed;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Words how many workers train a run, and what they contribute.
 *
 * @param lostWorkers the workers that the cluster misses, whose last speed a run may still report
 */
public record WorkerSentences(Sentences sentences, List<String> lostWorkers) {
  public static final WorkerSentences PLAIN = new WorkerSentences(Sentences.PLAIN, List.of());

  private static final int MAX_CHANGES = 5;

  /** Adds why it is only one if more were requested. Returns null if the number is not known. */
  @Nullable String of(RunView run) {
    String workers = counts(run);
    CodedReason limit = run.asTraining().map(TrainingWork::workerLimit).orElse(null);
    return limit == null
        ? workers
        : Objects.requireNonNullElse(workers, "1")
            + sentences.find(limit).map(", "::concat).orElse("");
  }

  private @Nullable String counts(RunView run) {
    RunResult result = run.result();
    RunProgress progress = run.progress();
    if (result != null && result.workers() != null) {
      return changes(result.workers());
    } else if (progress != null
        && progress.workers() != null
        && progress.workers().count() > 1
        && !run.state().isTerminal()) {
      return of(progress.workers(), run.training().hyperparameters().folds());
    }
    return Objects.toString(run.workers(), null);
  }

  /** The computers of a room join one by one, which would make a long list. */
  private String changes(List<WorkerCountChange> changes) {
    if (changes.size() <= MAX_CHANGES) {
      return changes.stream().map(this::change).collect(Collectors.joining(", "));
    }
    return sentences.get(
        "fact.workers.varied",
        changes.stream().mapToInt(WorkerCountChange::workers).max().orElseThrow(),
        changes.getLast().workers());
  }

  private String change(WorkerCountChange change) {
    return change.iteration() == 1
        ? Integer.toString(change.workers())
        : sentences.get("fact.workers.change", change.workers(), change.iteration());
  }

  /** Returns their number, such as "2" or "1 of 2", their speeds, and the time for exchanging. */
  public String of(RunWorkers workers, int folds) {
    int present = presentCount(workers);
    String speeds = speeds(present(workers).toList());
    String count =
        present < workers.count()
            ? sentences.get("fact.workers.some", present, workers.count())
            : Integer.toString(present);
    return sentences.get(
        "fact.workers.exchange",
        speeds.isEmpty() ? count : count + " (" + speeds + ")",
        sentences.numbers().percent(workers.exchangeShare()),
        folds);
  }

  private String speeds(List<WorkerSpeed> speeds) {
    if (speeds.size() > ComputerSentences.FEW) {
      LongSummaryStatistics range =
          speeds.stream()
              .mapToLong(speed -> Math.round(speed.imagesPerSecond()))
              .summaryStatistics();
      return sentences.get("fact.workers.speeds", range.getMin(), range.getMax());
    }
    return speeds.stream()
        .map(speed ->
            speed.worker() + " " + sentences.get("fact.speed", Math.round(speed.imagesPerSecond())))
        .collect(Collectors.joining(", "));
  }

  /** Counts the workers that contribute now, which is at least the run's own. */
  public int presentCount(RunWorkers workers) {
    return (int) Math.max(1, present(workers).count());
  }

  private Stream<WorkerSpeed> present(RunWorkers workers) {
    return workers.speeds().stream().filter(speed -> !lostWorkers.contains(speed.worker()));
  }
}
