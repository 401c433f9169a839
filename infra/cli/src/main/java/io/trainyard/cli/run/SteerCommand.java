package io.trainyard.cli.run;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.client.RunsClient;
import io.trainyard.contract.internal.facts.SteeringSentences;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trainyard steer}: changes hyperparameters of a run during its training. */
@Command(name = "steer", mixinStandardHelpOptions = true)
public final class SteerCommand extends SingleRunCommand {
  @Option(names = "--learning-rate", paramLabel = "RATE")
  private @Nullable Double learningRate;

  @Option(names = "--epochs", paramLabel = "N")
  private @Nullable Integer epochs;

  public SteerCommand(CommandContext context) {
    super(context);
  }

  @Override
  void check() {
    if (learningRate == null && epochs == null) {
      throw new UsageException("Give --learning-rate, --epochs or both.");
    }
    UsageException.ifRefused(this::wanted);
    if (learningRate != null) {
      LearningRateWarning.print(learningRate, context.terminal());
    }
  }

  @Override
  RunView send(RunsClient runs, RunView known) {
    return runs.steer(known.runId(), wanted());
  }

  @Override
  String describe(RunView run) {
    SteeringSentences words = new SteeringSentences(Sentences.PLAIN, run);
    String pending =
        run.steering().stream()
            .filter(words::isLatest)
            .filter(steering -> !steering.applied())
            .map(words::value)
            .collect(Collectors.joining(" and "));
    return "Requested for run " + run.runId() + ": " + pending + ".";
  }

  private SteerRequest wanted() {
    return new SteerRequest(learningRate, epochs);
  }
}
