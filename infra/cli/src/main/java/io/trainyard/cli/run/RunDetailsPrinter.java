package io.trainyard.cli.run;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.HyperparameterText;
import io.trainyard.cli.text.ModelTypeText;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.ScoreText;
import io.trainyard.cli.text.Table;
import io.trainyard.cli.text.TimeFormat;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.EncodingProgress;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.Origin;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.search.Trial;
import io.trainyard.contract.telemetry.LogLine;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Prints the details of a run. */
final class RunDetailsPrinter {
  private static final int LABEL_WIDTH = 12;

  private final RunView run;
  private final TerminalOutput terminal;
  private final TimeFormat timeFormat;
  private final String dataset;
  private final @Nullable Assessment assessment;

  /**
   * @param dataset the name of its dataset
   * @param assessment null without a result
   */
  RunDetailsPrinter(
      RunView run, CommandContext context, String dataset, @Nullable Assessment assessment) {
    this.run = run;
    this.dataset = dataset;
    this.assessment = assessment;
    this.terminal = context.terminal();
    this.timeFormat = context.times();
  }

  void print() {
    identity();
    settings();
    RunProgress progress = run.progress();
    if (progress != null && !run.state().isTerminal()) {
      progress(progress);
      optional("threads", Objects.toString(progress.threads(), null));
    }
    RunResult result = run.result();
    if (result != null) {
      result(result);
    }
    attempts();
    lastLines();
    steering();
  }

  private void identity() {
    line("run", run.runId());
    optional("name", run.name());
    terminal.printField(
        "state", LABEL_WIDTH, RunText.state(run.state(), run.reason(), terminal.style()));
    RunError error = run.error();
    if (error != null) {
      line("error", error.code() + ": " + error.message());
    }
    optional("worker", run.worker());
    Lineage parent = run.parent();
    if (parent != null) {
      line("parent", RunText.parent(parent));
    }
    Trial trial = run.trial();
    if (trial != null) {
      line("search", "trial " + trial.number() + " of search " + trial.searchId());
    }
    Origin origin = run.origin();
    if (origin != null) {
      line(
          "imported",
          "trained in cluster %s as run %s; exported %s"
              .formatted(origin.cluster(), origin.runId(), timeFormat.full(origin.exportedAt())));
    }
    if (run.priority() != 0) {
      line("priority", Integer.toString(run.priority()));
    }
    if (run.archived()) {
      line("archived", "yes");
    }
    line("submitted", timeFormat.full(run.submittedAt()));
    if (run.startedAt() != null) {
      line("started", timeFormat.full(run.startedAt()));
    }
    if (run.endedAt() != null) {
      line("ended", timeFormat.full(run.endedAt()));
    }
  }

  private void settings() {
    Hyperparameters with = run.hyperparameters();
    line("model", ModelTypeText.of(run));
    ModelChoice choice = run.choice();
    optional("choice", choice == null ? null : choice.reason());
    String id = run.datasetId();
    line("dataset", dataset + (id == null ? "" : " (" + id + ")"));
    line(
        "settings",
        "%s, batch size %s, learning rate %s, seed %s"
            .formatted(
                QuantityFormat.count(with.epochs(), "epoch"),
                with.batchSize(),
                QuantityFormat.number(with.learningRate()),
                with.seed()));
    if (!with.additional().isEmpty()) {
      line("also", HyperparameterText.of(with.additional()));
    }
    if (!run.tags().isEmpty()) {
      line("tags", String.join(", ", run.tags()));
    }
    String notes = run.notes();
    if (notes != null) {
      notes.lines().forEach(note -> line("notes", note));
    }
    Checkpoint saved = run.checkpoint();
    if (saved != null) {
      checkpoint(saved);
    }
  }

  private void checkpoint(Checkpoint saved) {
    Score score = saved.validationScore();
    line(
        "checkpoint",
        "iteration %s, epoch %s%s, %s, %s"
            .formatted(
                QuantityFormat.count(saved.iteration()),
                saved.epoch(),
                score == null ? "" : ", validation " + ScoreText.named(score.as(run.scoreMetric())),
                QuantityFormat.bytes(saved.bytes()),
                saved.blobId()));
  }

  private void progress(RunProgress progress) {
    EncodingProgress encoding = progress.encoding();
    if (encoding != null) {
      line(
          "progress",
          "encoding, %s of %s"
              .formatted(
                  QuantityFormat.count(encoding.items()),
                  QuantityFormat.count(encoding.totalItems(), "item")));
      return;
    }
    Double speed = progress.imagesPerSecond();
    line(
        "progress",
        "%s, epoch %s/%s, iteration %s/%s%s"
            .formatted(
                progress.phase(),
                progress.epoch(),
                progress.epochs(),
                QuantityFormat.count(progress.iteration()),
                QuantityFormat.count(progress.totalIterations()),
                speed == null ? "" : ", " + QuantityFormat.rate(speed)));
    RunWorkers workers = progress.workers();
    workers(workers == null ? null : RunWorkersText.of(workers, run.hyperparameters().folds()));
  }

  private void result(RunResult result) {
    Score validation = result.validationScore();
    RunResultText text = new RunResultText(result);
    boolean threshold = result.estimate() != null && result.estimate().atThreshold() != null;
    line("test", text.test() + (threshold ? ", without the threshold" : ""));
    if (validation != null) {
      line("validation", ScoreText.value(validation) + " " + validated(result));
    }
    RunText.learnedEpochs(run).ifPresent(epochs -> line("epochs", epochs));
    line("time", text.times());
    List<WorkerCountChange> workers = result.workers();
    workers(workers == null ? null : RunWorkersText.of(workers));
    RunWorkersText.computers(result).ifPresent(work -> line("computers", work));
    line("model id", result.modelId());
    line("size", text.size(run.hyperparameters()));
    confusion(Objects.requireNonNull(assessment), result);
  }

  /** Only runs with several workers have details. */
  private void workers(@Nullable String details) {
    Integer count = run.workers();
    CodedReason limit = run.workerLimit();
    if (limit != null) {
      line("workers", (details == null ? "1" : details) + "; " + RunWorkersText.of(limit));
      return;
    }
    optional("workers", details == null && count != null ? count.toString() : details);
  }

  /** With folds or trees, the figure is that of no single epoch. */
  private String validated(RunResult result) {
    int folds = run.hyperparameters().folds();
    if (folds > 1) {
      return "on the held-out items of "
          + folds
          + " folds"
          + (run.hasTrees() ? ", for networks and trees together" : "");
    }
    if (run.hasTrees()) {
      return "for network and trees together";
    }
    return result.bestEpoch() == null
        ? "after the last epoch"
        : "after the best epoch, " + result.bestEpoch();
  }

  private void confusion(Assessment of, RunResult result) {
    Optional<List<List<Integer>>> ofVerdict = of.confusionMatrix();
    List<List<Integer>> counts = ofVerdict.orElse(result.confusion());
    if (counts.isEmpty() || counts.size() > ConfusionText.MAX_CLASSES) {
      return;
    }
    terminal.print("");
    terminal.print(
        (ofVerdict.isPresent() ? "Held-out" : "Test")
            + " items by actual class (rows) and predicted class (columns):");
    List<String> classNames = of.classes().stream().map(ClassFigures::name).toList();
    terminal.print(ConfusionText.of(counts, classNames));
  }

  private void attempts() {
    if (run.attempts().isEmpty()) {
      return;
    }
    Table table =
        new Table(
            ">ATTEMPT",
            "WORKER",
            "OUTCOME",
            ">FROM",
            ">TO",
            "ASSIGNED",
            "STARTED",
            "ENDED",
            "REASON");
    for (AttemptView attempt : run.attempts()) {
      table.row(
          Integer.toString(attempt.number()),
          Objects.toString(attempt.worker(), "-"),
          attempt.outcome(),
          iteration(attempt.resumedFrom()),
          iteration(attempt.lastIteration()),
          timeFormat.time(attempt.openedAt()),
          time(attempt.startedAt()),
          time(attempt.endedAt()),
          Objects.toString(attempt.why(), "-"));
    }
    terminal.print("");
    terminal.print("Attempts, with their first and last iterations:");
    terminal.print(table);
  }

  private void lastLines() {
    RunError error = run.error();
    List<LogLine> lines = error == null ? null : error.lastLines();
    if (lines == null || lines.isEmpty()) {
      return;
    }
    terminal.print("");
    terminal.print("Last log lines of the last attempt:");
    lines.forEach(line -> terminal.print(LogView.line(timeFormat, line, null)));
  }

  private void steering() {
    if (run.steering().isEmpty()) {
      return;
    }
    Table table = new Table("STEERING", "REQUESTED", "OUTCOME");
    for (Steering steering : run.steering()) {
      table.row(
          SteeringText.value(steering),
          timeFormat.time(steering.requestedAt()),
          SteeringText.outcome(steering, run));
    }
    terminal.print("");
    terminal.print(table);
  }

  private static String iteration(@Nullable Long number) {
    return number == null ? "-" : QuantityFormat.count(number);
  }

  private String time(@Nullable Instant at) {
    return at == null ? "-" : timeFormat.time(at);
  }

  private void optional(String label, @Nullable String value) {
    if (value != null) {
      line(label, value);
    }
  }

  private void line(String label, String value) {
    terminal.printField(label, LABEL_WIDTH, Words.safe(value));
  }
}
