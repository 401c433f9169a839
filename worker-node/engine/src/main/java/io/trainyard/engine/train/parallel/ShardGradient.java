package io.trainyard.engine.train.parallel;

import io.trainyard.data.item.Batch;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.Network;
import io.trainyard.simd.optimizer.OptimizerStep;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The gradient of a large step with {@code --workers}. It travels in the place of the trained
 * parameters, so that it is exchanged and averaged as they are after local steps.
 */
final class ShardGradient implements AutoCloseable {
  private final Network network;
  private final FloatArray sum;
  private final List<BatchMetrics> batches = new ArrayList<>();

  ShardGradient(Network network) {
    this.network = network;
    this.sum = FloatArray.zeros((int) network.parameterCount());
  }

  /** Returns the batch's loss. */
  double add(Batch batch, long position) {
    double loss = network.addGradient(batch, position, sum);
    batches.add(new BatchMetrics(batch.items(), loss, network.trainingScore()));
    return loss;
  }

  /** The factor makes the average of the shards their sum. All iterations get the same metrics. */
  ShardMetrics leaveInNetwork(Round round) {
    copyTrained(sum, network.liveState().parameters(), round.shardCount());
    ShardMetrics metrics = ShardMetrics.ofLosses(new double[round.iterations()]);
    for (int i = 0; !batches.isEmpty() && i < round.iterations(); i++) {
      BatchMetrics mean = BatchMetrics.mean(batches);
      metrics = metrics.with(i, mean.loss(), mean.score());
    }
    return metrics;
  }

  /** Gives the network its trained parameters back. Its running statistics stay the average. */
  void takeFromNetwork(FloatArray start) {
    copyTrained(network.liveState().parameters(), sum, 1);
    copyTrained(start, network.liveState().parameters(), 1);
  }

  void apply(int items) {
    network.applyGradient(sum, items);
  }

  private void copyTrained(FloatArray from, FloatArray to, float factor) {
    FloatBuffer source = from.buffer();
    FloatBuffer target = to.buffer();
    for (OptimizerStep.Group group : network.parameterGroups()) {
      for (int i = group.first(); i < group.end(); i++) {
        target.put(i, factor * source.get(i));
      }
    }
  }

  @Override
  public void close() {
    sum.release();
  }
}
