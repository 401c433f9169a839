package io.trainyard.engine.train.merging;

import static io.trainyard.engine.archive.FloatArray.BLOCK;

import io.trainyard.data.item.parts.PartSpan;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.train.adaptive.BatchAssembler;
import io.trainyard.engine.train.adaptive.LocalTask;
import io.trainyard.engine.train.adaptive.Pace;
import io.trainyard.engine.train.parallel.ShardMetrics;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the parameters that all workers of a run train together, and merges each worker's changes
 * into them. It lives on the run's owner. The parameters are first copied from the owner's network,
 * and are copied back into it after each of the owner's own tasks. Only the training thread uses
 * this class.
 */
public final class ParameterServer {
  private final Network network;
  private final DoubleBinaryOperator rateAfterItems;
  private final StepWatcher watcher;
  private final BatchAssembler trained = new BatchAssembler();
  private @Nullable FloatArray parameters;
  private @Nullable GradientSum gradient;
  private long assignedItems;

  /** Runs a large step, and may measure the layers around it. */
  @FunctionalInterface
  public interface StepWatcher {
    void watch(Runnable step);
  }

  /**
   * @param rateAfterItems computes the learning rate from the number of items since the last
   *     reported batch and a {@link Pace.TaskSize#rateFactor}
   */
  public ParameterServer(
      Network network, DoubleBinaryOperator rateAfterItems, StepWatcher watcher) {
    this.network = network;
    this.watcher = watcher;
    this.rateAfterItems = rateAfterItems;
  }

  public FloatArray parameters() {
    if (parameters == null) {
      parameters = network.copyParameters();
    }
    return parameters;
  }

  /**
   * Returns the weights of the classes. A helper cannot compute them, because it has only a part of
   * the data.
   */
  public Optional<float[]> classWeights() {
    return network.classWeights();
  }

  /**
   * Creates a task for a worker. Its learning rates are those that the schedule will have reached
   * when the task runs.
   *
   * @param tasksBefore how many tasks the worker must finish first
   */
  public LocalTask newTask(List<PartSpan> spans, Pace.TaskSize size, int tasksBefore) {
    LocalTask task = new LocalTask(spans, assignedItems, learningRates(size, tasksBefore));
    assignedItems += task.items();
    return task;
  }

  public List<Double> learningRates(Pace.TaskSize size, int tasksBefore) {
    return IntStream.range(0, size.steps())
        .mapToDouble(step -> size.roundItems() * (tasksBefore + (double) step / size.steps()))
        .mapToObj(ahead -> rateAfterItems.applyAsDouble(trained.items() + ahead, size.rateFactor()))
        .toList();
  }

  /**
   * Adds a helper's change of the parameters, multiplied by the weight, and records the items that
   * it trained on.
   */
  public void merge(QuantizedDelta delta, double weight, int items, ShardMetrics metrics) {
    delta.addTo(parameters(), (float) weight);
    trained.add(items, metrics);
  }

  /**
   * Does the same for the owner, whose change is the difference between its network and {@code
   * start}.
   */
  public void mergeOwn(FloatArray start, double weight, int items, ShardMetrics metrics) {
    FloatArray shared = parameters();
    FloatArray own = network.liveState().parameters();
    float[] before = new float[BLOCK];
    float[] after = new float[BLOCK];
    float[] sum = new float[BLOCK];
    float factor = (float) weight;
    for (int offset = 0; offset < shared.length(); offset += BLOCK) {
      int count = Math.min(BLOCK, shared.length() - offset);
      start.get(offset, before, count);
      own.get(offset, after, count);
      shared.get(offset, sum, count);
      for (int i = 0; i < count; i++) {
        sum[i] += factor * (after[i] - before[i]);
      }
      shared.put(offset, sum, count);
    }
    trained.add(items, metrics);
  }

  public GradientSum gradient() {
    if (gradient == null) {
      gradient = new GradientSum(parameters().length());
    }
    return gradient;
  }

  /** Only the fast path takes large steps. */
  public boolean canStep() {
    return network.isFast();
  }

  /** Takes a large step with the {@link #gradient}. */
  public void step() {
    int items = gradient().items();
    double factor = LargeSteps.rateFactor((double) items / network.hyperparameters().batchSize());
    double rate = network.learningRate();
    network.setLearningRate(rateAfterItems.applyAsDouble(trained.items() + items / 2.0, factor));
    gradient().apply(network, parameters(), watcher, trained);
    network.setLearningRate(rate);
  }

  public BatchAssembler trained() {
    return trained;
  }

  public boolean isInUse() {
    return parameters != null;
  }

  /** Frees the parameters, and discards the metrics that have not been reported yet. */
  public void release() {
    if (parameters != null) {
      parameters.release();
      parameters = null;
    }
    if (gradient != null) {
      gradient.release();
      gradient = null;
    }
    trained.clear();
  }
}
