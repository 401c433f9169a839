package io.trainyard.node.simulation;

import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunResult;
import io.trainyard.node.worker.AttemptSpec;
import java.util.List;

/** How far a simulated training has come with these weights, and how well it does. */
record VirtualPosition(AttemptSpec attemptSpec, VirtualWeights weights) {
  boolean isEpochsEnd() {
    return weights.iteration() % SeededTrainingBackend.ITERATIONS_PER_EPOCH == 0;
  }

  long total() {
    Double steered = weights.epochs();
    return iterations(
        steered == null ? attemptSpec.spec().training().hyperparameters().epochs() : steered);
  }

  /** If the new number of epochs has passed already, the current epoch is still completed. */
  long lastIteration() {
    long lastBegun = weights.iteration() + SeededTrainingBackend.ITERATIONS_PER_EPOCH - 1;
    long epochEnd =
        lastBegun
            / SeededTrainingBackend.ITERATIONS_PER_EPOCH
            * SeededTrainingBackend.ITERATIONS_PER_EPOCH;
    return Math.max(total(), epochEnd);
  }

  int epochsDone() {
    return (int) (weights.iteration() / SeededTrainingBackend.ITERATIONS_PER_EPOCH);
  }

  /** Rises with each epoch; a learning rate of 0.001 is the best. */
  double validationAccuracy() {
    double rate = attemptSpec.spec().training().hyperparameters().learningRate();
    double distance = Math.abs(StrictMath.log10(rate / 0.001));
    return epochsDone() / (1.0 + epochsDone()) / (1 + distance);
  }

  RunResult result() {
    return new RunResult(
        weights.name(),
        1,
        1,
        epochsDone(),
        weights.iteration(),
        0,
        validationAccuracy(),
        1,
        0,
        List.of(),
        1,
        new PhaseTimes(0, 0, 0, 0, 0),
        weights.workers().isEmpty() ? null : weights.workers(),
        null,
        null,
        null,
        null,
        List.of(),
        null,
        List.of());
  }

  private static long iterations(double epochs) {
    return Math.round(epochs) * SeededTrainingBackend.ITERATIONS_PER_EPOCH;
  }
}
