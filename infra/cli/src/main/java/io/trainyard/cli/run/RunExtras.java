package io.trainyard.cli.run;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.client.RunsClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.RunChanges;
import io.trainyard.contract.script.RunMedia;
import java.util.Optional;
import java.util.function.Function;

/** Loads details about a run without which a command still succeeds. */
public final class RunExtras {
  private RunExtras() {}

  public static Optional<RunChanges.Effect> effect(CommandContext context, RunView run) {
    return of(context, "the comparison with the earlier run", runs -> runs.changes(run.runId()))
        .map(RunChanges::effect);
  }

  /** Returns empty unless the run is a script. */
  static Optional<RunMedia> media(CommandContext context, RunView run) {
    return run.script() == null
        ? Optional.empty()
        : of(context, "the pictures and texts", _ -> context.client().scripts().media(run.runId()));
  }

  /** Prints a failure as a notice, and then returns empty. */
  static <T> Optional<T> of(CommandContext context, String what, Function<RunsClient, T> request) {
    try {
      return Optional.of(request.apply(context.client().runs()));
    } catch (TrainyardException e) {
      context.terminal().notice(Words.safe("Cannot load " + what + ": " + e.getMessage()));
      return Optional.empty();
    }
  }
}
