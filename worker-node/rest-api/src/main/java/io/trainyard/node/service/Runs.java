package io.trainyard.node.service;

import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.contract.run.PriorityRequest;
import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.script.RetryRequest;
import io.trainyard.contract.telemetry.LogHistory;
import io.trainyard.contract.telemetry.RunSeries;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The runs of the cluster. Blocking; failures are TrainyardExceptions. */
public interface Runs {
  int MIN_SAMPLED_POINTS = 10;
  int MAX_SAMPLED_POINTS = 10_000;

  /** Returns a service whose new runs belong to this person; null stands for the host. */
  Runs as(@Nullable String person);

  /**
   * Submits a run. Returns once the journal has stored it.
   *
   * @param model null to let the master choose it
   * @param idempotencyKey the same key and request always return the same run; null for a new run
   *     each time
   */
  SubmitAnswer submit(
      @Nullable ModelType model, TaskRequest request, @Nullable String idempotencyKey);

  /** Throws what {@link #submit} would throw because of the settings, and submits nothing. */
  void check(@Nullable ModelType model, TaskRequest request);

  /** The network that {@link #submit} would queue. Refused settings are its problem. */
  NetworkPreview preview(@Nullable ModelType model, TaskRequest request);

  /** The defaults of each model type for a dataset, and what a run without a type would get. */
  DatasetDefaultsView defaults(String dataset);

  RunList list(RunQuery query);

  /**
   * Returns the id of the run that has this id or name, or whose id begins like this; 400 if
   * several have. Returns the reference itself if none has, which the other methods then refuse.
   */
  String idOf(String reference);

  RunView find(String runId);

  /** Requests to cancel the run; 409 if it has ended. */
  RunView cancel(String runId);

  /** Ends the training early, so that the run succeeds with the model that it has. */
  RunView stop(String runId);

  /** Requests to pause the run, which frees its slot; 409 if it has ended or is paused. */
  RunView pause(String runId);

  /** Resumes a paused run; 409 if it is not paused. */
  RunView resume(String runId);

  /** Requests to change hyperparameters while the run trains; 409 if it has ended. */
  RunView steer(String runId, SteerRequest request);

  /** Changes the run's priority in the queue; 409 if it has ended. */
  RunView prioritize(String runId, PriorityRequest request);

  RunView annotate(String runId, AnnotateRequest request);

  /** Submits a run with the same settings; 409 if this one is active. See {@link #submit}. */
  RunView retry(String runId, RetryRequest changes, @Nullable String idempotencyKey);

  /** Submits a run that continues this one; 409 if it is active or left no checkpoint. */
  RunView continueRun(String runId, ContinueRequest request, @Nullable String idempotencyKey);

  /** Submits a new run with the settings of this one, apart from the changes. */
  RunView cloneRun(String runId, CloneRequest changes, @Nullable String idempotencyKey);

  NetworkPreview previewClone(String runId, CloneRequest changes);

  /** Removes an ended run with its history and its model. */
  void remove(String runId);

  MetricSource metrics(String runId);

  /** Returns all metrics of one attempt, also those that no longer count. */
  MetricSource metricsOfAttempt(String runId, int attempt);

  /**
   * Returns all epochs of the run, and a selection of its other metrics for a chart, in about the
   * same time for a run of any length.
   *
   * @param points maximum number of other metrics, within the limits of this interface
   */
  MetricSource metrics(String runId, int points);

  /** Returns the named curves of a training or a script, with at most so many values each. */
  RunSeries series(String runId, int max);

  /** Returns the layers of the run's network with their statistics, and the current findings. */
  RunNetwork network(String runId) throws IOException;

  LogHistory logs(String runId, int limit);
}
