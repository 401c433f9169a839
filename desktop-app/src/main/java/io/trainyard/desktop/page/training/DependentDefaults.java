package io.trainyard.desktop.page.training;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterType;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.desktop.shared.choice.ModelOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The master's defaults for the numbers of the learning, such as the rate, and for augmentation may
 * depend on other settings. This keeps its last answer for each model. A request leaves them out
 * unless the user has changed them, so that a clone can have others.
 */
final class DependentDefaults {
  static final List<HyperparameterDefinition<?>> NUMBERS =
      HyperparameterCatalog.additional().stream()
          .filter(
              setting ->
                  setting.group() == HyperparameterDefinition.Group.AUGMENTATION
                      || (setting.group() == HyperparameterDefinition.Group.LEARNING
                          && setting.type() instanceof HyperparameterType.DecimalNumber))
          .toList();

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
    Map<String, Object> fitted = new HashMap<>(usual.additional());
    NUMBERS.forEach(setting -> fitted.put(setting.key(), answer.get(setting, model.type())));
    return new Hyperparameters(
        usual.epochs(), usual.batchSize(), answer.learningRate(), usual.seed(), fitted);
  }
}
