package io.trainyard.engine.train.parallel;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.network.NamedParameter;
import io.trainyard.engine.train.PhaseTimer;
import io.trainyard.engine.train.SmallJobs;
import io.trainyard.engine.train.TrainingJob;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RoundTrainerTest {
  private static final Hyperparameters SETTINGS =
      new Hyperparameters(1, 32, 0.01, 5, Map.of("layers", "residual(dense 12, batchnorm), relu"));

  @Test
  void runningVariancesStayPositiveWhateverAHelperSends() throws IOException {
    TrainingJob job = SmallJobs.of(64, SETTINGS);
    Network network = Network.initialise(job.layout(), SETTINGS);
    PhaseTimer timer = new PhaseTimer(() -> 0);
    HelperWorkers helper = new NegativeHelper((int) network.parameterCount());

    try (BatchTrainer batches = new BatchTrainer(network, job.training(), SETTINGS, timer);
        RoundTrainer rounds = new RoundTrainer(network, batches, helper, timer, () -> 0)) {
      rounds.train(
          new Round(1, 0, 2, List.of(0.01, 0.01)), Collections.emptyIterator(), () -> false);
    }

    for (NamedParameter tensor : job.layout().description().tensors()) {
      float[] values =
          network.copyParameters().slice((int) tensor.offset(), (int) tensor.size()).toArray();
      assertThat(IntStream.range(0, values.length).mapToObj(i -> values[i] > 0))
          .as(tensor.name())
          .containsOnly(tensor.name().endsWith("variance"));
    }
  }

  /** Answers with parameters that are all far below zero. */
  private record NegativeHelper(int parameterCount) implements HelperWorkers {
    @Override
    public int refreshAndCountWorkers(int previousCount) {
      return 2;
    }

    @Override
    public int startRound(Round round, NetworkState network) {
      return 1;
    }

    @Override
    public Optional<ShardMetrics> awaitResult(
        int shard, Duration timeout, BooleanSupplier stopped, ParameterSink sink) {
      float[] parameters = new float[parameterCount];
      Arrays.fill(parameters, -100);
      sink.accept(0, parameters, parameterCount);
      return Optional.of(ShardMetrics.ofLosses(new double[2]));
    }
  }
}
