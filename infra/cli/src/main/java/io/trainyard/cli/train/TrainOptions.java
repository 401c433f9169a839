package io.trainyard.cli.train;

import io.trainyard.cli.ModelTypeNames;
import io.trainyard.cli.UsageException;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.run.TaskRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The settings of a new run; the cluster chooses omitted settings for the model and dataset. */
final class TrainOptions {
  @SuppressWarnings("NullAway.Init") // required: picocli sets it
  @Parameters(
      paramLabel = "TYPE",
      completionCandidates = ModelTypeNames.class,
      description = "The model type:%n${bundle:types}")
  private String model;

  @Option(
      names = "--dataset",
      paramLabel = "DATASET",
      description =
          "The dataset to train on (default: mnist, which is stored when it is first used).")
  private @Nullable String dataset;

  @Option(
      names = "--workers",
      paramLabel = "N",
      description =
          "The number of workers that train the run together (default: all free workers, which can"
              + " change during the run). The largest networks use at most four.")
  private @Nullable Integer workers;

  @Option(names = "--name", paramLabel = "NAME", description = "A name for the run.")
  private @Nullable String name;

  @Option(
      names = "--tags",
      paramLabel = "TAG",
      split = ",",
      description = "Tags by which you can filter runs.")
  private @Nullable List<String> tags;

  @Option(
      names = "--priority",
      paramLabel = "N",
      description = "From -100 to 100; runs with a higher priority start first (default: 0).")
  private @Nullable Integer priority;

  private final HyperparameterOptions hyperparameters = new HyperparameterOptions();

  /** Adds the options that the catalog of hyperparameters describes. */
  void addHyperparameters(CommandSpec command) {
    hyperparameters.addTo(command);
  }

  /** The settings with their defaults; a UsageException names an invalid setting. */
  RunSpec spec() {
    try {
      return request(dataset).toSpec(ModelType.parse(model));
    } catch (TrainyardException e) {
      throw new UsageException(e.problem().detail(), e);
    }
  }

  /** The request body; the cluster sets the defaults of omitted settings. */
  TaskRequest request(@Nullable String datasetToUse) {
    return hyperparameters.request(datasetToUse, workers, name, tags, priority);
  }
}
