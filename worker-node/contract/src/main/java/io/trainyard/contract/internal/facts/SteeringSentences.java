package io.trainyard.contract.internal.facts;

import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.Steering;

/** Words the requests to change a hyperparameter of a run during its training. */
public record SteeringSentences(Sentences sentences, RunView run) {
  /** Returns the new value, what has become of the request, and its time. */
  String of(Steering steering, String requestedAt) {
    return sentences.get("fact.steered.request", value(steering), outcome(steering), requestedAt);
  }

  /** Returns "learning rate 0.0005" or "8 epochs". */
  public String value(Steering steering) {
    return sentences.get(
        "fact.steered." + steering.key(),
        switch (steering.key()) {
          case LEARNING_RATE -> sentences.numbers().shortest(steering.value());
          case EPOCHS, STOP -> Math.round(steering.value());
        });
  }

  /** Returns whether no later request changes the same hyperparameter. */
  public boolean isLatest(Steering steering) {
    return run.steering().stream()
        .noneMatch(other -> other.key() == steering.key() && other.request() > steering.request());
  }

  private String outcome(Steering steering) {
    Long iteration = steering.iteration();
    if (iteration != null) {
      return sentences.get("fact.steered.applied", iteration);
    } else if (!isLatest(steering)) {
      return sentences.get("fact.steered.replaced");
    }
    return sentences.get(run.state().isTerminal() ? "fact.steered.ended" : "fact.steered.waiting");
  }
}
