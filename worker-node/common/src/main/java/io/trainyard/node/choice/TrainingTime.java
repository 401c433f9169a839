package io.trainyard.node.choice;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.run.ExpectedTimes;
import io.trainyard.contract.run.FineTuningRecipe;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelDefaultsView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.engine.encoder.SplitEncoder;
import io.trainyard.engine.kind.WholeTablePredictor;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.network.LayerMemory;
import io.trainyard.engine.network.NetworkLayer;
import io.trainyard.engine.train.merging.LargeSteps;
import io.trainyard.engine.train.merging.QuantizedDelta;
import io.trainyard.node.choice.SharingGain.Part;
import io.trainyard.node.run.Run;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;

/**
 * The one estimate of how long a run takes: from the speed of an earlier run with the same network,
 * or else from the operations that the network needs.
 *
 * @param threads those of the computer that would take the run
 * @param earlier the runs that have succeeded on the dataset, the newest first
 */
record TrainingTime(
    TrainingData data,
    int threads,
    FreeComputers free,
    List<Run> earlier,
    DoubleSupplier processorSpeed) {
  /** The additional hyperparameters that change how many items a run learns in a second. */
  private static final List<String> OF_SPEED =
      List.of(
          "layers",
          "units",
          "filters",
          "encoder",
          "resolution",
          "fineTune",
          "recipe",
          "folds",
          "optimizer",
          "gradient");

  /** The operations that one thread computes in a second. */
  private static final double OPERATIONS = 50e9;

  /** A weight costs a multiplication and an addition, once forward and twice backward. */
  private static final int OPERATIONS_PER_USE = 6;

  /** Winograd's algorithm takes this fraction of the time of a 3x3 convolution with stride 1. */
  private static final double WINOGRAD_COST = 0.3;

  private static final int WINOGRAD_CHANNELS = 8;

  /** The optimizer waits for memory as long as this many operations take, for each weight. */
  private static final int OPERATIONS_PER_UPDATE = 100;

  /** Own layers on pictures wait for memory as long as this, for each activation and gradient. */
  private static final int OPERATIONS_PER_ACTIVATION = 130;

  /** The assumed fraction of a step that cannot run in parallel. */
  private static final double SERIAL_SHARE = 0.15;

  /** The time to load the data, and to test, assess and store the model. */
  private static final int OTHER_SECONDS = 10;

  /** The cells (rows * columns * classes) for which one thread grows all trees in a second. */
  private static final double TREE_CELLS = 1e5;

  private static final double MAX_TREE_SECONDS = 60;

  /** A step of fine-tuning takes as long as this many forward passes. */
  private static final double PASSES_OF_A_STEP = 2;

  /** Besides its transfers, a large step waits for round trips and for the optimizer. */
  private static final double STEP_LATENCY_SECONDS = 0.05;

  static TrainingTime on(TrainingData data, ClusterResources cluster) {
    FreeComputers free = cluster.freeComputers();
    int threads =
        free.threads().isEmpty() ? cluster.threads().ofOneComputer() : free.threads().get(0);
    return new TrainingTime(
        data,
        threads,
        free,
        cluster.succeededOn(data.view().id()).toList(),
        cluster::processorSpeed);
  }

  TrainingTime alone() {
    return new TrainingTime(data, threads, FreeComputers.NONE, earlier, processorSpeed);
  }

  /**
   * Fixed workers exchange whole networks, which can cost more time than they save. So they are not
   * expected to shorten a run.
   */
  TrainingTime forRun(TrainingSpec run) {
    return run.workers() == null ? this : alone();
  }

  /** On one computer, {@code usual} takes the place of {@code best}. */
  ExpectedTimes of(Recommendation best, Recommendation usual, List<ModelDefaultsView> models) {
    Map<ModelType, Long> fromScratch = new EnumMap<>(ModelType.class);
    for (ModelDefaultsView model : models) {
      Hyperparameters defaults = model.hyperparameters();
      if (defaults != null) {
        fromScratch.put(model.model(), seconds(model.model(), defaults));
      }
    }
    // The recommendation for a dataset that no model can train on has no network to count.
    long recommended = fromScratch.isEmpty() ? 0 : seconds(best.model(), best.hyperparameters());
    return new ExpectedTimes(
        recommended,
        fromScratch,
        FineTuningChoice.encoders()
            .filter(encoder ->
                !fromScratch.isEmpty() && data.fits(encoder) && FineTuningChoice.canCompare(data))
            .collect(
                Collectors.toMap(
                    Encoder::key,
                    encoder ->
                        seconds(
                            ModelType.MLP, FineTuningRecipe.inPlaceOf(data.defaults(encoder))))),
        free.threads().size() > 1 ? alone().of(usual, usual, models) : null);
  }

  long seconds(ModelType model, Hyperparameters settings) {
    return times(model, settings).seconds();
  }

  /** Returns the times alone and with the free computers. */
  SharingGain.Times times(ModelType model, Hyperparameters settings) {
    int maxWorkers =
        free.threads().size() < 2 ? 1 : WorkerLimit.of(null, data.sizedJob(model, settings)).max();
    DatasetView view = data.view();
    long trainingBytes = view.storedBytes() * view.trainingItems() / Math.max(1, view.items());
    return new SharingGain(free).of(parts(model, settings, maxWorkers), trainingBytes);
  }

  /** The argument is the number of workers that can train one network together. */
  private List<Part> parts(ModelType model, Hyperparameters settings, int maxWorkers) {
    if (settings.fineTunes()) {
      return ofFineTuning(settings, maxWorkers);
    }
    double encoding =
        data.embedding(model, settings)
                .filter(step -> !isEncoded(settings))
                .map(step -> step.gigaflopsPerItem() * 1e9)
                .orElse(0.0)
            * data.view().items();
    double secondsPerItem =
        measuredSpeed(model, settings)
            .map(speed -> 1 / speed)
            .orElseGet(() ->
                operationsPerItem(model, settings)
                    / speedUp(settings.folds())
                    / operations(settings));
    double training = items(settings) * settings.epochs() * secondsPerItem;
    // A fold is a job for one thread.
    int foldComputers = (settings.folds() + threads - 1) / threads;
    return List.of(
        new Part(OTHER_SECONDS + pretrainedSeconds(settings) / threads, 1, 0),
        new Part(
            encoding / threads / operations(settings),
            Integer.MAX_VALUE,
            SharingGain.JOB_EFFICIENCY),
        new Part(treeSeconds(settings), foldComputers, SharingGain.JOB_EFFICIENCY),
        settings.folds() > 1
            ? new Part(training, foldComputers, SharingGain.JOB_EFFICIENCY)
            : new Part(training, maxWorkers, efficiency(model, settings, training, maxWorkers)));
  }

  /** In large steps, the computers and the link take turns. */
  private double efficiency(
      ModelType model, Hyperparameters settings, double aloneSeconds, int maxWorkers) {
    int helpers = Math.min(maxWorkers, free.threads().size()) - 1;
    if (!takesLargeSteps(model, settings, 1 + helpers)) {
      return SharingGain.TRAINING_EFFICIENCY;
    }
    long items = Math.round(items(settings));
    NetworkLayout layout = data.layout(model, settings);
    double steps = (double) items * settings.epochs() / LargeSteps.items(layout, settings, items);
    int bytes = QuantizedDelta.bytesFor((int) layout.parameterCount(), 2);
    double exchange = STEP_LATENCY_SECONDS + 2.0 * helpers * bytes * 8 / 1e6 / free.linkMegabits();
    double speedUp = aloneSeconds / (aloneSeconds / (1 + helpers) + steps * exchange);
    return Math.max(0, speedUp - 1) / helpers;
  }

  boolean takesLargeSteps(ModelType model, Hyperparameters settings, int computers) {
    return computers >= LargeSteps.MIN_COMPUTERS
        && LargeSteps.suit(data.layout(model, settings), settings);
  }

  /** Only convolutions and detectors are known to follow the speed of the processor. */
  private double operations(Hyperparameters settings) {
    boolean convolves =
        data.kind().canAugment(data.shape()) && LayerSettings.hasOwnLayers(settings.additional());
    return convolves || data.kind().requiredEncoder().isPresent()
        ? OPERATIONS * processorSpeed.getAsDouble()
        : OPERATIONS;
  }

  /** Does not count the embeddings of the frozen encoder. Helpers share only training items. */
  private List<Part> ofFineTuning(Hyperparameters settings, int maxWorkers) {
    SplitEncoder encoder = data.splitEncoder(settings).orElseThrow();
    double passes = 1 + encoder.tailFraction() * (PASSES_OF_A_STEP * settings.epochs() - 1);
    long learned = data.view().trainingItems();
    double pass = encoder.whole().seconds(learned, Math.min(threads, settings.batchSize() / 2));
    double heldOut = encoder.whole().seconds(data.view().items() - learned, threads);
    return List.of(
        new Part(2 * OTHER_SECONDS + heldOut, 1, 0),
        new Part(passes * pass, maxWorkers, SharingGain.TRAINING_EFFICIENCY));
  }

  /** The embeddings of an earlier run are stored. */
  private boolean isEncoded(Hyperparameters settings) {
    return Encoder.of(settings).isPresent()
        && earlier.stream()
            .map(run -> run.training().hyperparameters())
            .filter(other -> Encoder.of(other).equals(Encoder.of(settings)))
            .map(other -> data.embedding(ModelType.MLP, other))
            .anyMatch(data.embedding(ModelType.MLP, settings)::equals);
  }

  /** A trial, or a run that had help, says little about a single run on one computer. */
  private Optional<Double> measuredSpeed(ModelType model, Hyperparameters settings) {
    return earlier.stream()
        .filter(run -> run.training().model() == model && run.submission().trial() == null)
        .filter(run -> ofSpeed(run.training().hyperparameters()).equals(ofSpeed(settings)))
        .map(run -> Objects.requireNonNull(run.result()))
        .filter(result -> result.computers().stream().skip(1).allMatch(work -> work.share() == 0))
        .map(RunResult::imagesPerSecond)
        .filter(speed -> speed > 0)
        .findFirst();
  }

  private static List<?> ofSpeed(Hyperparameters settings) {
    return List.of(
        settings.batchSize(), OF_SPEED.stream().map(settings.additional()::get).toList());
  }

  private double pretrainedSeconds(Hyperparameters settings) {
    return Encoder.of(settings)
        .flatMap(encoder -> data.kind().wholeTablePredictor())
        .map(WholeTablePredictor::pretrainedSeconds)
        .orElse(0.0);
  }

  /** Each fold has two jobs, and its boosted trees take longest. */
  private double treeSeconds(Hyperparameters settings) {
    double cells = items(settings) * data.kind().columns().size() * data.view().classes();
    double alone = settings.trees() ? Math.min(MAX_TREE_SECONDS, cells / TREE_CELLS) : 0;
    return alone / Math.min(threads, settings.folds());
  }

  /** Folds train side by side, each on a thread; one network uses all threads. */
  private double speedUp(int folds) {
    double ofOneNetwork = 1 / (SERIAL_SHARE + (1 - SERIAL_SHARE) / threads);
    return Math.max(ofOneNetwork, Math.min(threads, folds));
  }

  /** Counts the items of one epoch. With folds, all networks but one train on each item. */
  private double items(Hyperparameters settings) {
    DatasetView view = data.view();
    return settings.folds() > 1
        ? (settings.folds() - 1.0)
            * (data.manifest().testDrawn() == null ? view.items() - view.testItems() : view.items())
        : view.trainingItems();
  }

  private double operationsPerItem(ModelType model, Hyperparameters settings) {
    NetworkLayout layout = data.layout(model, settings);
    double uses = layout.description().allLayers().mapToDouble(TrainingTime::cost).sum();
    double updates = (double) layout.parameterCount() / settings.batchSize();
    long activations =
        layout.hasLargeLayers() && layout.description().input().isPicture()
            ? LayerMemory.itemFloats(layout.description())
            : 0;
    double muon = 2.0 * layout.muonMultiplyAdds(settings) / settings.batchSize();
    return OPERATIONS_PER_USE * uses
        + OPERATIONS_PER_UPDATE * updates
        + muon
        + OPERATIONS_PER_ACTIVATION * activations;
  }

  private static double cost(NetworkLayer layer) {
    boolean winograd =
        layer.spec() instanceof LayerSpec.Conv conv
            && conv.size() == 3
            && conv.stride() == 1
            && layer.input().channels() >= WINOGRAD_CHANNELS;
    return layer.multiplyAdds() * (winograd ? WINOGRAD_COST : 1);
  }
}
