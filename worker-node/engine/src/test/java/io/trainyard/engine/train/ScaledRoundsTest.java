package io.trainyard.engine.train;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.LocalHelpers.Behaviour;
import io.trainyard.engine.train.parallel.HelperWorkers;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole trainings with Muon on a fixed number of workers. */
class ScaledRoundsTest {
  private static final int WORKERS = 10;
  private static final double RATE = 0.001;

  private final Trainer trainer = new Trainer(System::nanoTime);
  private final TrainingJob scaled =
      SmallJobs.of(
          2400,
          new Hyperparameters(
              2, 80, RATE, 5, Map.of("layers", "dense 24, batchnorm, relu", "optimizer", "muon")));

  @Test
  void tenWorkersReachTheLossOfOne() throws IOException {
    double alone = train(scaled, HelperWorkers.NONE).test().loss();

    double now = train(scaled, helpers(scaled, Behaviour.TAKES_NOTHING)).test().loss();

    // With plain averaging, their loss would be higher than that of one worker.
    assertThat(now).isLessThan(alone);
  }

  @Test
  void theModelIsTheSameWhoeverTrainsAShard() throws IOException {
    LocalHelpers mixed =
        helpers(scaled, Behaviour.BREAKS_OFF, Behaviour.NEVER_ANSWERS, Behaviour.ANSWERS);

    assertThat(state(scaled, mixed))
        .isEqualTo(state(scaled, helpers(scaled, Behaviour.TAKES_NOTHING)));
  }

  @Test
  void largeStepsLearnAsWellAsOneWorkerWhoeverComputesAGradient() throws IOException {
    // The last round of an epoch has fewer items than workers.
    TrainingJob job = SmallJobs.ofPictures(2_003, 6);
    LocalHelpers mixed =
        helpers(
            job,
            Behaviour.ANSWERS,
            Behaviour.BREAKS_OFF,
            Behaviour.NEVER_ANSWERS,
            Behaviour.ANSWERS);

    TrainingOutcome.Finished shared = train(job, mixed);

    assertThat(mixed.rounds.stream().skip(1)).isNotEmpty().allMatch(it -> it.round().gradients());
    assertThat(shared.network().copyState())
        .isEqualTo(state(job, helpers(job, Behaviour.TAKES_NOTHING)));
    assertThat(shared.test().score().value())
        .isGreaterThan(train(job, HelperWorkers.NONE).test().score().value() - 0.03);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 150, 420})
  void aStopWithinARoundDoesNotChangeTheModel(int stopChecks) throws IOException {
    AtomicInteger checks = new AtomicInteger();
    var stopped =
        (TrainingOutcome.Stopped)
            trainer.train(
                scaled,
                new TrainingListener() {},
                () -> checks.incrementAndGet() >= stopChecks,
                SteeringSource.none(),
                helpers(scaled, Behaviour.TAKES_NOTHING));

    TrainingJob rest = scaled.resumingFrom(stopped.training().copyState(), List.of());

    assertThat(state(rest, helpers(rest, Behaviour.TAKES_NOTHING)))
        .isEqualTo(state(scaled, helpers(scaled, Behaviour.TAKES_NOTHING)));
  }

  private static LocalHelpers helpers(TrainingJob job, Behaviour... behaviours) {
    return new LocalHelpers(job, round -> WORKERS, List.of(behaviours));
  }

  private NetworkState state(TrainingJob job, HelperWorkers helpers) throws IOException {
    return train(job, helpers).network().copyState();
  }

  private TrainingOutcome.Finished train(TrainingJob job, HelperWorkers helpers)
      throws IOException {
    return (TrainingOutcome.Finished)
        trainer.train(job, new TrainingListener() {}, () -> false, SteeringSource.none(), helpers);
  }
}
