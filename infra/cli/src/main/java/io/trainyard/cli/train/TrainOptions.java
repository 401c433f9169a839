package io.trainyard.cli.train;

import io.trainyard.cli.command.ModelTypeNames;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.dataset.DataFile;
import io.trainyard.cli.dataset.DataFileOptions;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The settings of a new run; the cluster chooses omitted settings for the model and dataset. */
final class TrainOptions {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "TYPE",
      completionCandidates = ModelTypeNames.class,
      descriptionKey = "train-options.type-argument")
  private @Nullable String first;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE|FOLDER",
      descriptionKey = "train-options.file-folder-argument")
  private @Nullable String second;

  @Option(names = "--dataset", paramLabel = "DATASET", descriptionKey = "train-options.dataset")
  private @Nullable String dataset;

  @Option(names = "--workers", paramLabel = "N", descriptionKey = "train-options.workers")
  private @Nullable Integer workers;

  @Option(names = "--name", paramLabel = "NAME", description = "A name for the run.")
  private @Nullable String name;

  @Option(names = "--tags", paramLabel = "TAG", split = ",", descriptionKey = "train-options.tags")
  private @Nullable List<String> tags;

  @Option(names = "--priority", paramLabel = "N", descriptionKey = "train-options.priority")
  private @Nullable Integer priority;

  private final HyperparameterOptions hyperparameters = new HyperparameterOptions();

  private final DataFileOptions reading = new DataFileOptions();

  /** Adds the options of hyperparameters and those for reading a file. */
  void addTo(CommandSpec command) {
    reading.addTo(command);
    hyperparameters.addTo(command);
  }

  /**
   * What the user wants.
   *
   * @param model null if the cluster is to choose it
   * @param file null for a stored dataset
   * @param spec the settings as far as they are known without the dataset
   */
  record Wanted(@Nullable ModelType model, @Nullable DataFile file, TrainingSpec spec) {}

  /** Checks all that does not depend on the dataset; an exception says what is wrong. */
  Wanted wanted() {
    if (first == null && dataset == null) {
      throw new UsageException(
          "Give a file or folder, --dataset, or a model type: "
              + Words.all(new ModelTypeNames(), "or")
              + ".");
    }
    TrainArguments given = TrainArguments.of(first, second);
    ModelType model = given.model();
    TaskRequest request = request(dataset);
    TrainingSpec spec =
        model == null ? AnyModelType.spec(request, Set.of()) : request.toSpec(model);
    Path data = given.data();
    if (data == null) {
      reading.requireUnused();
    }
    return new Wanted(model, data == null ? null : reading.of(data, dataset), spec);
  }

  /** The request body; the cluster sets the defaults of omitted settings. */
  TaskRequest request(@Nullable String datasetToUse) {
    return hyperparameters.request(datasetToUse, workers, name, tags, priority);
  }

  /**
   * The words of {@code trainyard train} that are no options. The name of a model type is never a
   * file; {@code ./cnn} is.
   *
   * @param model null if the cluster is to choose it
   * @param data the file or folder to add; null for a stored dataset
   */
  record TrainArguments(@Nullable ModelType model, @Nullable Path data) {
    /** Throws a UsageException, or UNKNOWN_MODEL_TYPE if the first of two words is no type. */
    static TrainArguments of(@Nullable String first, @Nullable String second) {
      if (first == null) {
        return new TrainArguments(null, null);
      }
      if (second != null) {
        return new TrainArguments(ModelType.parseUnlessAuto(first).orElse(null), path(second));
      }
      try {
        return new TrainArguments(ModelType.parseUnlessAuto(first).orElse(null), null);
      } catch (TrainyardException noType) {
        Path file = path(first);
        if (first.isEmpty() || (!Files.exists(file) && first.matches("[^./\\\\]*"))) {
          throw new UsageException(
              noType.problem().detail()
                  + " There is no such file or folder either. A stored dataset follows --dataset.",
              noType);
        }
        return new TrainArguments(null, file);
      }
    }

    private static Path path(String word) {
      try {
        return Path.of(word);
      } catch (InvalidPathException e) {
        throw new UsageException(
            "\"" + Words.printable(word) + "\" cannot be the name of a file.", e);
      }
    }
  }
}
