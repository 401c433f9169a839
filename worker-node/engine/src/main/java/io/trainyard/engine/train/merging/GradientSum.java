package io.trainyard.engine.train.merging;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.train.adaptive.BatchAssembler;
import io.trainyard.engine.train.parallel.ShardMetrics;
import java.util.ArrayList;
import java.util.List;

/**
 * The gradient of the next large step, as far as the workers have delivered it. Not thread-safe.
 */
public final class GradientSum {
  private final FloatArray sum;
  private final FloatArray spare;
  private final List<Share> shares = new ArrayList<>();

  private record Share(int items, ShardMetrics metrics) {}

  GradientSum(int parameterCount) {
    this.sum = FloatArray.outsideHeap(parameterCount);
    this.spare = FloatArray.outsideHeap(parameterCount);
    sum.clear();
  }

  public void add(QuantizedDelta gradient, double weight, int items, ShardMetrics metrics) {
    gradient.addTo(sum, (float) weight);
    shares.add(new Share(items, metrics));
  }

  public void add(FloatArray gradient, int items, ShardMetrics metrics) {
    sum.add(gradient);
    shares.add(new Share(items, metrics));
  }

  public int items() {
    return shares.stream().mapToInt(Share::items).sum();
  }

  /** Returns an array of zeros for the owner's own gradient. It is valid until the next step. */
  public FloatArray scratch() {
    spare.clear();
    return spare;
  }

  /**
   * Updates the shared parameters with the network's optimizer, and counts the items. The network
   * gets its own parameters back, because it may be in the middle of a validation.
   */
  void apply(
      Network network,
      FloatArray shared,
      ParameterServer.StepWatcher watcher,
      BatchAssembler trained) {
    spare.set(network.liveState().parameters());
    network.restoreParameters(shared);
    watcher.watch(() -> network.applyGradient(sum, items()));
    shared.set(network.liveState().parameters());
    network.restoreParameters(spare);
    shares.forEach(share -> trained.add(share.items(), share.metrics()));
    shares.clear();
    sum.clear();
  }

  void release() {
    sum.release();
    spare.release();
  }
}
