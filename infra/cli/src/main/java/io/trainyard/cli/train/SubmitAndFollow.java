package io.trainyard.cli.train;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.run.LearningRateWarning;
import io.trainyard.cli.run.RunExtras;
import io.trainyard.cli.terminal.InterruptionNotice;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.client.TrainyardClient;
import io.trainyard.client.follow.RunFollower;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Improvement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ExitCode;

/** Submits a run and follows it to its end, unless the user chose {@code --detach}. */
final class SubmitAndFollow {

  private static final Duration CONTACT_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration TICK = Duration.ofMillis(200);
  private static final int TICKS_PER_POLL = 3;
  private static final int TICKS_PER_WORKER_CHECK = 25;

  private final CommandContext context;
  private final FollowOptions options;
  private final boolean compares;

  SubmitAndFollow(CommandContext context, FollowOptions options) {
    this(context, options, /* compares= */ false);
  }

  /**
   * @param compares whether to print a comparison with the model of the parent run at the end
   */
  SubmitAndFollow(CommandContext context, FollowOptions options, boolean compares) {
    this.compares = compares;
    this.context = context;
    this.options = options;
  }

  @FunctionalInterface
  interface RunSubmitter {
    RunView submit(TrainyardClient client, PreparationView view) throws InterruptedException;
  }

  /** Updates the view from the threads of the follower and of the command. */
  private static final class Progress {
    private final TrainingView view;
    private FollowedRunState now;

    Progress(TrainingView view, FollowedRunState start) {
      this.view = view;
      this.now = start;
    }

    synchronized void show(StreamEvent event) {
      FollowedRunState before = now;
      now = now.after(event);
      if (!(event instanceof StreamEvent.Change) || !now.equals(before)) {
        view.event(event, now);
      }
    }

    synchronized void tick() {
      view.tick(now);
    }

    synchronized boolean isBeforeTraining() {
      return now.iteration() == 0 || now.state() == RunState.QUEUED;
    }

    /** The first iteration may have arrived while the run was requested. */
    synchronized void polled(RunView run) {
      if (isBeforeTraining()) {
        view.polled(run);
      }
    }

    synchronized void polledComputers(RunView run) {
      view.polledComputers(run);
    }
  }

  /** Starts the cluster if necessary, and submits a run whose settings have been checked. */
  int runStartingCluster(RunSubmitter submitter) throws InterruptedException {
    return run(submitter, () -> context.ensureUp(options.json));
  }

  /**
   * Submits a run that has the settings of another one, and warns about them. Returns the exit
   * code: 0 if the run succeeded, or was accepted with {@code --detach}.
   */
  int run(RunSubmitter submitter) throws InterruptedException {
    return run(
        (client, view) -> {
          RunView run = submitter.submit(client, view);
          LearningRateWarning.print(
              run.training().hyperparameters().learningRate(), context.terminal());
          return run;
        },
        context::client);
  }

  private int run(RunSubmitter submitter, Supplier<TrainyardClient> cluster)
      throws InterruptedException {
    try (InterruptionNotice notice =
        new InterruptionNotice(context.terminal(), showsBar(), "run")) {
      TrainyardClient client = cluster.get();
      PreparationView preparation = new PreparationView(context.terminal(), options.json);
      TrainingView view = view();
      RunView run = announce(submitter.submit(client, preparation), view, notice);
      if (options.detach) {
        if (!options.json) {
          hints(run).forEach(context.terminal()::print);
        }
        return ExitCode.OK;
      }
      RunView ended = follow(client, view, run);
      if (FailedDownload.leavesAnotherChoice(ended, client)) {
        if (showsBar()) {
          context.terminal().redraw("");
        }
        preparation.warning(FailedDownload.sentence(ended));
        view = view();
        ended = follow(client, view, announce(submitter.submit(client, preparation), view, notice));
      }
      boolean succeeded = ended.state() == RunState.SUCCEEDED;
      view.finished(
          ended,
          improvement(client, ended),
          succeeded ? RunExtras.effect(context, ended).orElse(null) : null);
      return succeeded ? ExitCode.OK : ExitCode.SOFTWARE;
    }
  }

  /** Shows only the result, because the run's earlier events would read like a restart. */
  int stop(String runId) throws InterruptedException {
    if (options.json) {
      return run((client, view) -> client.runs().stop(runId));
    }
    context.client().runs().stop(runId);
    context.terminal().print("Run " + runId + " stops early. Its model is kept and tested.");
    if (options.detach) {
      return ExitCode.OK;
    }
    try (RunFollower follower =
        new RunFollower(context.client(), runId, event -> {}, CONTACT_TIMEOUT)) {
      RunView ended = follower.awaitEnd();
      view().finished(ended, null, null);
      return ended.state() == RunState.SUCCEEDED ? ExitCode.OK : ExitCode.SOFTWARE;
    }
  }

  private @Nullable Improvement improvement(TrainyardClient client, RunView run) {
    try {
      return compares && run.state() == RunState.SUCCEEDED
          ? client.models().improvement(run.runId(), null)
          : null;
    } catch (TrainyardException e) {
      // The run has succeeded all the same.
      context.terminal().notice(Words.safe("The models cannot be compared: " + e.getMessage()));
      return null;
    }
  }

  private static RunView announce(RunView run, TrainingView view, InterruptionNotice notice) {
    notice.submitted("Run " + run.runId() + " continues.", hints(run));
    view.submitted(run);
    return run;
  }

  private RunView follow(TrainyardClient client, TrainingView view, RunView run)
      throws InterruptedException {
    Progress progress = new Progress(view, FollowedRunState.of(run));
    try (RunFollower follower =
        new RunFollower(client, run.runId(), progress::show, CONTACT_TIMEOUT)) {
      Optional<RunView> ended = follower.awaitEnd(TICK);
      boolean hasEncoder = run.work().encoder().isPresent();
      boolean warned = false;
      for (int tick = 0; ended.isEmpty(); tick++) {
        if (hasEncoder && tick % TICKS_PER_POLL == 0 && progress.isBeforeTraining()) {
          poll(client, run.runId()).ifPresent(progress::polled);
        }
        if (!warned && tick % TICKS_PER_WORKER_CHECK == 0 && progress.isBeforeTraining()) {
          Optional<String> failure = context.cluster().workerFailure();
          failure.ifPresent(context.terminal()::notice);
          warned = failure.isPresent();
        }
        if (!options.json && tick % TICKS_PER_WORKER_CHECK == 0 && !progress.isBeforeTraining()) {
          poll(client, run.runId()).ifPresent(progress::polledComputers);
        }
        progress.tick();
        ended = follower.awaitEnd(TICK);
      }
      return ended.get();
    } catch (TrainyardException e) {
      throw new TrainyardException(
          e.code(),
          "%s The run may still continue; follow it with `trainyard logs %s --follow`."
              .formatted(e.problem().detail(), run.runId()),
          e);
    }
  }

  private static Optional<RunView> poll(TrainyardClient client, String runId) {
    try {
      return Optional.of(client.runs().find(runId));
    } catch (TrainyardException e) {
      // The follower reports a cluster that does not answer.
      return Optional.empty();
    }
  }

  private static List<String> hints(RunView run) {
    return List.of(
        "To follow it: trainyard logs " + run.runId() + " --follow",
        "To cancel it: trainyard cancel " + run.runId());
  }

  private boolean showsBar() {
    return context.terminal().interactive() && !options.json;
  }

  private TrainingView view() {
    TerminalOutput terminal = context.terminal();
    if (options.json) {
      return new TrainingJsonView(terminal);
    }
    TrainingProgressView progress =
        showsBar()
            ? new TrainingProgressView.Bar(terminal)
            : new TrainingProgressView.Lines(terminal);
    return new TrainingTextView(context, progress);
  }
}
