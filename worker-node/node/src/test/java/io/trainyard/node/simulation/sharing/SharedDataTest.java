package io.trainyard.node.simulation.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.engine.train.TrainingOutcome;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which data guests fetch, and that every kind of dataset is learned. */
@Tag("long")
class SharedDataTest {
  private final SharedRun run = new SharedRun();

  @Test
  void nineGuestsFetchAboutOneCopyAndHelpAfterTheirFirstParts() {
    run.addGuests(9);
    run.medium.megabits = 30;

    run.finish();

    long parts = (run.training.items() + run.test.items()) / SharedRun.PART_SIZE;
    assertThat(run.guests().stream().mapToLong(guest -> guest.fetched.size()).sum())
        .isBetween(parts / 2, parts * 3 / 2);
    assertThat(run.guests()).extracting(guest -> guest.fetchedBeforeFirstTask).containsOnly(1);
    assertItemsAreUsedEvenly();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "parts that are far smaller than a task, 6400, 20,   2,   1000",
    "a last part and a last batch of 3,      6403, 800,  100, 1000",
    "a single part,                          6400, 6400, 100, 1000",
    "room for two parts,                     6400, 200,  100, 2"
  })
  void allItemsAreUsedAboutEquallyOften(
      String name, int items, int partSize, double megabits, int capacity) {
    run.training = Examples.mixed(items, partSize);
    run.test = Examples.mixed(500, partSize);
    run.medium.megabits = megabits;
    run.addGuests(2).forEach(guest -> guest.capacity = capacity);

    TrainingOutcome.Finished end = run.finish();

    assertThat(run.countedItems).isEqualTo((long) end.epochs() * items);
    assertThat(run.guests())
        .allMatch(guest -> guest.trainedItems > items / 2 && guest.mostHeldParts <= 2 * capacity);
    assertThat(run.log).isEmpty();
    assertItemsAreUsedEvenly();
  }

  private void assertItemsAreUsedEvenly() {
    IntSummaryStatistics uses = run.usesOfItems();
    assertThat((double) uses.getMin()).as("%s", uses).isGreaterThan(uses.getAverage() - 3);
    assertThat((double) uses.getMax()).as("%s", uses).isLessThan(uses.getAverage() + 3);
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 8})
  void dataThatIsSortedByClassIsLearned(int capacity) {
    run.training = Examples.sortedByClass(6_400, SharedRun.PART_SIZE);
    run.addGuests(3).forEach(guest -> guest.capacity = capacity);

    assertThat(run.finish().test().score().value()).isGreaterThan(0.87);
    assertThat(run.speedUp()).isGreaterThan(2);
    assertThat(run.log).isEmpty();
  }

  @Test
  void anOwnerThatStreamsItsDataGetsHelp() {
    run.streams = true;
    run.addGuests(3);

    run.finish();

    assertThat(run.speedUp()).isGreaterThan(2.7);
    assertThat(run.log).isEmpty();
  }

  @Test
  void aGuestTrainsWithTheOwnersClassWeights() {
    run.training = Examples.imbalanced(6_400, SharedRun.PART_SIZE);
    run.settings = SharedRun.settings(4, Map.of("units", List.of(16), "classWeights", "balanced"));
    Guest guest = run.addGuest();

    float[] weights = run.finish().network().classWeights().orElseThrow();

    assertThat(weights[1]).isGreaterThan(5 * weights[0]);
    assertThat(Objects.requireNonNull(guest.network).classWeights().orElseThrow())
        .isEqualTo(weights);
    assertThat(run.log).isEmpty();
  }

  @Test
  void aGuestHelpsAResidualNetworkWithMuonToTheEnd() {
    String layers = "residual(dense 16, batchnorm, relu, dense 12), dense 32, batchnorm, relu";
    run.settings =
        SharedRun.settings(4, Map.of("layers", layers, "optimizer", "muon", "schedule", "linear"));
    run.addGuest();

    assertThat(run.finish().workers()).extracting(WorkerCountChange::workers).containsExactly(2);
    assertThat(run.log).isEmpty();
  }
}
