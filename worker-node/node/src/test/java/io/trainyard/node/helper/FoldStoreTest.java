package io.trainyard.node.helper;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.FoldJob;
import io.trainyard.engine.train.FoldLearner;
import io.trainyard.engine.train.FoldResult;
import io.trainyard.engine.train.FoldWorkers;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.StopSignal;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FoldStoreTest {
  private static final int INPUTS = 4;

  private final InMemoryExchange exchange = new InMemoryExchange();
  private final FoldStore store = new FoldStore(exchange, new ExchangeKeys("run", 1));
  private final TrainingJob training = training();
  private final FoldLearner learner = new FoldLearner(training, "helper", System::nanoTime);

  @Test
  void jobsAndResultsArriveAsTheyWereSentAndLeaveNothingBehind() throws IOException {
    List<String> direct = train(FoldWorkers.only(learner));

    List<String> exchanged =
        train(
            (open, stopped) -> {
              String name = store.nameOf(open.get(0));
              store.putJob(open.get(0));
              FoldJob job = store.job(name).orElseThrow();
              store.putResult(name, learner.learn(job, stopped).orElseThrow());
              assertThat(job).isEqualTo(open.get(0));
              assertThat(store.workerOf(name)).contains("helper");
              Optional<FoldResult> result = store.result(name);
              store.delete(name);
              return result;
            });

    assertThat(exchanged).isEqualTo(direct);
    assertThat(exchange.values).isEmpty();
  }

  @Test
  void aResultIsMissingIfAnyPartIsEvicted() throws IOException {
    FoldJob job = new FoldJob(0, new FoldJob.Stretch(0, 4, 3, 0.01), null);
    String name = store.nameOf(job);
    store.putResult(name, learner.learn(job, () -> false).orElseThrow());
    Map<String, byte[]> parts = Map.copyOf(exchange.values);

    assertThat(store.result(name)).isPresent();
    assertThat(parts).hasSize(5);
    for (String evicted : parts.keySet()) {
      exchange.values.putAll(parts);
      exchange.delete(evicted);
      assertThat(store.result(name)).isEmpty();
    }
  }

  private List<String> train(FoldWorkers workers) throws IOException {
    TrainingOutcome outcome =
        new Trainer(System::nanoTime)
            .trainFolds(
                training,
                new TrainingListener() {},
                StopSignal.none(),
                SteeringSource.none(),
                learner,
                workers);
    return ((TrainingOutcome.Finished) outcome)
        .networks().stream().map(Network::parameterHash).toList();
  }

  private static TrainingJob training() {
    Hyperparameters settings =
        new Hyperparameters(
            3, 10, 0.01, 5, Map.of("folds", 2, "keep", "best", "units", List.of(8)));
    Random random = new Random(1);
    ByteBuffer raw = ByteBuffer.allocate(40 * (Short.BYTES + INPUTS));
    for (int i = 0; i < 40; i++) {
      raw.putShort((short) (i % 2)).putInt(random.nextInt());
    }
    ItemShape shape = ItemShape.of(INPUTS);
    SplitData items = new InMemorySplitData(List.of(new ChunkCodec(shape, 2).unpack(raw.array())));
    return TrainingJob.of(
        NetworkLayout.of(ModelType.MLP, shape, 2, settings), settings, items, items, items);
  }
}
