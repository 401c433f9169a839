package io.trainyard.engine.train;

import io.trainyard.contract.run.Hyperparameters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Applies steering requests to the hyperparameters. A request counts only if it is newer than the
 * last one for its hyperparameter. A request that an earlier attempt has applied is replayed at the
 * same iteration, so that a resumed training has the same result. Not thread-safe.
 */
final class HyperparameterUpdates {
  private final List<AppliedSteering> recorded;
  private final Set<HyperparameterRequest> recordedRequests;
  private final SteeringSource source;
  private final Map<SteerableHyperparameter, AppliedSteering> applied =
      new EnumMap<>(SteerableHyperparameter.class);
  private Hyperparameters hyperparameters;

  /**
   * Starts with the hyperparameters of the resumed state.
   *
   * @param contained the steering that the resumed state already contains
   * @param recorded the steering that the journal records as applied, also after that state
   */
  HyperparameterUpdates(
      Hyperparameters initial,
      List<AppliedSteering> contained,
      List<AppliedSteering> recorded,
      SteeringSource source) {
    this.recorded = recorded;
    this.recordedRequests =
        recorded.stream().map(AppliedSteering::request).collect(Collectors.toSet());
    this.source = source;
    this.hyperparameters = initial;
    contained.forEach(this::apply);
  }

  Hyperparameters hyperparameters() {
    return hyperparameters;
  }

  boolean isSteered(SteerableHyperparameter key) {
    return applied.containsKey(key);
  }

  /** Returns the last applied steering of each hyperparameter. */
  List<AppliedSteering> applied() {
    return List.copyOf(applied.values());
  }

  /**
   * Applies the requests that are due before an iteration and returns them.
   *
   * @param keys the hyperparameters that may change now
   * @param minEpochs the number of epochs already begun; a request cannot go below it
   */
  List<AppliedSteering> applyDue(
      Set<SteerableHyperparameter> keys, long nextIteration, int minEpochs) {
    List<HyperparameterRequest> requests = source.newestRequests();
    if (requests.isEmpty() && recorded.isEmpty()) {
      return List.of();
    }
    List<AppliedSteering> newlyApplied = new ArrayList<>();
    for (HyperparameterRequest request : due(requests, nextIteration)) {
      boolean early =
          request.key() == SteerableHyperparameter.STOP && nextIteration <= request.value();
      if (keys.contains(request.key()) && isNew(request) && !early) {
        double value =
            request.key() == SteerableHyperparameter.EPOCHS
                ? Math.max(request.value(), minEpochs)
                : request.value();
        AppliedSteering steering = new AppliedSteering(request, value, nextIteration);
        apply(steering);
        newlyApplied.add(steering);
      }
    }
    return newlyApplied;
  }

  /**
   * Returns the number of iterations before the next recorded steering. The next round must end
   * there, because the attempt that applied the steering may have had shorter rounds.
   */
  long iterationsUntilRecorded(long nextIteration) {
    return recorded.stream()
        .mapToLong(steering -> steering.iteration() - nextIteration)
        .filter(iterations -> iterations > 0)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private List<HyperparameterRequest> due(
      List<HyperparameterRequest> requests, long nextIteration) {
    List<HyperparameterRequest> due = new ArrayList<>();
    for (AppliedSteering steering : recorded) {
      if (steering.iteration() <= nextIteration) {
        due.add(steering.request());
      }
    }
    for (HyperparameterRequest request : requests) {
      if (!recordedRequests.contains(request)) {
        due.add(request);
      }
    }
    // The newest request comes first, so that older ones for its hyperparameter are skipped.
    due.sort(Comparator.comparingLong(HyperparameterRequest::requestOffset).reversed());
    return due;
  }

  private boolean isNew(HyperparameterRequest request) {
    AppliedSteering last = applied.get(request.key());
    return last == null || request.requestOffset() > last.request().requestOffset();
  }

  private void apply(AppliedSteering steering) {
    applied.put(steering.key(), steering);
    hyperparameters = steering.key().withValue(hyperparameters, steering.value());
  }
}
