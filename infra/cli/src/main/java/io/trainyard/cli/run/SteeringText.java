package io.trainyard.cli.run;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.Steering;

/** Describes requested changes of hyperparameters and their outcomes. */
final class SteeringText {
  private SteeringText() {}

  /** Such as {@code learning rate 0.0005}. */
  static String value(Steering steering) {
    return switch (steering.key()) {
      case LEARNING_RATE -> "learning rate " + QuantityFormat.number(steering.value());
      case EPOCHS -> QuantityFormat.count(Math.round(steering.value()), "epoch");
    };
  }

  /** Such as {@code applied after iteration 512}. */
  static String outcome(Steering steering, RunView run) {
    Long iteration = steering.iteration();
    if (iteration != null) {
      return "applied after iteration " + QuantityFormat.count(iteration);
    }
    if (!isLatest(steering, run)) {
      return "not applied: replaced by a later request";
    }
    return run.state().isTerminal() ? "not applied: run ended" : "not applied yet";
  }

  /** Whether no later request changes the same hyperparameter. */
  static boolean isLatest(Steering steering, RunView run) {
    return run.steering().stream()
        .noneMatch(other -> other.key() == steering.key() && other.request() > steering.request());
  }
}
