package io.trainyard.engine.train.adaptive;

import static io.trainyard.engine.archive.FloatArray.BLOCK;

import io.trainyard.data.item.parts.PartSpan;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.train.parallel.ShardMetrics;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The parameters that all workers of a run train together. They are copied from the owner's network
 * when a helper first needs them, and return into it after each of the owner's tasks. Only the
 * training thread uses it.
 */
public final class ParameterServer {
  private final Network network;
  private final DoubleBinaryOperator rateAfterItems;
  private final BatchAssembler trained = new BatchAssembler();
  private @Nullable FloatArray parameters;
  private long assignedItems;

  /**
   * @param rateAfterItems gives the learning rate so many items after the last counted batch, for a
   *     {@link Pace.TaskSize#rateFactor}
   */
  ParameterServer(Network network, DoubleBinaryOperator rateAfterItems) {
    this.network = network;
    this.rateAfterItems = rateAfterItems;
  }

  public FloatArray parameters() {
    if (parameters == null) {
      parameters = network.copyParameters();
    }
    return parameters;
  }

  /** A helper cannot compute these itself, because it has only a part of the data. */
  public Optional<float[]> classWeights() {
    return network.classWeights();
  }

  /**
   * Creates a task with the learning rates of the time at which it will run.
   *
   * @param tasksBefore the tasks that its worker must finish first
   */
  public LocalTask newTask(List<PartSpan> spans, Pace.TaskSize size, int tasksBefore) {
    LocalTask task = new LocalTask(spans, assignedItems, learningRates(size, tasksBefore));
    assignedItems += task.items();
    return task;
  }

  List<Double> learningRates(Pace.TaskSize size, int tasksBefore) {
    return IntStream.range(0, size.steps())
        .mapToDouble(step -> size.roundItems() * (tasksBefore + (double) step / size.steps()))
        .mapToObj(ahead -> rateAfterItems.applyAsDouble(trained.items() + ahead, size.rateFactor()))
        .toList();
  }

  /** Adds the result of a helper's task with this weight, and counts its items. */
  public void merge(QuantizedDelta delta, double weight, int items, ShardMetrics metrics) {
    delta.addTo(parameters(), (float) weight);
    trained.add(items, metrics);
  }

  /** Adds how the owner's network has moved from {@code start}, and counts the items. */
  void mergeOwn(FloatArray start, double weight, int items, ShardMetrics metrics) {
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

  BatchAssembler trained() {
    return trained;
  }

  boolean isInUse() {
    return parameters != null;
  }

  /** Frees the parameters, and forgets the items that were not counted. */
  void release() {
    if (parameters != null) {
      parameters.release();
      parameters = null;
    }
    trained.clear();
  }
}
