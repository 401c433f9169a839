package io.trainyard.engine.train.adaptive;

import io.trainyard.data.item.parts.PartSpan;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.KnownPredictions;
import io.trainyard.engine.train.merging.ParameterServer;
import java.util.List;

/**
 * The helpers of a run without {@code --workers}, as its owner sees them. They come, go and fail at
 * any time, and only a large step waits for them, briefly. Only the training thread calls these
 * methods.
 */
public interface AdaptiveHelpers {
  /**
   * Merges the results that have arrived, and hands out new tasks.
   *
   * @return the number of helpers that take part
   */
  int serve(ParameterServer server);

  /** Whether the workers compute the gradients of large steps, instead of local steps. */
  boolean takeLargeSteps();

  /** Returns the size of the owner's next task. */
  Pace.TaskSize ownTaskSize();

  /** Takes the items of that task. */
  List<PartSpan> ownItems(int count);

  /** Reports the owner's task, and returns the weight of its result. */
  double ownTaskDone(OwnResult result);

  /**
   * Reports how long a whole batch has taken, which is the speed of the owner alone.
   *
   * @param shared whether the batch is part of a task
   */
  void wholeBatchTrained(long nanos, boolean shared);

  /**
   * Ends the helpers' training, and lets them predict items with the model. If more epochs follow
   * after all, {@link #serve} recruits them again.
   *
   * @param modelParameters valid only during the call
   */
  void trainingEnded(FloatArray modelParameters, int epochs);

  /** Returns those outputs for the test items that helpers have predicted. */
  KnownPredictions testPredictions();

  /**
   * A task of the owner, against which the helpers' results are checked.
   *
   * @param deltaNorm the Euclidean distance by which it has moved the parameters, or the norm of
   *     its mean gradient
   */
  record OwnResult(Pace.Report report, double meanLoss, double deltaNorm) {}
}
