package io.trainyard.node.simulation.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.node.helper.HelperMessage;
import io.trainyard.node.helper.MessageEnvelope;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A lost or faulty guest costs no result, and a healthy one is never taken for faulty. */
class SharedFaultsTest {
  private final SharedRun run = new SharedRun();

  @Test
  void aClosedLidCostsNoTimeAndTheGuestHelpsAgain() {
    run.settings = run.settings.withEpochs(3);
    run.addGuest().closeLid(10, 30);

    TrainingOutcome.Finished end = run.finish();

    assertThat(end.workers()).extracting(WorkerCountChange::workers).containsExactly(2, 1, 2);
    assertThat(run.seconds).isLessThan(20 + 0.6 * (run.secondsAlone() - 15));
    assertReleasedOnceForBeingLate();
  }

  private void assertReleasedOnceForBeingLate() {
    assertThat(run.log)
        .satisfiesExactly(
            line -> assertThat(line).endsWith("did not arrive in time"),
            line -> assertThat(line).isEqualTo("guest-1 helps again"));
  }

  @Tag("long")
  @Test
  void aGuestIsBackSoonAfterEachOfTenOutages() {
    run.settings = run.settings.withEpochs(22);
    Guest guest = run.addGuest();
    List<Long> trained = new ArrayList<>();
    for (int outage = 0; outage < 10; outage++) {
      guest.closeLid(40 * outage + 5, 40 * outage + 25);
      run.at(40 * outage + 36, () -> trained.add(guest.trainedItems));
      run.at(40 * outage + 44, () -> trained.add(guest.trainedItems));
    }

    run.finish();

    for (int outage = 0; outage < 10; outage++) {
      assertThat(trained.get(2 * outage + 1) - trained.get(2 * outage))
          .as("after outage %s", outage)
          .isGreaterThan(1_000);
    }
  }

  @Tag("long")
  @Test
  void threeOfTenLeaveTwoJoinAndOneIsSlow() {
    run.settings = run.settings.withEpochs(10);
    List<Guest> guests = run.addGuests(11);
    guests.get(3).slowness = 3;
    guests.subList(9, 11).forEach(guest -> guest.lend(false));
    run.at(12, () -> guests.get(0).lend(false));
    run.at(13, () -> guests.get(1).replaceProcess());
    run.at(14, () -> guests.get(2).process.suspend());
    run.at(20, () -> guests.subList(9, 11).forEach(guest -> guest.lend(true)));

    TrainingOutcome.Finished end = run.finish();

    assertThat(run.speedUp()).isGreaterThan(4);
    assertThat(end.workers()).extracting(WorkerCountChange::workers).contains(10).endsWith(9);
    assertThat(run.log).hasSize(2).allMatch(line -> line.endsWith("did not arrive in time"));
    assertThat(run.usesOfItems().getMin()).as("no part is forgotten").isGreaterThan(6);
  }

  @Tag("long")
  @Test
  void aGuestThatRestartsHelpsAgainWithoutBeingLate() {
    run.settings = run.settings.withEpochs(3);
    run.at(10, run.addGuest()::restart);

    run.finish();

    assertThat(run.speedUp()).isGreaterThan(1.6);
    assertThat(run.log).isEmpty();
  }

  @Tag("long")
  @Test
  void aHealthyGuestHelpsToTheEndWhileTheLossGoesToZero() {
    run.training = Examples.separable(1_280, SharedRun.PART_SIZE);
    run.validation = Examples.separable(100, SharedRun.PART_SIZE);
    run.test = run.validation;
    run.settings = SharedRun.settings(100, Map.of("units", List.of(16)));
    // After the outage, the guest has fresh moments, so its steps are far larger than the owner's.
    run.addGuest().closeLid(200, 230);

    assertThat(run.finish().trainLoss()).isLessThan(0.002);
    assertReleasedOnceForBeingLate();
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "NaN, its result contained NaN",
    "huge, its result changed the parameters",
    "cut, its result arrived incomplete",
    "loss, its training loss was far above"
  })
  void aFaultyResultIsNeverMerged(String fault, String why) {
    run.settings = run.settings.withEpochs(3);
    Guest guest = run.addGuest();
    // So its first result arrives before the owner has one to compare it with.
    guest.slowness = 0.2;
    guest.damage = Optional.of(envelope -> damaged(envelope, fault));

    run.finish();

    assertThat(run.owner.trainedItems).isGreaterThanOrEqualTo(3 * run.training.items());
    assertThat(run.speedUp()).isGreaterThan(0.93);
    assertThat(run.log).singleElement().asString().startsWith("guest-1 does not help: " + why);
    assertThat(run.workOf(guest).released()).isEqualTo("UNRELIABLE");
  }

  static MessageEnvelope damaged(MessageEnvelope envelope, String fault) {
    if (!(envelope.message() instanceof HelperMessage.TaskResult result)) {
      return envelope;
    }
    byte[] delta = envelope.payload();
    // The scale of the first group follows the first byte.
    switch (fault) {
      case "NaN" -> ByteBuffer.wrap(delta).putFloat(1, Float.NaN);
      case "huge" -> ByteBuffer.wrap(delta).putFloat(1, 10_000);
      case "loss" -> Arrays.fill(result.metrics().losses(), 50);
      default -> delta = Arrays.copyOf(delta, 36);
    }
    return new MessageEnvelope(result, delta);
  }
}
