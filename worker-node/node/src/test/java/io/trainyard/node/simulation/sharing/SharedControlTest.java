package io.trainyard.node.simulation.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.engine.train.EpochReport;
import io.trainyard.engine.train.HyperparameterRequest;
import io.trainyard.engine.train.SteerableHyperparameter;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.TrainingPhase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Steering, stopping and resuming a run while guests train. */
@Tag("long")
class SharedControlTest {
  private final SharedRun run = new SharedRun();
  private final List<Guest> guests = run.addGuests(2);

  @Test
  void guestsReturnIfEpochsAreAddedDuringTheLastValidation() {
    run.settings = run.settings.withEpochs(2);
    List<Long> trainedBefore = new ArrayList<>();
    run.beforePhase =
        phase -> {
          if (phase == TrainingPhase.VALIDATE && run.epochs.size() == 1) {
            steer(SteerableHyperparameter.EPOCHS, 4);
            trainedBefore.add(guests.get(0).trainedItems);
          }
        };

    assertThat(run.finish().epochs()).isEqualTo(4);
    assertThat(guests.get(0).trainedItems - trainedBefore.get(0))
        .isGreaterThan(run.training.items() / 3);
    assertThat(run.log).isEmpty();
  }

  @Test
  void fewerEpochsEndTheRunAfterTheCurrentOne() {
    run.afterEpoch =
        epoch ->
            run.at(
                run.seconds + (epoch == 2 ? 3 : 1_000),
                () -> steer(SteerableHyperparameter.EPOCHS, 1));

    assertThat(run.finish().epochs()).isEqualTo(3);
  }

  @Test
  void aSteeredLearningRateReachesTheGuests() {
    run.settings = SharedRun.settings(3, Map.of("units", List.of(16), "schedule", "constant"));
    List<Double> rates = new ArrayList<>();
    run.afterEpoch =
        epoch -> {
          rates.add(Objects.requireNonNull(guests.get(0).network).learningRate());
          steer(SteerableHyperparameter.LEARNING_RATE, 0.001);
        };

    run.finish();

    assertThat(rates.get(1)).isLessThan(rates.get(0) / 5);
  }

  @Test
  void earlyStoppingEndsTheRunWithItsBestNetwork() {
    run.settings = SharedRun.settings(40, Map.of("units", List.of(16), "patience", 1));
    run.test = run.validation;

    TrainingOutcome.Finished end = run.finish();

    assertThat(end.epochs()).isLessThan(40);
    assertThat(end.test().score()).isEqualTo(end.best().orElseThrow().score());
  }

  @ParameterizedTest
  @EnumSource(names = {"TRAIN", "VALIDATE"})
  void aStoppedRunResumesWithItsGuests(TrainingPhase stoppedIn) {
    run.settings = run.settings.withEpochs(4);
    run.validation = Examples.mixed(2_000, SharedRun.PART_SIZE);
    run.beforePhase =
        phase -> {
          if (phase == stoppedIn && run.epochs.size() == 1) {
            run.at(run.time.now() / 1e9 + 2, () -> run.stopRequested = true);
          }
        };
    assertThat(run.train()).isInstanceOf(TrainingOutcome.Stopped.class);
    assertThat(run.epochs).hasSize(1);
    long trainedBefore = guests.get(0).trainedItems;
    run.beforePhase = phase -> {};
    run.stopRequested = false;

    run.finish();

    assertThat(run.countedItems).isEqualTo(4 * run.training.items());
    assertThat(run.epochs).extracting(EpochReport::epoch).containsExactly(1, 2, 3, 4);
    assertThat(guests.get(0).trainedItems - trainedBefore).isGreaterThan(run.training.items() / 2);
  }

  private void steer(SteerableHyperparameter key, double value) {
    run.steering = List.of(new HyperparameterRequest(key, value, 1));
  }
}
