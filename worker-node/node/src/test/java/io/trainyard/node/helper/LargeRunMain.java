package io.trainyard.node.helper;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.ChunkSource;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.item.StreamedSplitData;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.item.parts.PartSchedule;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.model.NetworkState;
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
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.awaitility.Awaitility;

/**
 * One worker of a run with one of the largest networks and a streamed dataset. The argument is
 * {@code helper}, {@code helped} or {@code alone}; the variable REDIS has the address.
 */
final class LargeRunMain implements TrainingListener {
  private static final int COLUMNS = 20_000;
  private static final int CHUNKS = 4;
  private static final int ITEMS_PER_CHUNK = 2;
  private static final ItemShape SHAPE = new ItemShape(List.of(COLUMNS));
  private static final Hyperparameters SETTINGS =
      new Hyperparameters(2, 4, 1e-5, 5, Map.of("units", List.of(1590), "keep", "best"));
  private static final NetworkLayout LAYOUT = NetworkLayout.of(ModelType.MLP, SHAPE, 2, SETTINGS);

  /** Like a checkpoint that is stored while the next round runs. */
  private final List<NetworkState> beingSaved = new ArrayList<>();

  /** Moves only between epochs: the owner then reads its inbox, but a helper is never late. */
  private long nanoTime;

  private LargeRunMain() {}

  public static void main(String[] args) throws IOException {
    RedisSettings redis =
        new RedisSettings(URI.create(System.getenv("REDIS")), RedisSettings.DEFAULT_TIMEOUT, false);
    try (RedisExchange exchange = new RedisExchange(redis)) {
      if (args[0].equals("helper")) {
        help(exchange);
      } else {
        new LargeRunMain().train(args[0], exchange);
      }
    }
  }

  private static void help(WorkerExchange exchange) {
    TrainingSpec spec = TrainingSpec.of(ModelType.MLP, "data", SETTINGS, null, List.of(), 2);
    HelperTraining.Loader trainings =
        HelperTraining.inEngine(
            (run, window, stopped) ->
                new HelperDataset(LAYOUT, streamed(window), Network::initialise, () -> {}),
            System::nanoTime);
    // A clock that runs at a tenth: the owner may take long to start on a busy machine.
    new HelperSession(
            new RunToHelp("helped", 1, spec, "data"),
            "worker-2",
            exchange,
            trainings,
            (helped, partSize, stopped) -> {
              throw new AssertionError("a run with --workers has no parts");
            },
            stop -> false,
            () -> System.nanoTime() / 10)
        .run();
  }

  private void train(String runId, WorkerExchange exchange) throws IOException {
    TrainingJob job = TrainingJob.of(LAYOUT, SETTINGS, streamed(3), streamed(1), streamed(1));
    ExchangeKeys keys = new ExchangeKeys(runId, 1);
    if (runId.equals("helped")) {
      awaitHelper(exchange, keys, job);
    }
    try (FixedHelperCoordinator helpers =
        new FixedHelperCoordinator(
            exchange,
            keys,
            2,
            new WorkLedger("worker-1", id -> id, line -> {}),
            BatchingConfig.of(job),
            workers ->
                workers
                    .speeds()
                    .forEach(speed -> System.out.println("learned by " + speed.worker())),
            () -> nanoTime)) {
      TrainingOutcome outcome =
          new Trainer(System::nanoTime)
              .train(job, this, () -> false, SteeringSource.none(), helpers);
      System.out.println(
          "parameters " + ParameterHash.of(((TrainingOutcome.Finished) outcome).network()));
    }
  }

  private static void awaitHelper(WorkerExchange exchange, ExchangeKeys keys, TrainingJob job) {
    HelperMessage ready =
        new HelperMessage.Available("worker-2", true, PartSchedule.Holding.UNKNOWN);
    exchange.push(
        keys.helperInbox("worker-2"),
        new HelperMessage.LoadDataset(BatchingConfig.of(job).shuffleWindow()).encode());
    Awaitility.await()
        .atMost(Duration.ofMinutes(3))
        .until(() ->
            exchange
                .pop(keys.ownerInbox(), Duration.ZERO)
                .map(HelperMessage::decode)
                .filter(ready::equals)
                .isPresent());
    exchange.push(keys.ownerInbox(), ready.encode());
  }

  @Override
  public void checkpointPossible(RunningTraining training, boolean epochEnded) {
    if (epochEnded) {
      nanoTime += Duration.ofSeconds(1).toNanos();
      beingSaved.forEach(NetworkState::release);
      beingSaved.clear();
      beingSaved.add(training.copyState().network());
    }
  }

  private static SplitData streamed(int window) {
    ChunkSource source =
        new ChunkSource() {
          @Override
          public int chunks() {
            return CHUNKS;
          }

          @Override
          public Chunk load(int index) {
            Random random = new Random(index);
            ByteBuffer raw = ByteBuffer.allocate(ITEMS_PER_CHUNK * (Short.BYTES + COLUMNS));
            byte[] item = new byte[COLUMNS];
            for (short label = 0; label < ITEMS_PER_CHUNK; label++) {
              random.nextBytes(item);
              raw.putShort(label).put(item);
            }
            return ChunkCodec.of(
                    SHAPE, NumberFormat.BYTE, TextSlots.NONE, new LabelCodec.ClassIndex(2))
                .unpack(raw.array());
          }
        };
    return new StreamedSplitData(source, CHUNKS * ITEMS_PER_CHUNK, window, Runnable::run, null);
  }
}
