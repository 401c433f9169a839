package io.trainyard.node.helper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.run.ComputerWork;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.ItemStream;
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
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Whole trainings of a small network with a helper, in simulated time. Most are long tests, whose
 * JVM has the fast path.
 */
class AdaptiveHelpersTest {
  private static final int ITEMS = 6_400;
  private static final int EPOCHS = 12;
  private static final double SECONDS_ALONE = ITEMS * EPOCHS * (SimulatedLaptop.ITEM_NANOS / 1e9);
  private static final Hyperparameters SETTINGS =
      new Hyperparameters(EPOCHS, 64, 0.01, 5, Map.of("units", List.of(16)));
  private static final SplitData TRAINING = HelperIT.items(ITEMS, 1);

  private ItemShape shape = ItemShape.of(12);
  private Hyperparameters settings = SETTINGS;
  private SimulatedLaptop laptop = new SimulatedLaptop(job(TRAINING));
  private final List<String> log = new ArrayList<>();
  private final WorkLedger ledger = new WorkLedger("desk", worker -> worker, log::add);
  private HelperAnswers answers = answersOfLaptop();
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
  @ParameterizedTest
  @ValueSource(strings = {"NaN", "huge", "cut", "loss"})
  void theOwnerLearnsEachItemOfAWrongResultItself(String fault) throws IOException {
    laptop.damage = parcel -> damaged(parcel, fault);

    train(epoch -> {});

    assertThat(ownItems).isEqualTo(ITEMS * EPOCHS);
    assertThat(log)
        .containsExactly("laptop does not help: its results were missing, late or wrong");
  }

  @Tag("long")
  @Test
  void aHelperAnswersTheItemsOfTheAssessmentAsTheOwnerWould() throws IOException {
    Network network = train(epoch -> {}).network();

    Batch all = network.newBatch(ITEMS);
    try (ItemStream items = TRAINING.inOrder()) {
      items.next(all);
    }
    FloatBuffer ofHelper = FloatBuffer.allocate(3 * ITEMS);
    answers.of(0, ITEMS).orElseThrow().forEach(ofHelper::put);
    assertThat(ofHelper.array()).containsExactly(network.predict(all), within(1e-5f));
    assertThat(answers.of(ITEMS - 1, 2)).isEmpty();
  }

  @Tag("long")
  @Test
  void theOwnerDoesNotWaitForTheAnswersOfALostHelper() throws IOException {
    train(epoch -> laptop.away = epoch == EPOCHS);
    double before = seconds();

    assertThat(answers.of(ITEMS - 1, 1)).isEmpty();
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
  void theOwnerLearnsEachItemOfALostMergedShare() throws IOException {
    use(ItemShape.of(3, 4), 0.005);
    laptop.damage = parcel -> damaged(parcel, "NaN");

    long iterations = train(epoch -> {}).iteration();

    assertThat(ownItems).isEqualTo(ITEMS * EPOCHS);
    assertThat((double) ownSteps / iterations).as("no half batches").isLessThan(1.05);
  }

  private void use(ItemShape itemShape, double learningRate) {
    shape = itemShape;
    settings = SETTINGS.withLearningRate(learningRate);
    laptop = new SimulatedLaptop(job(TRAINING));
    answers = answersOfLaptop();
  }

  private HelperAnswers answersOfLaptop() {
    TrainingJob job = job(TRAINING);
    return new HelperAnswers(
        laptop, SimulatedLaptop.KEYS, job, HelperAnswers.Wanted.of(job), laptop.clock::get);
  }

  private static Parcel damaged(Parcel parcel, String fault) {
    switch (fault) {
      case "NaN" -> ByteBuffer.wrap(parcel.payload()).putFloat(Float.NaN);
      case "huge" -> ByteBuffer.wrap(parcel.payload()).putFloat(100);
      case "loss" -> Arrays.fill(((HelperMessage.Changed) parcel.message()).losses(), 50);
      default -> {
        return new Parcel(parcel.message(), Arrays.copyOf(parcel.payload(), 36));
      }
    }
    return parcel;
  }

  private TrainingOutcome.Finished train(IntConsumer afterEpoch) throws IOException {
    TrainingJob job =
        job(
            new SimulatedLaptop.Timed(
                TRAINING,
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
    try (AdaptiveHelpers helpers =
        new AdaptiveHelpers(
            laptop,
            SimulatedLaptop.KEYS,
            job,
            4,
            answers,
            ledger,
            workers -> {},
            laptop.clock::get)) {
      var end =
          (TrainingOutcome.Finished)
              new Trainer(laptop.clock::get)
                  .train(job, listener, () -> false, SteeringSource.none(), helpers);
      assertThat(end.iteration()).isEqualTo(EPOCHS * job.iterationsPerEpoch());
      assertThat(end.test().score().value()).isGreaterThan(0.95);
      return end;
    }
  }

  private double seconds() {
    return laptop.clock.get() / 1e9;
  }

  private TrainingJob job(SplitData training) {
    SplitData held = HelperIT.items(500, 2);
    return TrainingJob.of(
        NetworkLayout.of(ModelType.MLP, shape, 3, settings), settings, training, held, held);
  }
}
