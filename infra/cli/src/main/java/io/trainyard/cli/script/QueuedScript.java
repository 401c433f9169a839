package io.trainyard.cli.script;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.run.FilesCommand;
import io.trainyard.cli.terminal.InterruptionNotice;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.terminal.TransferProgressLine;
import io.trainyard.client.follow.RunFollower;
import io.trainyard.client.stream.RunChange;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.client.stream.StreamListener;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.facts.ScriptFacts;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptOutput;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.localcluster.script.SentFolder;
import io.trainyard.system.script.queue.FileList;
import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ExitCode;

/** Queues a script, follows its output and fetches its results. */
public record QueuedScript(
    CommandContext context, boolean json, boolean detach, ScriptMessages messages) {
  public static QueuedScript of(CommandContext context, boolean json, boolean detach) {
    return new QueuedScript(context, json, detach, new ScriptMessages(context.terminal(), ""));
  }

  /** Puts a script into the queue. */
  public interface Submitter {
    RunView submit() throws IOException;
  }

  /** Returns the script's exit code, or 1 if the run failed without a non-zero one. */
  public int run(Submitter submitter) throws IOException, InterruptedException {
    try (var notice = new InterruptionNotice(context.terminal(), false, "run")) {
      RunView run = submitter.submit();
      List<String> hints =
          List.of(
              "To follow it: trainyard logs " + run.runId() + " --follow",
              "To cancel it: trainyard cancel " + run.runId(),
              "For its results: trainyard files " + run.runId() + " --output FOLDER");
      notice.submitted("Run " + run.runId() + " continues.", hints);
      messages.say("This is run " + run.runId() + ".");
      if (detach) {
        hints.forEach(messages::say);
        printJson(run, null, null);
        return ExitCode.OK;
      }
      return conclude(follow(run));
    }
  }

  /** Has no time limit, because the script also keeps running while the cluster is unreachable. */
  private RunView follow(RunView run) throws InterruptedException {
    try (var follower =
        new RunFollower(
            context.client(),
            run.runId(),
            new Output(this, run),
            ChronoUnit.FOREVER.getDuration())) {
      return follower.awaitEnd();
    }
  }

  private int conclude(RunView run) {
    ScriptView script = Objects.requireNonNull(run.script());
    messages.ended(run.runId(), run.state(), run.reason());
    String results = null;
    List<ScriptFile> files = script.files().stream().filter(file -> !file.describesRun()).toList();
    if (!files.isEmpty()) {
      // A folder of their own, so that another computer can replace none of the user's files.
      Path folder = Path.of(SentFolder.RESULTS, run.runId());
      List<ScriptFile> saved = FilesCommand.save(context, run.runId(), null, files, folder, !json);
      results = folder.toString();
      messages.say(
          "Saved in "
              + results
              + ": "
              + FileList.of(saved.stream().map(ScriptFile::name).toList()));
    }
    new ScriptFacts(script, Sentences.PLAIN).unsent().ifPresent(messages::say);
    printJson(run, script.exitCode(), results);
    int code = Objects.requireNonNullElse(script.exitCode(), 0);
    return code == 0 && run.state() != RunState.SUCCEEDED ? ExitCode.SOFTWARE : code;
  }

  private void printJson(RunView run, @Nullable Integer code, @Nullable String results) {
    if (json) {
      context
          .terminal()
          .printJson(
              new ScriptMessages.Result(
                  run.runId(), run.state().name(), run.reason(), code, null, results));
    }
  }

  TransferProgressLine progress(String activity) {
    return new TransferProgressLine(context.terminal(), !json, activity, activity + " ...");
  }

  /** Shows the script's lines as they are, and why the run waits. */
  private static final class Output implements StreamListener {
    private final QueuedScript script;
    private final int lastEarlierAttempt;
    private boolean lost;

    Output(QueuedScript script, RunView run) {
      Resumption resumed = Objects.requireNonNull(run.script()).resumed();
      this.script = script;
      this.lastEarlierAttempt = resumed == null ? 0 : resumed.afterAttempt();
    }

    /** The stream of a resumed run begins with its earlier attempts. */
    private boolean isEarlier(StreamEvent event) {
      return switch (event) {
        case StreamEvent.Log(LogLine line) ->
            line.attempt() != null && line.attempt() <= lastEarlierAttempt;
        case StreamEvent.Change(RunChange change) ->
            change.attempt() + (change.state() == RunState.QUEUED ? 1 : 0) <= lastEarlierAttempt;
        default -> false;
      };
    }

    @Override
    public void on(StreamEvent event) {
      TerminalOutput terminal = script.context().terminal();
      if (isEarlier(event)) {
        return;
      } else if (event instanceof StreamEvent.Log log && ScriptOutput.isFinding(log.line())) {
        script.messages().say(log.line().message());
      } else if (event instanceof StreamEvent.Log log) {
        Consumer<String> print =
            script.json() || log.line().logger().equals(ScriptOutput.ERROR_LOGGER)
                ? terminal::notice
                : terminal::print;
        print.accept(Words.safe(log.line().message()));
      } else if (event instanceof StreamEvent.Change changed) {
        show(changed.change());
      } else if (event instanceof StreamEvent.Gap || event instanceof StreamEvent.Reset) {
        script.messages().say("Some lines may be missing here; `trainyard logs` has them.");
      } else if (lost
          ? event instanceof StreamEvent.Connected
          : event instanceof StreamEvent.Disconnected) {
        lost = !lost;
        script
            .messages()
            .say(
                lost
                    ? "The connection is lost. The run continues; reconnecting ..."
                    : "Reconnected.");
      }
    }

    private void show(RunChange change) {
      if ((change.state() == RunState.QUEUED || change.state() == RunState.RUNNING)
          && change.reason() != null) {
        script.messages().say("It " + change.reason() + ".");
      }
    }
  }
}
