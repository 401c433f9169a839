package io.trainyard.node.helper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.run.ComputerWork;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.EpochReport;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.node.helper.ledger.WorkLedger;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Whole trainings of a small network with a helper, in simulated time. Most are long tests, whose
 * JVM has the fast path.
 */
class AdaptiveHelperCoordinatorTest {
  private static final int ITEMS = 6_400;
  private static final int EPOCHS = 12;
  private static final double SECONDS_ALONE = ITEMS * EPOCHS * (SimulatedLaptop.ITEM_NANOS / 1e9);
  private static final Hyperparameters SETTINGS =
      new Hyperparameters(EPOCHS, 64, 0.01, 5, Map.of("units", List.of(16)));

  private SplitData training = HelperIT.items(ITEMS, 1);
  private SplitData held = HelperIT.items(500, 2);
  private ItemShape shape = ItemShape.of(12);
  private Hyperparameters settings = SETTINGS;
  private SimulatedLaptop laptop = new SimulatedLaptop(job(training));
  private final List<String> log = new ArrayList<>();
  private final WorkLedger ledger = new WorkLedger("desk", worker -> worker, log::add);
  private HelperPredictions predictions = predictionsOfLaptop();
  private long ownSteps;
  private long ownItems;

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"1, 0, 1.85", "1, 100, 1.75", "3, 0, 1.25", "0.33, 0, 3.2"})
  void aHelperShortensTheRunByItsSpeed(double slowness, long millis, double speedUp)
      throws IOException {
    laptop.slowness = slowness;
    laptop.eachWay = Duration.ofMillis(millis);

    TrainingOutcome.Finished end = train(epoch -> {});

    assertThat(SECONDS_ALONE / seconds()).isGreaterThan(speedUp);
    assertThat(end.workers()).extracting(WorkerCountChange::workers).containsExactly(2);
    ComputerWork work = ledger.computers().get(1);
    assertThat(work.share()).isCloseTo(1 - (double) ownItems / ITEMS / EPOCHS, within(0.04));
    assertThat(work.savedSeconds())
        .isBetween(0.65 * (SECONDS_ALONE - seconds()), 1.05 * (SECONDS_ALONE - seconds()));
    assertThat(log).isEmpty();
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"1, 4000, its link has", "30, 0, the run is no faster with it"})
  void aUselessHelperIsReleasedWithTheReasonAndChangesNothing(
      double slowness, long millis, String why) throws IOException {
    laptop.slowness = slowness;
    laptop.eachWay = Duration.ofMillis(millis);

    assertThat(train(epoch -> {}).workers()).isEmpty();

    assertThat(seconds()).isCloseTo(SECONDS_ALONE, within(0.01));
    assertThat(log).singleElement().asString().startsWith("laptop does not help: " + why);
  }

  @Test
  void aClosedLidCostsSecondsAndTheLaptopHelpsAgain() throws IOException {
    TrainingOutcome.Finished end = train(epoch -> laptop.away = epoch == 3 || epoch == 4);

    assertThat(end.workers()).extracting(WorkerCountChange::workers).containsExactly(2, 1, 2);
    assertThat(seconds() - ownItems * (SimulatedLaptop.ITEM_NANOS / 1e9))
        .as("seconds of waiting")
        .isLessThan(3);
    assertThat(ledger.computers().get(1).released()).isNull();
  }

  @Tag("long")
  @Test
  void aHealthyHelperHelpsToTheEndWhileTheLossGoesToZero() throws IOException {
    training = separable(1_280, 1);
    held = separable(500, 2);
    use(shape, 0.01);
    settings = settings.withEpochs(200);

    // After the outage, the laptop has fresh moments, so its steps are far larger than the owner's.
    TrainingOutcome.Finished end = train(epoch -> laptop.away = epoch == 150);

    assertThat(end.trainLoss()).isLessThan(0.001);
    assertThat(end.workers()).extracting(WorkerCountChange::workers).containsExactly(2, 1, 2);
    assertThat(log)
        .satisfiesExactly(
            line -> assertThat(line).endsWith("did not arrive in time"),
            line -> assertThat(line).isEqualTo("laptop helps again"));
  }

  @Tag("long")
  @Test
  void theLaptopIsBackSoonAfterEachOfTenOutages() throws IOException {
    settings = settings.withEpochs(100);
    List<Long> ownAtEpochEnd = new ArrayList<>();

    // Alone, three epochs take 19 s. Of each nine, the laptop is away for the last three.
    train(
        epoch -> {
          ownAtEpochEnd.add(ownItems);
          laptop.away = epoch % 9 >= 6;
        });

    for (int back = 9; back <= 90; back += 9) {
      long inThirdEpoch = ownAtEpochEnd.get(back + 2) - ownAtEpochEnd.get(back + 1);
      assertThat(inThirdEpoch).as("after epoch %s", back).isLessThan(ITEMS * 2 / 3);
    }
    assertThat(log).filteredOn("laptop helps again"::equals).hasSizeGreaterThanOrEqualTo(10);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "NaN, its result contained NaN",
    "huge, its result changed the parameters",
    "cut, its result arrived incomplete",
    "loss, its training loss was far above"
  })
  void theOwnerTrainsOnEachItemOfAWrongResultItself(String fault, String why) throws IOException {
    laptop.damage = envelope -> damaged(envelope, fault);

    train(epoch -> {});

    assertThat(ownItems).isEqualTo(ITEMS * EPOCHS);
    assertThat(log).singleElement().asString().startsWith("laptop does not help: " + why);
    assertThat(ledger.computers().get(1).released()).isEqualTo("UNRELIABLE");
  }

  @Tag("long")
  @Test
  void aHelperPredictsTheItemsOfTheAssessmentAsTheOwnerWould() throws IOException {
    Network network = train(epoch -> {}).network();

    Batch all = network.newBatch(ITEMS);
    try (BatchLoader items = training.inOrder()) {
      items.next(all);
    }
    FloatBuffer ofHelper = FloatBuffer.allocate(3 * ITEMS);
    predictions.of(0, ITEMS).orElseThrow().forEach(ofHelper::put);
    assertThat(ofHelper.array()).containsExactly(network.predict(all), within(1e-5f));
    assertThat(predictions.of(ITEMS - 1, 2)).isEmpty();
  }

  @Tag("long")
  @Test
  void theOwnerDoesNotWaitForThePredictionsOfALostHelper() throws IOException {
    train(epoch -> laptop.away = epoch == EPOCHS);
    double before = seconds();

    assertThat(predictions.of(ITEMS - 1, 1)).isEmpty();
    assertThat(seconds()).isEqualTo(before);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"true, 0.005, 0.55", "true, 0.01, 1", "false, 0.005, 1"})
  void stepsAreMergedOnlyForPicturesAtAModerateRate(boolean pictures, double rate, double steps)
      throws IOException {
    use(pictures ? ItemShape.of(3, 4) : shape, rate);

    long iterations = train(epoch -> {}).iteration();

    assertThat((double) ownSteps / iterations).isCloseTo(steps, within(0.1));
    assertThat(SECONDS_ALONE / seconds()).isGreaterThan(1.85);
    assertThat(log).isEmpty();
  }

  @Tag("long")
  @Test
  void theOwnerTrainsOnEachItemOfALostMergedShard() throws IOException {
    use(ItemShape.of(3, 4), 0.005);
    laptop.damage = envelope -> damaged(envelope, "NaN");

    long iterations = train(epoch -> {}).iteration();

    assertThat(ownItems).isEqualTo(ITEMS * EPOCHS);
    assertThat((double) ownSteps / iterations).as("no half batches").isLessThan(1.05);
  }

  @Tag("long")
  @Test
  void aHelperHelpsAResidualNetworkWithMuonToTheEnd() throws IOException {
    settings =
        new Hyperparameters(
            5,
            64,
            0.01,
            5,
            Map.of(
                "layers",
                "residual(dense 16, batchnorm, relu, dense 12), dense 32, batchnorm, relu",
                "optimizer",
                "muon",
                "schedule",
                "linear"));
    laptop = new SimulatedLaptop(job(training));
    predictions = predictionsOfLaptop();

    assertThat(train(epoch -> {}).workers())
        .extracting(WorkerCountChange::workers)
        .containsExactly(2);
    assertThat(log).isEmpty();
  }

  /** The classes are far apart, so the loss goes to zero. */
  private static SplitData separable(int count, long seed) {
    return HelperIT.items(count, seed, first -> first * 3 / 256 * 127);
  }

  private void use(ItemShape itemShape, double learningRate) {
    shape = itemShape;
    settings = SETTINGS.withLearningRate(learningRate);
    laptop = new SimulatedLaptop(job(training));
    predictions = predictionsOfLaptop();
  }

  private HelperPredictions predictionsOfLaptop() {
    TrainingJob job = job(training);
    return new HelperPredictions(
        laptop, SimulatedLaptop.KEYS, job, HelperPredictions.Wanted.of(job), laptop.clock::get);
  }

  private static MessageEnvelope damaged(MessageEnvelope envelope, String fault) {
    switch (fault) {
      case "NaN" -> ByteBuffer.wrap(envelope.payload()).putFloat(Float.NaN);
      case "huge" -> ByteBuffer.wrap(envelope.payload()).putFloat(100);
      case "loss" ->
          Arrays.fill(
              ((HelperMessage.AdaptiveShardResult) envelope.message()).metrics().losses(), 50);
      default -> {
        return new MessageEnvelope(envelope.message(), Arrays.copyOf(envelope.payload(), 36));
      }
    }
    return envelope;
  }

  private TrainingOutcome.Finished train(IntConsumer afterEpoch) throws IOException {
    TrainingJob job =
        job(
            new SimulatedLaptop.Timed(
                training,
                count -> {
                  ownSteps++;
                  ownItems += count;
                  laptop.clock.addAndGet(count * SimulatedLaptop.ITEM_NANOS);
                }));
    TrainingListener listener =
        new TrainingListener() {
          @Override
          public void epochDone(EpochReport report) {
            afterEpoch.accept(report.epoch());
          }
        };
    try (AdaptiveHelperCoordinator helpers =
        new AdaptiveHelperCoordinator(
            laptop,
            SimulatedLaptop.KEYS,
            job,
            4,
            predictions,
            ledger,
            workers -> {},
            laptop.clock::get)) {
      var end =
          (TrainingOutcome.Finished)
              new Trainer(laptop.clock::get)
                  .train(job, listener, () -> false, SteeringSource.none(), helpers);
      assertThat(end.iteration()).isEqualTo(settings.epochs() * job.iterationsPerEpoch());
      assertThat(end.test().score().value()).isGreaterThan(0.95);
      return end;
    }
  }

  private double seconds() {
    return laptop.clock.get() / 1e9;
  }

  private TrainingJob job(SplitData items) {
    return TrainingJob.of(
        NetworkLayout.of(ModelType.MLP, shape, 3, settings), settings, items, held, held);
  }
}
