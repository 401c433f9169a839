package io.trainyard.node.helper;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.item.TextSlots;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.folds.FoldJob;
import io.trainyard.engine.train.folds.FoldResult;
import io.trainyard.engine.train.folds.FoldTrainer;
import io.trainyard.engine.train.folds.FoldWorkers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FoldStoreTest {
  private static final int INPUTS = 4;

  private final InMemoryExchange exchange = new InMemoryExchange();
  private final FoldStore store = new FoldStore(exchange, new ExchangeKeys("run", 1));

  /** The moments of the larger network have more than a dozen pieces. */
  @ParameterizedTest
  @ValueSource(ints = {8, 700})
  void jobsAndResultsArriveAsTheyWereSentAndLeaveNothingBehind(int units) throws IOException {
    TrainingJob training = training(units);
    FoldTrainer trainer = learner(training);
    List<String> direct = train(training, trainer, FoldWorkers.local(trainer));

    List<String> exchanged =
        train(
            training,
            trainer,
            (open, stopped) -> {
              String name = store.nameOf(open.get(0));
              store.putJob(open.get(0));
              FoldJob job = store.job(name).orElseThrow();
              store.putResult(name, trainer.train(List.of(job), stopped).orElseThrow().get(0));
              assertThat(job).isEqualTo(open.get(0));
              assertThat(store.workerOf(name)).contains("helper");
              Optional<FoldResult> result = store.result(name);
              store.delete(name);
              return result.map(List::of);
            });

    assertThat(exchanged).isEqualTo(direct);
    assertThat(exchange.values).isEmpty();
  }

  @Test
  void aResultIsMissingIfAnyPartIsEvicted() throws IOException {
    FoldJob job = new FoldJob(0, new FoldJob.Segment(0, 4, 3, 0.01), null);
    String name = store.nameOf(job);
    store.putResult(
        name, learner(training(8)).train(List.of(job), () -> false).orElseThrow().get(0));
    Map<String, byte[]> parts = Map.copyOf(exchange.values);

    assertThat(store.result(name)).isPresent();
    assertThat(parts).hasSize(5);
    for (String evicted : parts.keySet()) {
      exchange.values.putAll(parts);
      exchange.delete(evicted);
      assertThat(store.result(name)).isEmpty();
    }
  }

  private static FoldTrainer learner(TrainingJob training) {
    return new FoldTrainer(training, "helper", System::nanoTime);
  }

  /** Returns the hashes of the networks, and the statistics of the layers. */
  private static List<String> train(TrainingJob training, FoldTrainer trainer, FoldWorkers workers)
      throws IOException {
    List<NetworkSample> samples = new ArrayList<>();
    TrainingListener listener =
        new TrainingListener() {
          @Override
          public void layersMeasured(NetworkSample sample) {
            samples.add(sample);
          }
        };
    TrainingOutcome outcome =
        new Trainer(System::nanoTime)
            .trainFolds(training, listener, () -> false, SteeringSource.none(), trainer, workers);
    assertThat(samples).isNotEmpty();
    Stream<String> hashes =
        ((TrainingOutcome.Finished) outcome).networks().stream().map(ParameterHash::of);
    return Stream.concat(hashes, samples.stream().map(NetworkSample::toString)).toList();
  }

  private static TrainingJob training(int units) {
    Hyperparameters settings =
        new Hyperparameters(
            3, 10, 0.01, 5, Map.of("folds", 2, "keep", "best", "units", List.of(units, units)));
    Random random = new Random(1);
    ByteBuffer raw = ByteBuffer.allocate(40 * (Short.BYTES + INPUTS));
    for (int i = 0; i < 40; i++) {
      raw.putShort((short) (i % 2)).putInt(random.nextInt());
    }
    ItemShape shape = ItemShape.of(INPUTS);
    SplitData items =
        new InMemorySplitData(
            List.of(
                ChunkCodec.of(
                        shape, NumberFormat.BYTE, TextSlots.NONE, new LabelCodec.ClassIndex(2))
                    .unpack(raw.array())));
    return TrainingJob.of(
        NetworkLayout.of(ModelType.MLP, shape, 2, settings), settings, items, items, items);
  }
}
