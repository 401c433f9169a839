package io.trainyard.node.helper;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.train.PhaseTimer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.parallel.BatchTrainer;
import io.trainyard.engine.train.parallel.QuantizedDelta;
import io.trainyard.store.cache.WorkerExchange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;

/**
 * The exchange of an owner, with a real helper behind it. Time is simulated: it passes while items
 * are read, and while the owner waits.
 */
final class SimulatedLaptop implements WorkerExchange {
  static final ExchangeKeys KEYS = new ExchangeKeys("run", 1);
  static final long ITEM_NANOS = 1_000_000;

  final AtomicLong clock = new AtomicLong();
  double slowness = 1;
  Duration eachWay = Duration.ZERO;
  boolean away;
  UnaryOperator<MessageEnvelope> damage = envelope -> envelope;

  private final InMemoryExchange local = new InMemoryExchange();
  private final TreeMap<Long, byte[]> arrivals = new TreeMap<>();
  private final HelperShardExecutor help;
  private boolean loaded;
  private long nextOffer;

  SimulatedLaptop(TrainingJob job) {
    SplitData items =
        new Timed(
            job.training(), count -> local.clock.addAndGet((long) (count * slowness * ITEM_NANOS)));
    Network network = Network.initialise(job.layout(), job.hyperparameters());
    BatchTrainer trainer =
        new BatchTrainer(network, items, job.hyperparameters(), new PhaseTimer(local.clock::get));
    help =
        new HelperShardExecutor(
            new HelperTraining(network, trainer, trainer::predict, () -> {}),
            "laptop",
            local,
            KEYS,
            local.clock::get);
  }

  @Override
  public void push(String list, byte[] value) {
    local.push(list, value);
    MessageEnvelope envelope = MessageEnvelope.receive(local, list, Duration.ZERO).orElseThrow();
    loaded = !(envelope.message() instanceof HelperMessage.UnloadDataset);
    if (!away && envelope.message() instanceof HelperMessage.TrainAdaptiveShard shard) {
      answer(shard, new QuantizedDelta(envelope.payload()));
    } else if (!away && envelope.message() instanceof HelperMessage.Predict items) {
      answer(items);
    }
  }

  private void answer(HelperMessage.Predict items) {
    try {
      help.predict(items, () -> false);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void answer(HelperMessage.TrainAdaptiveShard shard, QuantizedDelta delta) {
    local.clock.accumulateAndGet(clock.get() + eachWay.toNanos(), Math::max);
    try {
      help.trainAdaptiveShard(shard, delta, () -> false);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    MessageEnvelope.receive(local, KEYS.ownerInbox(), Duration.ZERO)
        .map(damage)
        .ifPresent(result -> result.send(local, KEYS.ownerInbox()));
    long arrival = local.clock.get() + eachWay.toNanos();
    local.pop(KEYS.ownerInbox(), Duration.ZERO).ifPresent(packet -> arrivals.put(arrival, packet));
  }

  @Override
  public Optional<byte[]> pop(String list, Duration timeout) {
    if (list.equals(KEYS.predictions())) {
      return local.pop(list, Duration.ZERO);
    }
    if (!away && arrivals.isEmpty() && clock.get() >= nextOffer) {
      nextOffer = clock.get() + 1_000_000_000;
      return Optional.of(new HelperMessage.Available("laptop", loaded).encode());
    }
    long deadline = clock.get() + timeout.toNanos();
    if (arrivals.isEmpty() || arrivals.firstKey() > deadline) {
      clock.set(deadline);
      return Optional.empty();
    }
    clock.accumulateAndGet(arrivals.firstKey(), Math::max);
    return Optional.of(arrivals.pollFirstEntry().getValue());
  }

  @Override
  public void put(String key, byte[] value) {
    local.put(key, value);
  }

  @Override
  public Optional<byte[]> get(String key) {
    return local.get(key);
  }

  @Override
  public void delete(String... keys) {
    local.delete(keys);
  }

  @Override
  public boolean claim(String key, String holder, Duration time) {
    return local.claim(key, holder, time);
  }

  /** Tells how many items are read for training. */
  record Timed(SplitData data, IntConsumer read) implements SplitData {
    @Override
    public long items() {
      return data.items();
    }

    @Override
    public BatchLoader inOrder() {
      return data.inOrder();
    }

    @Override
    public BatchLoader shuffled(long seed, int epoch) {
      BatchLoader stream = data.shuffled(seed, epoch);
      return new BatchLoader() {
        @Override
        public boolean next(Batch batch) throws IOException {
          boolean more = stream.next(batch);
          read.accept(batch.items());
          return more;
        }

        @Override
        public long skip(long items) throws IOException {
          return stream.skip(items);
        }

        @Override
        public boolean rewind(long items) {
          return stream.rewind(items);
        }
      };
    }
  }
}
