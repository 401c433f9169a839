package io.trainyard.cli.train;

import io.trainyard.cli.CommandContext;
import io.trainyard.cli.run.LearningRateWarning;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.run.RunView;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code trainyard train}: trains a model; starts the cluster and stores MNIST if necessary. */
@Command(
    name = "train",
    mixinStandardHelpOptions = true,
    abbreviateSynopsis = true,
    description = {
      "Train a model and show its progress.",
      "The command starts the cluster if necessary. Ctrl+C ends this display only; the run"
          + " continues.",
      "The defaults suit MNIST. For tables and small datasets, the cluster chooses more epochs and"
          + " smaller batches."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  trainyard train cnn",
      "  trainyard dataset add titanic.csv --label survived",
      "  trainyard train mlp --dataset titanic",
      "  trainyard train mlp --epochs 5 --learning-rate 0.0005 --tags mlp,slow",
      "  trainyard train cnn --epochs 30 --patience 5 --dropout 0.2",
      "  trainyard train lstm --name baseline --detach",
      "  trainyard train cnn --json | tail -1"
    })
public final class TrainCommand implements Callable<Integer> {
  private final CommandContext context;

  @Mixin private final TrainOptions options = new TrainOptions();

  @Mixin private final FollowOptions how = new FollowOptions();

  private TrainCommand(CommandContext context) {
    this.context = context;
  }

  /** The command with an option for each hyperparameter. */
  public static CommandLine with(CommandContext context) {
    TrainCommand command = new TrainCommand(context);
    CommandLine line = new CommandLine(command);
    command.options.addHyperparameters(line.getCommandSpec());
    return line;
  }

  @Override
  public Integer call() throws InterruptedException {
    RunSpec wanted = options.spec();
    LearningRateWarning.print(wanted.hyperparameters().learningRate(), context.terminal());
    return new SubmitAndFollow(context, how)
        .runStartingCluster((client, view) -> submit(client, view, wanted));
  }

  private RunView submit(TrainyardClient client, PreparationView view, RunSpec wanted)
      throws InterruptedException {
    String dataset = new DatasetPreparation(client.datasets(), view).prepare(wanted.dataset());
    String id = client.runs().submit(wanted.model(), options.request(dataset)).runId();
    return client.runs().find(id);
  }
}
