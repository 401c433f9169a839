package io.trainyard.node.helper;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.PhaseTimer;
import io.trainyard.engine.train.parallel.BatchTrainer;
import io.trainyard.node.helper.adaptive.PartDataset;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CurrentHelperSessionTest {
  private static final PartDataset.Loader NO_PARTS =
      (helped, partSize, stopped) -> {
        throw new AssertionError("a run with --workers has no parts");
      };
  private static final RunToHelp RUN =
      new RunToHelp(
          "run",
          1,
          TrainingSpec.of(
              ModelType.MLP, "data", Hyperparameters.of(4, 8, 0.001, 5), null, List.of(), 2),
          "data");

  private final AtomicLong clock = new AtomicLong();
  private final List<Long> offeredAtSecond = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({"CASSANDRA_UNAVAILABLE, 6", "INVALID_DATASET, 61"})
  void helpIsOfferedAgainSoonOnlyAfterAnOutage(ErrorCode failure, long second) {
    CurrentHelperSession help =
        new CurrentHelperSession(run -> failing(failure), Runnable::run, clock::get);

    for (int now = 0; now <= second; now++) {
      clock.set(Duration.ofSeconds(now).toNanos());
      help.choose(current -> Optional.of(RUN));
    }

    assertThat(offeredAtSecond).containsExactly(0L, second);
  }

  @Test
  void aWorkerThatHasTheDatasetButGetsNoShardDoesNotCountAsHelping() {
    InMemoryExchange redis = new InMemoryExchange();
    redis.push(
        new ExchangeKeys("run", 1).helperInbox("worker-2"),
        new HelperMessage.LoadDataset(0).encode());
    CompletableFuture<Boolean> loaded = new CompletableFuture<>();
    HelperTraining training = smallTraining();
    HelperTraining.Loader loader =
        (run, window, stopped) -> {
          loaded.complete(stopped.getAsBoolean());
          return training;
        };
    CurrentHelperSession help =
        new CurrentHelperSession(
            run ->
                new HelperSession(
                    run, "worker-2", redis, loader, NO_PARTS, stop -> false, clock::get),
            session -> new Thread(session).start(),
            clock::get);
    try {
      help.choose(current -> Optional.of(RUN));
      loaded.join();
      assertThat(help.helpedRun()).contains("run");

      clock.set(Duration.ofSeconds(11).toNanos());

      assertThat(help.helpedRun()).isEmpty();
    } finally {
      help.stop();
    }
  }

  private HelperTraining smallTraining() {
    Hyperparameters settings = RUN.spec().training().hyperparameters();
    Network network =
        Network.initialise(
            NetworkLayout.of(ModelType.MLP, ItemShape.of(12), 3, settings), settings);
    BatchTrainer trainer =
        new BatchTrainer(network, HelperIT.items(8, 1), settings, new PhaseTimer(clock::get));
    return new HelperTraining(network, trainer, network::release);
  }

  private HelperSession failing(ErrorCode failure) {
    offeredAtSecond.add(Duration.ofNanos(clock.get()).toSeconds());
    return new HelperSession(
        RUN,
        "worker-2",
        new InMemoryExchange(),
        HelperTraining.inEngine(
            (run, window, stopped) -> {
              throw new AssertionError("no owner has answered");
            },
            clock::get),
        NO_PARTS,
        stop -> {
          throw new TrainyardException(failure, "The jobs cannot be read.");
        },
        clock::get);
  }
}
