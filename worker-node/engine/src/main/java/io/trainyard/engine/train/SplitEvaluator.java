package io.trainyard.engine.train;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.KnownPredictions;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.Evaluator;
import io.trainyard.engine.tuning.TunableEncoder;
import java.io.IOException;
import java.nio.FloatBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Computes the loss and score of a network, or of the mean of several, on a whole split. Not
 * thread-safe.
 */
public final class SplitEvaluator {
  private static final int MAX_BATCH_SIZE = 256;
  private static final int SMALL_BATCH_SIZE = 64;

  /** Computers without the fast path round differently. */
  private static final double TOLERANCE = 1e-3;

  /** A batch of large items is smaller, so that its inputs take at most 16 MB. */
  private static final int MAX_BATCH_FLOATS = 4 << 20;

  private final List<Network> networks;
  private final TrainingListener listener;
  private final SuspensionTimer stopSignal;
  private final PhaseTimer timer;
  private final Batch batch;
  private boolean onePass;

  public SplitEvaluator(
      List<Network> networks,
      TrainingListener listener,
      SuspensionTimer stopSignal,
      PhaseTimer timer) {
    Network network = networks.get(0);
    this.networks = networks;
    this.listener = listener;
    this.stopSignal = stopSignal;
    this.timer = timer;
    int fittingItems =
        network.hyperparameters().fineTunes()
            ? TunableEncoder.ITEMS_AT_ONCE
            : MAX_BATCH_FLOATS / network.layout().itemShape().size();
    this.batch = network.newBatch(Math.max(1, Math.min(MAX_BATCH_SIZE, fittingItems)));
  }

  /** Receives the network's outputs, batch by batch. */
  @FunctionalInterface
  public interface OutputSink {
    /**
     * Takes the outputs of one batch, with the shape (batch, output).
     *
     * @param first the position of the batch's first item in the split
     */
    void add(long first, Batch batch, float[] outputs);

    default OutputSink and(OutputSink other) {
      return (first, batch, outputs) -> {
        add(first, batch, outputs);
        other.add(first, batch, outputs);
      };
    }
  }

  /** Returns the result, or empty if the training was stopped. */
  public Optional<EvaluationResult> evaluate(SplitData split, TrainingPhase phase, OutputSink sink)
      throws IOException {
    return evaluate(split, phase, KnownPredictions.NONE, sink);
  }

  /** Computes only those outputs that are not known. */
  Optional<EvaluationResult> evaluate(
      SplitData split, TrainingPhase phase, KnownPredictions known, OutputSink sink)
      throws IOException {
    long position = 0;
    Evaluator evaluator = networks.get(0).layout().target().newEvaluator();
    try (BatchLoader stream = split.inOrder()) {
      while (timer.time(phase, () -> stream.next(batch))) {
        if (stopSignal.isStopRequested()) {
          return Optional.empty();
        }
        long first = position;
        float[] outputs = timer.time(phase, () -> outputs(known.of(first, batch.items())));
        evaluator.add(batch, outputs);
        sink.add(position, batch, outputs);
        position += batch.items();
        listener.stepDone(phase);
      }
    }
    return Optional.of(evaluator.result());
  }

  /** Lets the sink run more often, at the price of some speed. */
  void useSmallBatches(boolean small) {
    batch.setLimit(small ? Math.min(SMALL_BATCH_SIZE, batch.capacity()) : batch.capacity());
  }

  /** Lets a single network leave out the mirror images, which halves the time. */
  void useOnePass(boolean wanted) {
    onePass = wanted;
  }

  private float[] outputs(Optional<List<float[]>> known) {
    if (onePass) {
      return networks.get(0).predictInOnePass(batch);
    }
    if (known.isEmpty() || !isFirstOutput(known.get().get(0))) {
      return TrainedModel.meanOutputs(networks, batch);
    }
    FloatBuffer all = FloatBuffer.allocate(batch.items() * known.get().get(0).length);
    known.get().forEach(all::put);
    return all.array();
  }

  /** The run's score must not depend on a faulty helper, so one item of each batch is checked. */
  private boolean isFirstOutput(float[] claimed) {
    int inputs = batch.features().length / batch.capacity();
    Batch first = new Batch(1, IntStream.range(0, inputs).toArray());
    first.add(batch.features());
    float[] own = TrainedModel.meanOutputs(networks, first);
    return IntStream.range(0, claimed.length)
        .allMatch(i -> Math.abs(own[i] - claimed[i]) <= TOLERANCE * (1 + Math.abs(own[i])));
  }
}
