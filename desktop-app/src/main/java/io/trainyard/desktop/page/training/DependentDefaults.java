package io.trainyard.desktop.page.training;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.desktop.shared.choice.ModelOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The master's default learning rate, weight decay and warm-up depend on other settings, such as
 * the optimizer, the layers and the epochs. This keeps its last answer for each model.
 */
final class DependentDefaults {
  static final List<HyperparameterDefinition<Double>> ADDITIONAL =
      List.of(HyperparameterCatalog.WEIGHT_DECAY, HyperparameterCatalog.WARMUP_EPOCHS);

  private final Map<ModelOption, Hyperparameters> answers = new HashMap<>();

  /** Takes the master's completion of a request without them. Returns whether that is new. */
  boolean update(ModelOption model, Hyperparameters completed) {
    return !completed.equals(answers.put(model, completed));
  }

  void clear() {
    answers.clear();
  }

  Hyperparameters applyTo(Hyperparameters usual, ModelOption model) {
    Hyperparameters answer = answers.getOrDefault(model, usual);
    Hyperparameters fitted = usual.withLearningRate(answer.learningRate());
    for (HyperparameterDefinition<Double> setting : ADDITIONAL) {
      fitted = fitted.with(setting, answer.get(setting, model.type()));
    }
    return fitted;
  }
}
