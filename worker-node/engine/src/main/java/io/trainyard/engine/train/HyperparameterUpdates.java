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
 * Applies steering requests to the hyperparameters. For each hyperparameter only a request with a
 * higher journal offset than the last one is applied; one that the journal records as applied at a
 * later iteration waits for that iteration. Used by the learning thread.
 */
final class HyperparameterUpdates {
  private final List<AppliedSteering> recorded;
  private final Set<HyperparameterRequest> recordedRequests;
  private final SteeringSource source;
  private final Map<SteerableHyperparameter, AppliedSteering> applied =
      new EnumMap<>(SteerableHyperparameter.class);
  private Hyperparameters hyperparameters;

  /**
   * @param contained steering that the resumed state already contains
   * @param recorded steering that the journal records as applied, including after that state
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

  /** The current values, including all steering so far. */
  Hyperparameters hyperparameters() {
    return hyperparameters;
  }

  /** The last applied steering of each hyperparameter. */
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
      if (keys.contains(request.key()) && isNew(request)) {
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
   * How many iterations can be learned before the next recorded steering. An earlier attempt can
   * have applied it within a round of this one, because its rounds were shorter.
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
    // Newest first, so that older requests for the same hyperparameter are skipped.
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
