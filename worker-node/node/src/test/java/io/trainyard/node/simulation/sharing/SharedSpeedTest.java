package io.trainyard.node.simulation.sharing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.trainyard.contract.run.Bottleneck;
import io.trainyard.contract.run.ComputerWork;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.engine.train.TrainingOutcome;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How much guests shorten a run, when they are released, and what the run says about it. */
@Tag("long")
class SharedSpeedTest {
  private final SharedRun run = new SharedRun();

  @ParameterizedTest
  @CsvSource({"1, 1, 2, 1.7", "1, 1, 100, 1.7", "1, 3, 2, 1.15", "1, 0.33, 2, 3.1", "9, 1, 2, 5"})
  void guestsShortenTheRunByTheirSpeed(int guests, double slowness, long millis, double speedUp) {
    for (Guest guest : run.addGuests(guests)) {
      guest.slowness = slowness;
      guest.delay = Duration.ofMillis(millis);
    }

    TrainingOutcome.Finished end = run.finish();

    assertThat(run.speedUp()).isGreaterThan(speedUp);
    assertThat(end.workers())
        .extracting(WorkerCountChange::workers)
        .isSorted()
        .endsWith(1 + guests);
    assertThat(run.countedItems).isEqualTo(end.epochs() * run.training.items());
    assertThat(run.log).isEmpty();
    assertThat(run.limits()).hasSizeLessThan(run.reports.size() / 4);
    assertThat(run.samples).as("statistics of the layers").hasSizeGreaterThan(2);
    assertSharesAndSavingsAreTrue();
  }

  private void assertSharesAndSavingsAreTrue() {
    double saved = 0;
    for (Guest guest : run.guests()) {
      ComputerWork work = run.workOf(guest);
      assertThat(work.share())
          .isCloseTo((double) guest.trainedItems / run.countedItems, within(0.04));
      saved += Objects.requireNonNull(work.savedSeconds());
    }
    assertThat(saved).isCloseTo(run.secondsAlone() - run.seconds, withinPercentage(20));
  }

  @Test
  void aGuestThatSavesNoTimeIsReleased() {
    run.addGuest().slowness = 60;

    run.finish();

    assertThat(run.speedUp()).isGreaterThan(0.95);
    assertThat(run.log).anyMatch(line -> line.endsWith("the run is no faster with it"));
  }

  @Test
  void aGuestWhoseMessagesTakeTooLongIsReleased() {
    run.addGuest().delay = Duration.ofSeconds(7);

    run.finish();

    assertThat(run.speedUp()).isGreaterThan(0.93);
    assertThat(run.log).singleElement().asString().endsWith("did not arrive in time");
  }

  @Test
  void aCrowdedLinkIsNamedAndUsedByFewer() {
    run.addGuests(9).forEach(Guest::cacheData);
    run.medium.megabits = 1.5;

    run.finish();

    assertThat(run.speedUp()).isGreaterThan(1.5);
    assertThat(run.limits()).contains(Bottleneck.LINK);
    assertThat(run.log).anyMatch(line -> line.contains("no longer helps: its link has"));
  }

  @Test
  void theRunSaysThatGuestsWaitForData() {
    run.addGuests(4);
    run.medium.megabits = 2;

    run.finish();

    assertThat(run.limits()).contains(Bottleneck.DATA);
  }

  @Test
  void aPauseOfTheOwnerIsNotBlamedOnTheLink() {
    run.addGuests(3);
    run.afterEpoch = epoch -> run.owner.thread.sleep(Duration.ofSeconds(epoch == 2 ? 120 : 0));

    run.finish();

    assertThat(run.log).isEmpty();
  }

  /** As in a fine-tuning. After each pause of the owner, a result is ready at once. */
  @Test
  void aTaskMayTakeManySeconds() {
    run.addGuest().slowness = 12;
    run.owner.slowness = 12;
    run.settings = run.settings.withEpochs(3);
    run.afterEpoch = epoch -> run.owner.thread.sleep(Duration.ofSeconds(30));

    run.finish();

    assertThat(run.log).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, SHORT_RUN", "2, ENOUGH_COMPUTERS"})
  void aGuestBeyondTheLimitFetchesNothingAndIsGivenTheReason(int maxWorkers, String reason) {
    run.maxWorkers = maxWorkers;
    run.settings = run.settings.withEpochs(2);
    Guest last = run.addGuests(maxWorkers).get(maxWorkers - 1);

    run.finish();

    assertThat(run.workOf(last).released()).isEqualTo(reason);
    assertThat(last.fetched).isEmpty();
    assertThat(run.log).hasSize(1);
  }
}
