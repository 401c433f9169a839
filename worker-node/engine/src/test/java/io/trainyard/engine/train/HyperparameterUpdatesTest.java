package io.trainyard.engine.train;

import static io.trainyard.engine.train.SteerableHyperparameter.EPOCHS;
import static io.trainyard.engine.train.SteerableHyperparameter.LEARNING_RATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.Hyperparameters;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HyperparameterUpdatesTest {
  private static final Set<SteerableHyperparameter> ALL =
      EnumSet.allOf(SteerableHyperparameter.class);
  private static final Hyperparameters ASKED = Hyperparameters.of(3, 32, 0.001, 5);
  private List<HyperparameterRequest> wanted = List.of();

  @Test
  void appliesEachRequestOnce() {
    HyperparameterUpdates updates = updates(List.of(), List.of());
    wanted = List.of(rate(0.01, 7));

    assertThat(updates.applyDue(ALL, 4, 1))
        .containsExactly(new AppliedSteering(rate(0.01, 7), 0.01, 4));
    assertThat(updates.applyDue(ALL, 5, 1)).isEmpty();
    assertThat(updates.hyperparameters().learningRate()).isEqualTo(0.01);
  }

  @Test
  void appliesOnlyTheRequestWithTheHighestOffset() {
    HyperparameterUpdates updates = updates(List.of(), List.of());
    wanted = List.of(rate(0.01, 7), rate(0.02, 9), rate(0.03, 8));

    assertThat(updates.applyDue(ALL, 4, 1))
        .extracting(AppliedSteering::value)
        .containsExactly(0.02);
    wanted = List.of(rate(0.03, 8));
    assertThat(updates.applyDue(ALL, 5, 1)).isEmpty();
  }

  @Test
  void appliesRequestsForDifferentHyperparameters() {
    HyperparameterUpdates updates = updates(List.of(), List.of());
    wanted = List.of(rate(0.01, 9), epochs(5, 7));

    assertThat(updates.applyDue(ALL, 4, 1)).hasSize(2);

    assertThat(updates.hyperparameters()).isEqualTo(Hyperparameters.of(5, 32, 0.01, 5));
    assertThat(updates.applied()).hasSize(2);
  }

  @Test
  void doesNotGoBelowTheEpochsBegun() {
    HyperparameterUpdates updates = updates(List.of(), List.of());
    wanted = List.of(epochs(1, 7));

    assertThat(updates.applyDue(ALL, 20, 2))
        .containsExactly(new AppliedSteering(epochs(1, 7), 2, 20));
    assertThat(updates.hyperparameters().epochs()).isEqualTo(2);
  }

  @Test
  void appliesARecordedRequestAtItsIteration() {
    HyperparameterUpdates updates =
        updates(List.of(), List.of(AppliedSteering.recorded(rate(0.01, 7), 12)));
    wanted = List.of(rate(0.01, 7));

    assertThat(updates.applyDue(ALL, 11, 1)).isEmpty();
    assertThat(updates.applyDue(ALL, 12, 1))
        .extracting(AppliedSteering::iteration)
        .containsExactly(12L);
  }

  @Test
  void skipsARecordedRequestThatALaterOneReplaced() {
    HyperparameterUpdates updates =
        updates(List.of(), List.of(AppliedSteering.recorded(rate(0.01, 7), 12)));
    wanted = List.of(rate(0.02, 8));

    assertThat(updates.applyDue(ALL, 11, 1))
        .extracting(AppliedSteering::value)
        .containsExactly(0.02);
    assertThat(updates.applyDue(ALL, 12, 1)).isEmpty();
    assertThat(updates.hyperparameters().learningRate()).isEqualTo(0.02);
  }

  @Test
  void skipsRequestsThatTheStateContains() {
    AppliedSteering contained = new AppliedSteering(rate(0.01, 7), 0.01, 3);
    HyperparameterUpdates updates = updates(List.of(contained), List.of(contained));
    wanted = List.of(rate(0.01, 7));

    assertThat(updates.hyperparameters().learningRate()).isEqualTo(0.01);
    assertThat(updates.applyDue(ALL, 6, 1)).isEmpty();
    assertThat(updates.applied()).containsExactly(contained);
  }

  @Test
  void appliesOnlyTheHyperparametersThatMayChangeNow() {
    HyperparameterUpdates updates = updates(List.of(), List.of());
    wanted = List.of(rate(0.01, 7));

    assertThat(updates.applyDue(EnumSet.of(EPOCHS), 9, 1)).isEmpty();
    assertThat(updates.applyDue(EnumSet.of(LEARNING_RATE), 9, 1)).hasSize(1);
  }

  @Test
  void rejectsValuesOutOfBounds() {
    for (double value : new double[] {0, -1, Double.NaN, 11, Double.POSITIVE_INFINITY}) {
      assertThatThrownBy(() -> rate(value, 1)).isInstanceOf(TrainyardException.class);
    }
    for (double value : new double[] {0, 2.5, 10_001, Double.NaN, 1e300}) {
      assertThatThrownBy(() -> epochs(value, 1))
          .isInstanceOf(TrainyardException.class)
          .hasMessageContaining("epochs");
    }
  }

  private HyperparameterUpdates updates(
      List<AppliedSteering> contained, List<AppliedSteering> recorded) {
    return new HyperparameterUpdates(ASKED, contained, recorded, () -> wanted);
  }

  private static HyperparameterRequest rate(double value, long offset) {
    return new HyperparameterRequest(LEARNING_RATE, value, offset);
  }

  private static HyperparameterRequest epochs(double value, long offset) {
    return new HyperparameterRequest(EPOCHS, value, offset);
  }
}
