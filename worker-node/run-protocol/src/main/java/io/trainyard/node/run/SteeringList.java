package io.trainyard.node.run;

import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/** The hyperparameter changes requested while a run trains, in journal order. Immutable. */
public record SteeringList(PVector<Steering> requests) {
  public static final SteeringList NONE = new SteeringList(TreePVector.empty());

  SteeringList with(Steering request) {
    return new SteeringList(requests.plus(request));
  }

  /** Marks a request as applied; empty if no such request is pending. */
  Optional<SteeringList> markApplied(long request, long iteration) {
    for (int i = 0; i < requests.size(); i++) {
      Steering steering = requests.get(i);
      if (steering.request() == request && !steering.applied()) {
        return Optional.of(new SteeringList(requests.with(i, steering.appliedAt(iteration))));
      }
    }
    return Optional.empty();
  }

  /** Returns the latest request for a hyperparameter, if it is still pending. */
  public Optional<Steering> pending(SteerKey key) {
    return latest(key).filter(steering -> !steering.applied());
  }

  /** Returns the requests to apply now, at most one for each hyperparameter. */
  public List<Steering> pending() {
    return Arrays.stream(SteerKey.values()).flatMap(key -> pending(key).stream()).toList();
  }

  /**
   * Returns what a new attempt must apply: all applied requests at their recorded iterations, and
   * the pending ones. A pending request replaces earlier ones of the same hyperparameter.
   */
  public List<Steering> plan() {
    return requests.stream()
        .filter(steering ->
            isLatest(steering) || (steering.applied() && pending(steering.key()).isEmpty()))
        .toList();
  }

  public Optional<Steering> latest(SteerKey key) {
    return requests.stream()
        .filter(steering -> steering.key() == key)
        .reduce((earlier, later) -> later);
  }

  private boolean isLatest(Steering steering) {
    return latest(steering.key()).filter(steering::equals).isPresent();
  }
}
