package io.trainyard.node.simulation.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.engine.train.TrainingOutcome;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Many computers send the gradients of large steps, in a run with Muon on pictures. */
@Tag("long")
class LargeStepsTest {
  /** The owner first initialises the whitening, which takes so many seconds. */
  private static final int START = 17;

  private final SharedRun run = new SharedRun();

  @BeforeEach
  void useMuon() {
    run.useMuon(12);
  }

  @Test
  void tenComputersLearnAsWellAsOneAndSooner() {
    SharedRun alone = new SharedRun();
    alone.useMuon(9);
    run.addGuests(9);

    TrainingOutcome.Finished end = run.finish();

    assertThat(run.check.gradients).hasSize(9);
    assertThat(end.test().score().value())
        .isGreaterThan(alone.finish().test().score().value() - 0.03);
    assertThat(run.speedUp()).isGreaterThan(4);
    assertThat(run.countedItems).isEqualTo(end.epochs() * run.training.items());
    assertThat(run.samples).as("statistics of the layers").hasSizeGreaterThan(2);
    assertThat(run.log).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "2, 2"})
  void localStepsGoOnUntilEnoughComputersHelp(int guests, int asked) {
    run.settings = run.settings.withEpochs(6);
    Guest last = run.addGuests(guests).getLast();
    last.lend(false);
    run.at(START + 20, () -> last.lend(true));

    TrainingOutcome.Finished end = run.finish();

    assertThat(run.check.gradients).hasSize(asked);
    assertThat(end.workers()).extracting(WorkerCountChange::workers).endsWith(1 + guests);
    assertThat(run.log).isEmpty();
  }

  @Test
  void aStreamedDatasetAndANetworkWithoutWhiteningTakeLargeStepsToo() {
    run.streams = true;
    run.useMuon(12, "conv 6, batchnorm, relu, globalmaxpool", 8);
    run.addGuests(3);

    TrainingOutcome.Finished end = run.finish();

    assertThat(run.check.gradients).hasSize(3);
    assertThat(run.workOf(run.owner).share()).isBetween(0.15, 0.7);
    assertThat(run.countedItems).isEqualTo(end.epochs() * run.training.items());
    assertThat(run.samples).as("statistics of the layers").hasSizeGreaterThan(2);
    assertThat(run.log).isEmpty();
  }

  @Test
  void nobodyWaitsForComputersThatAreSlowOrLost() {
    // In a shorter run, the slow computer's share would be below the smallest batch.
    run.useMuon(30);
    List<Guest> guests = run.addGuests(11);
    guests.get(3).slowness = 3;
    guests.subList(9, 11).forEach(guest -> guest.lend(false));
    run.at(START + 12, () -> guests.get(0).lend(false));
    run.at(START + 13, () -> guests.get(1).replaceProcess());
    run.at(START + 14, () -> guests.get(2).process.suspend());
    run.at(START + 20, () -> guests.subList(9, 11).forEach(guest -> guest.lend(true)));

    TrainingOutcome.Finished end = run.finish();

    assertThat(run.speedUp()).isGreaterThan(3.5);
    assertThat(run.log).hasSize(2).allMatch(line -> line.endsWith("did not arrive in time"));
    assertThat(end.workers()).extracting(WorkerCountChange::workers).contains(10).endsWith(9);
  }

  @Test
  void aPauseDoesNotLengthenTheWaitForALostComputer() {
    List<Guest> guests = run.addGuests(5);
    run.at(START + 15, () -> run.owner.process.suspend());
    run.at(START + 15, () -> guests.getFirst().replaceProcess());
    run.at(START + 615, () -> run.owner.process.resume());

    run.finish();

    assertThat(run.seconds - 600).isLessThan(run.secondsAlone() / 2.5);
  }

  @Test
  void theOwnerGoesOnAloneWhenAllAreLostAtOnce() {
    run.settings = run.settings.withEpochs(8);
    List<Guest> guests = run.addGuests(5);
    run.at(START + 15, () -> guests.forEach(Guest::replaceProcess));

    assertThat(run.finish().workers())
        .extracting(WorkerCountChange::workers)
        .contains(6)
        .endsWith(1);
  }

  @ParameterizedTest
  @CsvSource({"NaN, its result contained NaN", "huge, its result changed the parameters"})
  void aFaultyGradientIsNeverAdded(String fault, String why) {
    run.settings = run.settings.withEpochs(8);
    run.addGuests(5).getFirst().damage =
        Optional.of(envelope -> SharedFaultsTest.damaged(envelope, fault));

    run.finish();

    assertThat(run.log).singleElement().asString().startsWith("guest-1 does not help: " + why);
  }
}
