package io.trainyard.engine.train;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemStream;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.Evaluator;
import java.io.IOException;
import java.util.Optional;

/** Evaluates a network on whole splits. Not thread-safe. */
final class SplitEvaluator {
  private static final int BATCH = 256;

  /** 16 MB, which is fewer items if they are large. */
  private static final int MOST_NUMBERS = 4 << 20;

  private final Network network;
  private final TrainingListener listener;
  private final SuspensionTimer stopSignal;
  private final PhaseTimer timer;
  private final Batch batch;

  SplitEvaluator(
      Network network, TrainingListener listener, SuspensionTimer stopSignal, PhaseTimer timer) {
    this.network = network;
    this.listener = listener;
    this.stopSignal = stopSignal;
    this.timer = timer;
    int fitting = MOST_NUMBERS / network.layout().itemShape().size();
    this.batch = network.newBatch(Math.max(1, Math.min(BATCH, fitting)));
  }

  /** Returns the result, or empty if the training was stopped. */
  Optional<EvaluationResult> evaluate(SplitData split, TrainingPhase phase) throws IOException {
    listener.phaseStarted(phase);
    Evaluator results = network.layout().target().newEvaluator();
    try (ItemStream stream = split.inOrder()) {
      while (timer.time(phase, () -> stream.next(batch))) {
        if (stopSignal.isStopRequested()) {
          return Optional.empty();
        }
        results.add(batch, timer.time(phase, () -> network.predict(batch)));
        listener.stepDone(phase);
      }
    }
    return Optional.of(results.result());
  }
}
