package io.trainyard.cli.train;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.run.AdvicePrinter;
import io.trainyard.cli.run.LiveFindings;
import io.trainyard.cli.run.LogView;
import io.trainyard.cli.run.RunText;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.ScoreText;
import io.trainyard.client.stream.RunChange;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.facts.ComputerSentences;
import io.trainyard.contract.internal.facts.RunFacts;
import io.trainyard.contract.internal.facts.WorkerSentences;
import io.trainyard.contract.internal.text.ModelNames;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.ComputerWork;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.PlainRunReasons;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.RunChanges;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

final class TrainingTextView implements TrainingView {
  private static final Set<String> SHOWN_LEVELS = Set.of("WARN", "ERROR");
  private static final Set<String> LOOKUPS =
      Set.of(ReasonCode.DATASET_LOOKUP.name(), ReasonCode.WEIGHTS_LOOKUP.name());
  private static final int INDENT = 2;
  private static final int MANY_EPOCHS = 20;

  private final CommandContext context;
  private final TerminalOutput terminal;
  private final TrainingProgressView progress;
  private final LiveFindings findings;
  private final Set<String> said = new HashSet<>();
  private boolean lost;
  private boolean polled;
  private @Nullable RunState shown;
  private String shownReason = "";
  private int attempt;
  private int shownWorkers;
  private int folds = 1;
  private boolean trees;
  private ScoreMetric metric = ScoreMetric.ACCURACY;

  TrainingTextView(CommandContext context, TrainingProgressView progress) {
    this.context = context;
    this.terminal = context.terminal();
    this.findings = new LiveFindings(context);
    this.progress = progress;
  }

  @Override
  public void submitted(RunView run) {
    ModelChoice choice = run.choice();
    if (choice != null) {
      line(Words.safe(choice.reason()));
    }
    polled = run.work().encoder().isPresent();
    Hyperparameters settings = run.training().hyperparameters();
    folds = settings.folds();
    metric = run.scoreMetric();
    trees = settings.trees();
    Lineage parent = run.parent();
    line(
        "Run %s: %s on %s, %s, batch size %s, learning rate %s, seed %s%s"
            .formatted(
                terminal.style().bold(run.runId()),
                ModelNames.PLAIN.of(run),
                Words.safe(context.datasetNames(Stream.of(run.training().dataset())).of(run)),
                TimeText.secondsOf(settings) > 0
                    ? "for " + TimeText.in(settings.additional())
                    : QuantityFormat.count(settings.epochs(), "epoch"),
                settings.batchSize(),
                QuantityFormat.number(settings.learningRate()),
                settings.seed(),
                parent == null ? "" : ", " + RunFacts.parent(parent, Sentences.PLAIN)));
    // The live stream starts with the submission, so it would seem to queue the run again.
    if (run.state() != RunState.STARTING) {
      state(run.state(), reasonOf(run), 0);
    }
  }

  @Override
  public void polled(RunView run) {
    Optional<EncoderStep> step = EncoderStep.of(run);
    if (step.isPresent()) {
      progress.show(step.get());
    } else if (run.state() == RunState.QUEUED && shown == RunState.QUEUED) {
      state(RunState.QUEUED, reasonOf(run), attempt);
    }
  }

  /** Says once why a computer is not used. Only a shared run has its limit in the progress. */
  @Override
  public void polledComputers(RunView run) {
    List<ComputerWork> news =
        ComputerSentences.computersOf(run).stream()
            .filter(work -> work.released() != null && said.add(work.computer()))
            .toList();
    ComputerSentences.PLAIN.unused(news).forEach(why -> line(Words.safe(why)));
    if (Objects.equals(run.workers(), 1)) {
      ComputerSentences.PLAIN.limit(run).filter(said::add).map(Words::safe).ifPresent(this::line);
    }
  }

  /** Leaves out what changes within a moment, or what a progress bar shows. */
  private static String reasonOf(RunView run) {
    CodedReason reason = run.codedReason();
    boolean lookup = reason != null && LOOKUPS.contains(reason.code());
    return lookup
            || hasFreeWorker(run)
            || (run.state() == RunState.QUEUED && EncoderStep.of(run).isPresent())
        ? PlainRunReasons.QUEUED
        : run.reason();
  }

  @Override
  public void event(StreamEvent event, FollowedRunState now) {
    switch (event) {
      case StreamEvent.Unknown unknown -> line(unknown.text());
      case StreamEvent.Change change -> {
        // Only a polled run distinguishes a download, which has a bar, from other reasons to wait.
        if (!polled || now.state() != RunState.QUEUED || shown != RunState.QUEUED) {
          state(now.state(), now.reason() + more(change.change()), now.attempt());
        }
      }
      case StreamEvent.Point point -> {
        if (point.metric() instanceof Metric.Epoch epoch) {
          epoch(epoch);
          workers(now);
        }
        findings.show(point.metric(), progress::clear);
        progress.show(now);
      }
      case StreamEvent.Log log when SHOWN_LEVELS.contains(log.line().level()) -> loud(log.line());
      default -> connection(event);
    }
  }

  @Override
  public void tick(FollowedRunState now) {
    if (now.state() == RunState.RUNNING && now.iteration() > 0) {
      progress.show(now);
    }
  }

  @Override
  public void finished(
      RunView run, @Nullable Improvement improvement, RunChanges.@Nullable Effect effect) {
    progress.clear();
    new TrainResultPrinter(context).print(run);
    if (improvement == null && effect != null) {
      terminal.print("");
      new AdvicePrinter(terminal, run).effect(effect);
    } else if (improvement != null && improvement.relevanceOrDefault().addsToVerdict()) {
      terminal.print("");
      terminal.printWrapped(terminal.style().bold(Words.safe(improvement.sentence())), 0);
    }
  }

  /** Returns whether the run is queued only until the master assigns it to a free worker. */
  private static boolean hasFreeWorker(RunView run) {
    CodedReason reason = run.codedReason();
    return reason != null
        && reason.code().equals(ReasonCode.NO_FREE_WORKER.name())
        && reason.values().size() > 2
        && reason.values().get(0) instanceof Number busy
        && reason.values().get(1) instanceof Number all
        && reason.values().get(2) instanceof Number ahead
        && busy.longValue() + ahead.longValue() < all.longValue();
  }

  /** Prints a new state, and for a queued run also each new reason for waiting. */
  private void state(RunState state, String reason, int number) {
    // The live stream repeats the submission, with a reason that has no details.
    boolean hasNews =
        state == RunState.QUEUED
            && !reason.equals(PlainRunReasons.QUEUED)
            && !reason.equals(shownReason);
    boolean shownBefore = state == shown && number == attempt && !hasNews;
    shown = state;
    attempt = number;
    if (!shownBefore && !state.isTerminal()) {
      shownReason = reason;
      line(RunText.state(state, reason, terminal.style()));
    }
  }

  private static String more(RunChange change) {
    return change.state() == RunState.PAUSED
        ? "; to continue: `trainyard resume " + change.runId() + "`"
        : RunText.restart(change);
  }

  private void epoch(Metric.Epoch epoch) {
    if (isQuickAndOneOfMany(epoch)) {
      return;
    }
    Score score = epoch.validationScore();
    line(
        "epoch %s/%s: mean loss %s%s, %s, %s"
            .formatted(
                epoch.epoch(),
                epoch.epochs(),
                QuantityFormat.loss(epoch.trainLoss()),
                score == null ? "" : ", validation " + ScoreText.named(score.as(metric)),
                QuantityFormat.rate(epoch.imagesPerSecond()),
                QuantityFormat.seconds(epoch.seconds())));
    if (trees && epoch.epoch() == epoch.epochs()) {
      line("growing trees");
    }
  }

  /** Many quick epochs would push the choice of the model and the warnings off the screen. */
  private static boolean isQuickAndOneOfMany(Metric.Epoch epoch) {
    boolean shown =
        epoch.epoch() == 1 || epoch.epoch() == epoch.epochs() || epoch.epoch() % 10 == 0;
    return !shown && epoch.epochs() > MANY_EPOCHS && epoch.seconds() < 1;
  }

  /** A narrow terminal has no room for the workers in its progress bar. */
  private void workers(FollowedRunState now) {
    RunWorkers workers = now.workers();
    int count = workers == null ? 0 : workers.speeds().size();
    if (workers != null && count > 0 && count != shownWorkers) {
      line("workers: " + WorkerSentences.PLAIN.of(workers, folds));
    }
    shownWorkers = count;
  }

  private void loud(LogLine log) {
    line(terminal.style().alarm(LogView.line(context.times(), log, null)));
  }

  private void connection(StreamEvent event) {
    if (event instanceof StreamEvent.Disconnected broken && !lost) {
      lost = true;
      line("connection lost (" + Words.safe(broken.why()) + "); the run continues; reconnecting");
    } else if (event instanceof StreamEvent.Connected && lost) {
      lost = false;
      line("reconnected");
    }
  }

  private void line(String text) {
    progress.clear();
    terminal.printWrapped(text, INDENT);
  }
}
