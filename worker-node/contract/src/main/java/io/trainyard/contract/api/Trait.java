package io.trainyard.contract.api;

import io.trainyard.contract.cluster.ClusterEvent.Code;
import java.util.List;

/** What the checks of a team must know about a route, beside its caller. */
sealed interface Trait {
  /** It adds to what a person stores. */
  record Stores() implements Trait {}

  /** A call leaves this event. */
  record Recorded(Code event) implements Trait {}

  /** These parameters of its query refer to runs, models or datasets. */
  record References(List<String> parameters) implements Trait {}

  static Trait storing() {
    return new Stores();
  }

  static Trait recorded(Code event) {
    return new Recorded(event);
  }

  static Trait references(String... parameters) {
    return new References(List.of(parameters));
  }
}
