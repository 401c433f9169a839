package io.trainyard.node.simulation.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.run.Bottleneck;
import io.trainyard.contract.run.ComputerWork;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.BenchmarkDataset;
import io.trainyard.engine.train.EpochReport;
import io.trainyard.engine.train.HyperparameterRequest;
import io.trainyard.engine.train.RunningTraining;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.TrainingPhase;
import io.trainyard.engine.train.TrainingSnapshot;
import io.trainyard.engine.train.merging.LargeSteps;
import io.trainyard.engine.train.parallel.BatchMetrics;
import io.trainyard.engine.train.parallel.HelperWorkers;
import io.trainyard.node.helper.ExchangeKeys;
import io.trainyard.node.helper.RunToHelp;
import io.trainyard.node.helper.adaptive.AdaptiveHelperCoordinator;
import io.trainyard.node.helper.adaptive.HelperPredictions;
import io.trainyard.node.helper.ledger.WorkLedger;
import io.trainyard.node.simulation.VirtualTime;
import io.trainyard.store.cache.WorkerExchange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A run with its owner and its guests. A test changes the fields, and then calls {@link #finish}.
 */
final class SharedRun {
  static final int PART_SIZE = 200;

  private static final Duration LIMIT = Duration.ofHours(1);

  final VirtualTime time = new VirtualTime();
  final Medium medium = new Medium(time);
  final ProtocolCheck check = new ProtocolCheck();
  private final Map<String, Guest> guests = new TreeMap<>();
  final SimulatedRedis redis = new SimulatedRedis(time, medium, check, guests);
  final Computer owner = new Computer("desk", time);

  InMemorySplitData training = Examples.mixed(6_400, PART_SIZE);
  InMemorySplitData validation = Examples.mixed(200, PART_SIZE);
  InMemorySplitData test = Examples.mixed(500, PART_SIZE);
  Hyperparameters settings = settings(6, Map.of("units", List.of(16), "schedule", "linear"));
  boolean streams;
  int maxWorkers = 10;
  boolean stopRequested;
  List<HyperparameterRequest> steering = List.of();
  IntConsumer afterEpoch = epoch -> {};
  Consumer<TrainingPhase> beforePhase = phase -> {};

  final List<String> log = new ArrayList<>();
  final List<RunWorkers> reports = new ArrayList<>();
  final List<EpochReport> epochs = new ArrayList<>();
  final List<NetworkSample> samples = new ArrayList<>();
  final WorkLedger ledger = new WorkLedger(owner.name, worker -> worker, log::add);

  /** The items of the batches that all attempts have counted. */
  long countedItems;

  /** The time from the first attempt's start to the end of the last epoch's training. */
  double seconds;

  private ModelType model = ModelType.MLP;
  private ItemShape shape = Examples.SHAPE;
  private int classes = Examples.CLASSES;
  private int attempt;
  private @Nullable HelperPredictions predictions;
  private @Nullable TrainingSnapshot checkpoint;
  private @Nullable TrainingOutcome outcome;

  static Hyperparameters settings(int epochs, Map<String, Object> others) {
    return new Hyperparameters(epochs, 64, 0.01, 5, others);
  }

  Guest addGuest() {
    Guest guest = new Guest("guest-" + (guests.size() + 1), this);
    guests.put(guest.name, guest);
    return guest;
  }

  List<Guest> addGuests(int count) {
    return Stream.generate(this::addGuest).limit(count).toList();
  }

  List<Guest> guests() {
    return List.copyOf(guests.values());
  }

  void at(double second, Runnable event) {
    time.after(Duration.ofNanos(Math.round(second * 1e9) - time.now()), event);
  }

  /** Makes the items tiny pictures, which a convolution learns with Muon. */
  void useMuon(int epochs) {
    useMuon(epochs, "whiten, relu, conv 6, batchnorm, relu, globalmaxpool", 7);
  }

  /** The side should be the smallest with which the layers suit large steps. */
  void useMuon(int epochs, String layers, int side) {
    model = ModelType.CNN;
    shape = ItemShape.of(side, side, 1);
    training = Examples.pictures(shape, (int) training.items(), PART_SIZE);
    validation = Examples.pictures(shape, 200, PART_SIZE);
    test = Examples.pictures(shape, 500, PART_SIZE);
    settings =
        settings(epochs, Map.of("layers", layers, "optimizer", "muon", "schedule", "linear"));
    assertThat(LargeSteps.suit(layout(), settings)).as("suits large steps").isTrue();
  }

  void use(BenchmarkDataset data, TrainingSpec spec) {
    model = spec.model();
    settings = spec.hyperparameters();
    shape = data.shape();
    classes = data.classes();
    training = data.training();
    validation = data.validation();
    test = data.test();
  }

  NetworkLayout layout() {
    return NetworkLayout.of(model, shape, classes, settings);
  }

  Optional<RunToHelp> toHelp() {
    TrainingSpec spec = TrainingSpec.of(model, "data", settings, null, List.of(), null);
    return Optional.of(new RunToHelp("run", attempt, spec, "data")).filter(any -> outcome == null);
  }

  /** Trains to the end, and checks what must hold for every run. */
  TrainingOutcome.Finished finish() {
    TrainingOutcome.Finished end = (TrainingOutcome.Finished) train();
    assertThat(end.iteration()).isEqualTo(end.epochs() * iterationsPerEpoch());
    assertThat(end.test().score().value()).as("accuracy").isGreaterThan(0.8);
    return end;
  }

  /** Starts an attempt from the last checkpoint, and returns when the run has an outcome. */
  TrainingOutcome train() {
    startAttempt();
    assertThat(time.advanceUntil(() -> outcome != null, LIMIT)).as("the run ends").isTrue();
    // This also ends the guests' threads.
    guests().forEach(guest -> guest.process.resume());
    time.advance(Duration.ofSeconds(30));
    assertThat(guests()).allMatch(guest -> guest.openDatasets == 0, "has freed its data");
    return Objects.requireNonNull(outcome);
  }

  /** Kills the owner, which then resumes from its last checkpoint. */
  void restartOwner() {
    if (outcome == null) {
      owner.replaceProcess();
      startAttempt();
    }
  }

  private void startAttempt() {
    outcome = null;
    ExchangeKeys keys = new ExchangeKeys("run", ++attempt);
    owner.thread.execute(() -> {
      try {
        outcome = runAttempt(job(), keys, redis.connect(owner));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }

  private TrainingJob job() {
    SplitData items = streams ? owner.streamed(training) : owner.inMemory(training);
    TrainingJob job =
        TrainingJob.of(layout(), settings, items, owner.streamed(validation), owner.streamed(test));
    return checkpoint == null ? job : job.resumingFrom(checkpoint, List.of());
  }

  private TrainingOutcome runAttempt(TrainingJob job, ExchangeKeys keys, WorkerExchange exchange)
      throws IOException {
    predictions =
        new HelperPredictions(exchange, keys, HelperPredictions.Wanted.of(job), time::now);
    try (AdaptiveHelperCoordinator helpers =
        new AdaptiveHelperCoordinator(
            exchange, keys, job, maxWorkers, predictions, ledger, reports::add, time::now)) {
      HelperWorkers workers = HelperWorkers.of(check.around(helpers));
      TrainingOutcome end =
          new Trainer(time::now)
              .train(job, new Listener(), () -> stopRequested, () -> steering, workers);
      if (end instanceof TrainingOutcome.Stopped stopped) {
        checkpoint = stopped.training().copyState();
      }
      return end;
    }
  }

  HelperPredictions predictions() {
    return Objects.requireNonNull(predictions);
  }

  long iterationsPerEpoch() {
    return (training.items() + settings.batchSize() - 1) / settings.batchSize();
  }

  /** Returns what {@link #seconds} would be without guests. */
  double secondsAlone() {
    long trainingNanos =
        iterationsPerEpoch() * Computer.STEP_NANOS + training.items() * Computer.ITEM_NANOS;
    long validationNanos = validation.items() * Computer.ITEM_NANOS / 3;
    return (settings.epochs() * (trainingNanos + validationNanos) - validationNanos) / 1e9;
  }

  double speedUp() {
    return secondsAlone() / seconds;
  }

  /** Returns how often each item was part of a task. The owner's whole batches are not counted. */
  IntSummaryStatistics usesOfItems() {
    List<Computer> all = Stream.concat(Stream.of(owner), guests().stream()).toList();
    return IntStream.range(0, (int) training.items())
        .map(item -> all.stream().mapToInt(each -> each.uses.getOrDefault(item, 0)).sum())
        .summaryStatistics();
  }

  List<String> limits() {
    return reports.stream()
        .map(RunWorkers::limit)
        .filter(Objects::nonNull)
        .map(Bottleneck::code)
        .toList();
  }

  ComputerWork workOf(Computer computer) {
    return ledger.computers().stream()
        .filter(work -> work.computer().equals(computer.name))
        .findFirst()
        .orElseThrow();
  }

  private final class Listener implements TrainingListener {
    @Override
    public void phaseStarted(TrainingPhase phase) {
      beforePhase.accept(phase);
    }

    @Override
    public void batchDone(BatchMetrics batch) {
      countedItems += batch.items();
      seconds = time.now() / 1e9;
    }

    @Override
    public boolean wantsLayerStatistics() {
      return true;
    }

    @Override
    public void layersMeasured(NetworkSample sample) {
      samples.add(sample);
    }

    @Override
    public void epochDone(EpochReport report) {
      epochs.add(report);
      afterEpoch.accept(report.epoch());
    }

    @Override
    public void checkpointPossible(RunningTraining running, boolean epochEnded) {
      if (epochEnded) {
        checkpoint = running.copyState();
      }
    }
  }
}
