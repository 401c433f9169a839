package io.trainyard.tools.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.install.Installation.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs the Python program of infra/benchmarks, which no package contains. Its process ends together
 * with this one.
 */
record PeerProgram(String python, Path script, Path log) {
  static final String PYTHON_VARIABLE = "TRAINYARD_PYTHON";

  /** Finds the program and a Python for it. Installs PyTorch unless the user names a Python. */
  static PeerProgram find(
      Installation installation, Map<String, String> environment, Consumer<String> notices)
      throws InterruptedException {
    Path script = script(installation);
    Path cache = TrainyardHome.open(environment).folder().resolve("cache");
    String python = environment.getOrDefault(PYTHON_VARIABLE, "");
    if (python.isBlank()) {
      Path requirements = script.resolveSibling("requirements.txt");
      python = PythonEnvironment.of(cache.resolve("pytorch"), requirements).python(notices);
    }
    return new PeerProgram(python, script, cache.resolve("pytorch.log"));
  }

  private static Path script(Installation installation) {
    if (installation instanceof Distribution distribution) {
      Path infra = distribution.lib().resolve("../../../..").normalize();
      Path script = infra.resolve("benchmarks/benchmark.py");
      if (Files.exists(script)) {
        return script;
      }
    }
    throw new LocalClusterException(
        "The comparison needs PyTorch, which no installation contains: run `./trainyard bench"
            + " --peer` in a clone of Trainyard's repository.");
  }

  /** Takes a few seconds, and so shows early whether PyTorch works. */
  MatrixPeak measurePeak(int cores) throws InterruptedException {
    try {
      return run(List.of("peak", "--cores=" + cores), MatrixPeak.class);
    } catch (IOException e) {
      throw new LocalClusterException(
          "PyTorch does not run with %s (%s): set %s to a Python 3.14 or later that has the package torch."
              .formatted(python, e.getMessage(), PYTHON_VARIABLE),
          e);
    }
  }

  /**
   * Finds the fastest of these numbers of threads in short trials. They also leave Python's
   * bytecode and the dataset in the caches, for the timed trainings.
   */
  int fastestThreads(Path dataset, ModelType model, Hyperparameters settings, List<Integer> threads)
      throws InterruptedException {
    List<String> command = List.of("threads", "--among=" + list(threads));
    return runNetwork(command, dataset, model, settings, Fastest.class).threads();
  }

  record Fastest(int threads) {}

  /**
   * Trains and tests one network.
   *
   * @param dataset an export that contains one dataset
   */
  PeerRun train(Path dataset, ModelType model, Hyperparameters settings, int threads)
      throws InterruptedException {
    List<String> command = List.of("train", "--threads=" + threads);
    return runNetwork(command, dataset, model, settings, PeerRun.class);
  }

  private <T> T runNetwork(
      List<String> command,
      Path dataset,
      ModelType model,
      Hyperparameters settings,
      Class<T> result)
      throws InterruptedException {
    List<String> arguments = new ArrayList<>(command);
    arguments.addAll(List.of(dataset.toString(), model.name().toLowerCase(Locale.ROOT)));
    arguments.addAll(layerOptions(model, settings));
    arguments.addAll(trainingOptions(model, settings));
    try {
      return run(arguments, result);
    } catch (IOException e) {
      throw new LocalClusterException(
          "PyTorch could not train the %s: %s".formatted(model, e.getMessage()), e);
    }
  }

  private static List<String> layerOptions(ModelType model, Hyperparameters settings) {
    String layers = settings.get(HyperparameterCatalog.LAYERS, model);
    if (!layers.equals(LayerText.AUTO)) {
      return List.of("--layers=" + layers);
    }
    String units = "--units=" + list(settings.get(HyperparameterCatalog.UNITS, model));
    return model == ModelType.CNN
        ? List.of(units, "--filters=" + list(settings.get(HyperparameterCatalog.FILTERS, model)))
        : List.of(units);
  }

  private static List<String> trainingOptions(ModelType model, Hyperparameters settings) {
    return List.of(
        "--epochs=" + settings.epochs(),
        "--batch-size=" + settings.batchSize(),
        "--learning-rate=" + settings.learningRate(),
        "--seed=" + settings.seed(),
        "--optimizer=" + settings.get(HyperparameterCatalog.OPTIMIZER, model),
        "--weight-decay=" + settings.get(HyperparameterCatalog.WEIGHT_DECAY, model),
        "--schedule=" + settings.get(HyperparameterCatalog.SCHEDULE, model),
        "--warmup-epochs=" + settings.get(HyperparameterCatalog.WARMUP_EPOCHS, model),
        "--label-smoothing=" + settings.get(HyperparameterCatalog.LABEL_SMOOTHING, model),
        "--shift=" + settings.get(HyperparameterCatalog.SHIFT, model),
        "--mirror=" + settings.get(HyperparameterCatalog.MIRROR, model));
  }

  private <T> T run(List<String> arguments, Class<T> result)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(python, script.toString(), "--end-with-input"));
    command.addAll(arguments);
    // Native libraries may print other lines before the result.
    String json = LoggedCommand.lastLine(LoggedCommand.run(command, log));
    return Json.read(json.getBytes(UTF_8), result);
  }

  private static String list(List<Integer> numbers) {
    return numbers.stream().map(String::valueOf).collect(Collectors.joining(","));
  }
}
