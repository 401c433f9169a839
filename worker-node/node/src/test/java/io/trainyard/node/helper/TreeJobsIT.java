package io.trainyard.node.helper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.TextSlots;
import io.trainyard.engine.extension.trees.blend.TreeTrainer;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.model.trees.TreeEnsemble;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.node.helper.ledger.WorkLedger;
import io.trainyard.store.redis.RedisExchange;
import io.trainyard.store.testing.RealServices;
import io.trainyard.store.testing.RealServicesExtension;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(RealServicesExtension.class)
@SuppressWarnings("NullAway.Init")
@Tag("long")
class TreeJobsIT {
  private final ExchangeKeys keys = new ExchangeKeys(UUID.randomUUID().toString(), 1);
  private final TreeTrainer trainer = new TreeTrainer(job());
  private final List<String> workers = new ArrayList<>();

  /** Each reading is a second later, so each tree is followed by a step. */
  private final AtomicLong nanos = new AtomicLong();

  private final WorkLedger ledger = new WorkLedger("worker-1", id -> id, line -> {});
  private RedisExchange exchange;

  @BeforeEach
  void connect(RealServices services) {
    exchange = new RedisExchange(services.redisSettings(Duration.ofSeconds(30)));
  }

  @AfterEach
  void disconnect() {
    exchange.close();
  }

  @Test
  void theOwnerTakesTheTreesOfAHelperAndGrowsTheRest() throws IOException {
    TreeTrainer.Job first = trainer.jobs().get(0);
    TreeJobs helper = jobs("worker-2", System::nanoTime);
    helper.prepare(() -> {});
    helper.run(List.of(board("worker-2").nameOf(first.name())), () -> {});

    Map<TreeTrainer.Job, TreeEnsemble> grown =
        jobs("worker-1", System::nanoTime).finish(listener(() -> {}), ledger);

    assertThat(workers).containsExactlyInAnyOrder("worker-2", "worker-1", "worker-1", "worker-1");
    assertThat(grown).containsOnlyKeys(trainer.jobs());
    assertThat(board("worker-2").posted()).isEmpty();
    assertThat(Objects.requireNonNull(grown.get(first)).bytes())
        .isEqualTo(trainer.train(List.of(first), () -> false).orElseThrow().get(0).bytes());
  }

  @Test
  void theOwnerKeepsTreesThatAHelperGrewAheadAndRedisHasForgotten() {
    TreeJobs owner = jobs("worker-1", System::nanoTime);
    owner.offer(listener(() -> {}), ledger);
    List<String> posted = board("worker-2").posted();
    TreeJobs helper = jobs("worker-2", System::nanoTime);
    helper.prepare(() -> {});
    helper.run(posted.subList(0, 3), () -> {});

    owner.offer(listener(() -> {}), ledger);
    assertThat(board("worker-2").posted()).containsExactly(posted.get(3));
    exchange.delete(posted.toArray(String[]::new));

    assertThat(owner.finish(listener(() -> {}), ledger)).containsOnlyKeys(trainer.jobs());
    assertThat(workers).containsExactly("worker-2", "worker-2", "worker-2", "worker-1");
  }

  @Test
  void aStopEndsTheJobsBetweenTwoTreesAndFreesThem() {
    AtomicLong steps = new AtomicLong();
    JobOwner.Listener stopping =
        listener(() -> {
          if (steps.incrementAndGet() > 3) {
            throw new HelpStoppedException();
          }
        });
    TreeJobs owner = jobs("worker-1", () -> nanos.addAndGet(1_000_000_000));

    assertThatThrownBy(() -> owner.finish(stopping, ledger))
        .isInstanceOf(HelpStoppedException.class);

    JobBoard other = board("worker-2");
    assertThat(workers).isEmpty();
    assertThat(trainer.jobs()).allMatch(job -> other.claim(other.nameOf(job.name())));
  }

  private JobOwner.Listener listener(Runnable onStep) {
    return new JobOwner.Listener() {
      @Override
      public void step() {
        onStep.run();
      }

      @Override
      public void done(String job, String worker) {
        workers.add(worker);
      }
    };
  }

  private TreeJobs jobs(String worker, LongSupplier nanoTime) {
    return new TreeJobs(board(worker), step -> trainer, nanoTime);
  }

  private JobBoard board(String worker) {
    return new JobBoard(exchange, keys, worker, Duration.ofMinutes(1)).ofTrees();
  }

  private static TrainingJob job() {
    ItemShape shape = ItemShape.of(4);
    byte[] raw = new byte[60 * (Short.BYTES + shape.size())];
    new Random(1).nextBytes(raw);
    for (int at = 0; at < raw.length; at += Short.BYTES + shape.size()) {
      ByteBuffer.wrap(raw).putShort(at, (short) (raw[at + Short.BYTES] < 0 ? 1 : 0));
    }
    InMemorySplitData rows =
        new InMemorySplitData(
            List.of(
                ChunkCodec.of(
                        shape, NumberFormat.BYTE, TextSlots.NONE, new LabelCodec.ClassIndex(2))
                    .unpack(raw)));
    Hyperparameters settings =
        new Hyperparameters(1, 8, 0.01, 1, Map.of("trees", true, "folds", 2L));
    return TrainingJob.of(
        NetworkLayout.of(ModelType.MLP, shape, 2, settings), settings, rows, rows, rows);
  }
}
