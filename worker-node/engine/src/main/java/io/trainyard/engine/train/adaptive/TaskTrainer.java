package io.trainyard.engine.train.adaptive;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.ItemSelector;
import io.trainyard.data.item.augmentation.PictureAugmenter;
import io.trainyard.data.item.parts.ItemParts;
import io.trainyard.data.item.parts.PartOrder;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.train.PhaseTimer;
import io.trainyard.engine.train.TrainingPhase;
import io.trainyard.engine.train.parallel.BatchTrainer;
import io.trainyard.engine.train.parallel.ShardMetrics;
import java.io.IOException;
import java.nio.FloatBuffer;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Makes the steps of a {@link LocalTask}, on the owner or on a helper. Not thread-safe. */
public final class TaskTrainer {
  private final Network network;
  private final ItemSelector training;
  private final PartOrder order;
  private final PhaseTimer timer;
  private final Batch batch;
  private final @Nullable PictureAugmenter augmenter;

  public TaskTrainer(Network network, ItemSelector training, ItemParts parts, PhaseTimer timer) {
    Hyperparameters settings = network.hyperparameters();
    this.network = network;
    this.training = training;
    this.order = new PartOrder(parts, settings.seed());
    this.timer = timer;
    this.batch = network.newBatch((int) Math.min(settings.batchSize(), parts.items()));
    this.augmenter = BatchTrainer.augment(batch, settings, network.layout());
  }

  /**
   * Trains from the network's current parameters, and returns the metrics of each step.
   *
   * @param stopped asked before each step except the first; it may change the parameters
   * @return empty if stopped
   */
  public Optional<ShardMetrics> train(LocalTask task, BooleanSupplier stopped) throws IOException {
    return forEachBatch(
        task,
        stopped,
        step -> {
          network.setLearningRate(task.learningRates().get(step));
          return network.trainStep(batch, (double) batch.capacity() / batch.items());
        });
  }

  /** Like {@link #train}, but adds the gradients of the steps to the sum instead of taking them. */
  public Optional<ShardMetrics> addGradients(
      LocalTask task, FloatArray sum, BooleanSupplier stopped) throws IOException {
    return forEachBatch(
        task, stopped, step -> network.addGradient(batch, task.position() + step, sum));
  }

  private Optional<ShardMetrics> forEachBatch(
      LocalTask task, BooleanSupplier stopped, IntToDoubleFunction lossOfStep) throws IOException {
    ShardMetrics metrics = ShardMetrics.ofLosses(new double[task.steps()]);
    if (augmenter != null) {
      augmenter.moveTo(order.passOf(task.spans()), task.position());
    }
    try (BatchLoader items = training.select(order.indicesOf(task.spans()))) {
      for (int step = 0; step < task.steps(); step++) {
        if (step > 0 && stopped.getAsBoolean()) {
          return Optional.empty();
        }
        batch.setLimit(LocalTask.itemsOfStep(task.items(), task.steps(), step));
        timer.time(TrainingPhase.LOAD, () -> items.next(batch));
        int number = step;
        double loss = timer.time(TrainingPhase.TRAIN, () -> lossOfStep.applyAsDouble(number));
        metrics = metrics.with(step, loss, network.trainingScore());
      }
    }
    return Optional.of(metrics);
  }

  /** Returns the outputs for consecutive items without augmentation, as (item, output). */
  public float[] predict(int first, int count) throws IOException {
    int outputSize = network.layout().target().outputSize();
    FloatBuffer outputs = FloatBuffer.allocate(count * outputSize);
    Batch plain = network.newBatch(batch.capacity());
    try (BatchLoader items = training.select(IntStream.range(first, first + count).toArray())) {
      while (items.next(plain)) {
        outputs.put(network.predict(plain), 0, plain.items() * outputSize);
      }
    }
    return outputs.array();
  }
}
