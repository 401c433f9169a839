package io.trainyard.cli.train;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.dataset.DataFile;
import io.trainyard.cli.run.LearningRateWarning;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.contract.run.TaskRequest;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code trainyard train}: trains a model; starts the cluster and stores the data if necessary. */
@Command(name = "train", mixinStandardHelpOptions = true)
public final class TrainCommand implements Callable<Integer> {
  private final CommandContext context;

  @Mixin private final TrainOptions options = new TrainOptions();

  @Mixin private final FollowOptions how = new FollowOptions();

  /** The stored dataset, kept for the second run that follows if the download of weights fails. */
  private @Nullable String dataset;

  private @Nullable String firstRunId;

  private TrainCommand(CommandContext context) {
    this.context = context;
  }

  /** The command with an option for each hyperparameter. */
  public static CommandLine with(CommandContext context) {
    TrainCommand command = new TrainCommand(context);
    CommandLine line = new CommandLine(command);
    command.options.addTo(line.getCommandSpec());
    return line;
  }

  @Override
  public Integer call() throws InterruptedException {
    TrainOptions.Wanted wanted = UsageException.ifRefused(options::wanted);
    LearningRateWarning.print(wanted.spec().hyperparameters().learningRate(), context.terminal());
    return new SubmitAndFollow(context, how)
        .runStartingCluster((client, view) -> submit(client, view, wanted));
  }

  private RunView submit(TrainyardClient client, PreparationView view, TrainOptions.Wanted wanted)
      throws InterruptedException {
    if (dataset == null) {
      dataset = prepare(client, view, wanted);
    } else if (firstRunId != null) {
      dataset = sameVersion(client, dataset, client.runs().find(firstRunId).datasetId());
    }
    TaskRequest request = options.request(dataset);
    context.cluster().oneWorkerNotice(request.workers()).ifPresent(context.terminal()::notice);
    ModelType model = wanted.model();
    SubmitAnswer accepted =
        model == null ? client.runs().submit(request) : client.runs().submit(model, request);
    firstRunId = accepted.runId();
    return client.runs().find(accepted.runId());
  }

  /** While the first run waited for its download, the name may have got a later version. */
  private static String sameVersion(TrainyardClient client, String name, @Nullable String id) {
    return id == null || client.datasets().find(name).id().equals(id) ? name : id;
  }

  private String prepare(TrainyardClient client, PreparationView view, TrainOptions.Wanted wanted)
      throws InterruptedException {
    DataFile file = wanted.file();
    if (file == null) {
      return new DatasetPreparation(client.datasets(), view).prepare(wanted.spec().dataset());
    }
    StoreAnswer stored = file.add(context, how.json, wanted.spec().hyperparameters().trees());
    view.stored(stored);
    if (stored.earlierVersion() != null) {
      context
          .terminal()
          .notice(
              Words.safe(
                  "This data is %s, without the later changes. To train on those, use `trainyard train --dataset %s`."
                      .formatted(stored.reference(), stored.name())));
    }
    return stored.reference();
  }
}
