package io.trainyard.node.helper;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.run.WorkerSpeed;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.TextSlots;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.RunningTraining;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.node.helper.ledger.WorkLedger;
import io.trainyard.store.cache.WorkerExchange;
import io.trainyard.store.redis.RedisExchange;
import io.trainyard.store.redis.RedisSettings;
import io.trainyard.store.testing.ClosedPort;
import io.trainyard.store.testing.RealServices;
import io.trainyard.store.testing.RealServicesExtension;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A training and its helper, connected by a real Redis. */
@ExtendWith(RealServicesExtension.class)
@Tag("long")
class HelperIT {
  private static final int INPUTS = 12;
  private static final int CLASSES = 3;
  private static final NetworkLayout LAYOUT =
      NetworkLayout.of(
          ModelType.MLP,
          new ItemShape(List.of(INPUTS)),
          CLASSES,
          Hyperparameters.defaultsOf(ModelType.MLP));
  private static final Hyperparameters SETTINGS = Hyperparameters.of(4, 8, 0.001, 5);

  private final AtomicLong clockReads = new AtomicLong();
  private final ExecutorService helperThread = Executors.newSingleThreadExecutor();
  private final InMemorySplitData training = items(800, 1);
  private final InMemorySplitData held = items(100, 2);
  private final List<RunWorkers> reports = new ArrayList<>();
  private final List<NetworkSample> samples = new ArrayList<>();

  @AfterEach
  void endHelper() throws InterruptedException {
    helperThread.shutdown();
    assertThat(helperThread.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
  }

  @Test
  void aHelperTrainsAShardWithTheSameResult(RealServices services) throws IOException {
    RedisSettings redis = services.redisSettings(Duration.ofSeconds(5));
    String alone = train("alone", redis, epoch -> {});

    try (RedisExchange exchange = new RedisExchange(redis)) {
      OffersOfHelp offers = new OffersOfHelp(exchange);
      HelperSession helper = helper("helped", offers);
      helperThread.execute(helper);

      // The helper needs a reply from the owner before it is ready.
      assertThat(train("helped", redis, epoch -> offers.awaitOffer(epoch > 1))).isEqualTo(alone);
      helper.stop();
    }
    assertThat(reports)
        .flatExtracting(RunWorkers::speeds)
        .extracting(WorkerSpeed::worker)
        .contains("worker-2");
    assertThat(samples).isNotEmpty();
  }

  @Test
  void theResultIsTheSameIfTheHelperLeavesDuringTheTraining(RealServices services)
      throws IOException {
    RedisSettings redis = services.redisSettings(Duration.ofSeconds(5));
    String alone = train("alone", redis, epoch -> {});

    try (RedisExchange exchange = new RedisExchange(redis)) {
      HelperSession helper = helper("left", exchange);
      helperThread.execute(helper);

      assertThat(train("left", redis, epoch -> stopAfterSecond(epoch, helper))).isEqualTo(alone);
    }
  }

  @Test
  void trainsAloneWithoutRedis(RealServices services) throws IOException {
    String alone = train("alone", services.redisSettings(Duration.ofSeconds(5)), epoch -> {});

    assertThat(
            train(
                "without",
                new RedisSettings(
                    URI.create("redis://" + ClosedPort.ADDRESS),
                    RedisSettings.DEFAULT_TIMEOUT,
                    false),
                epoch -> {}))
        .isEqualTo(alone);
  }

  private static void stopAfterSecond(int epoch, HelperSession helper) {
    if (epoch == 2) {
      helper.stop();
    }
  }

  private HelperSession helper(String runId, WorkerExchange exchange) {
    TrainingSpec spec = TrainingSpec.of(ModelType.MLP, "data", SETTINGS, null, List.of(), 2);
    return new HelperSession(
        new RunToHelp(runId, 1, spec, "data"),
        "worker-2",
        exchange,
        HelperTraining.inEngine(
            (run, window, stopped) ->
                new HelperDataset(LAYOUT, training, Network::initialise, () -> {}),
            System::nanoTime),
        (helped, partSize, stopped) -> {
          throw new AssertionError("a run with --workers has no parts");
        },
        stop -> false,
        System::nanoTime);
  }

  /**
   * The time of the run's owner, which advances by 20 ms whenever it is read. The owner reads
   * messages and reports its workers only at intervals, and this run would be over before.
   */
  private long ownersTime() {
    return System.nanoTime() + clockReads.incrementAndGet() * Duration.ofMillis(20).toNanos();
  }

  /** Trains with two shards; returns the hash of the parameters. */
  private String train(String runId, RedisSettings redis, IntConsumer afterEpoch)
      throws IOException {
    TrainingListener listener =
        new TrainingListener() {
          // So the comparisons also show that the statistics of the layers change no bit.
          @Override
          public boolean wantsLayerStatistics() {
            return !runId.equals("alone");
          }

          @Override
          public void layersMeasured(NetworkSample sample) {
            samples.add(sample);
          }

          @Override
          public void checkpointPossible(RunningTraining inspector, boolean epochEnded) {
            if (epochEnded) {
              afterEpoch.accept(inspector.progress().epochsDone());
            }
          }
        };
    TrainingJob job = TrainingJob.of(LAYOUT, SETTINGS, training, held, held);
    try (RedisExchange exchange = new RedisExchange(redis);
        FixedHelperCoordinator helpers =
            new FixedHelperCoordinator(
                exchange,
                new ExchangeKeys(runId, 1),
                2,
                new WorkLedger("worker-1", id -> id, line -> {}),
                BatchingConfig.of(job),
                reports::add,
                this::ownersTime)) {
      TrainingOutcome outcome =
          new Trainer(this::ownersTime)
              .train(job, listener, () -> false, SteeringSource.none(), helpers);
      return ParameterHash.of(((TrainingOutcome.Finished) outcome).network());
    }
  }

  /** Items of 12 random bytes, whose class is the size of the first one. */
  static InMemorySplitData items(int count, long seed) {
    return items(count, seed, first -> first);
  }

  /** The first input, from 0 to 255, determines the class. */
  static InMemorySplitData items(int count, long seed, IntUnaryOperator firstInput) {
    Random random = new Random(seed);
    ByteBuffer raw = ByteBuffer.allocate(count * (Short.BYTES + INPUTS));
    byte[] item = new byte[INPUTS];
    for (int i = 0; i < count; i++) {
      random.nextBytes(item);
      item[0] = (byte) firstInput.applyAsInt(item[0] & 0xFF);
      raw.putShort((short) ((item[0] & 0xFF) * CLASSES / 256)).put(item);
    }
    ChunkCodec codec =
        ChunkCodec.of(
            new ItemShape(List.of(INPUTS)),
            NumberFormat.BYTE,
            TextSlots.NONE,
            new LabelCodec.ClassIndex(CLASSES));
    return new InMemorySplitData(List.of(codec.unpack(raw.array())));
  }
}
