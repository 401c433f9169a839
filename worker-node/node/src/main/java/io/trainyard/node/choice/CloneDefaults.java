package io.trainyard.node.choice;

import static io.trainyard.contract.run.HyperparameterCatalog.LABEL_SMOOTHING;
import static io.trainyard.contract.run.HyperparameterCatalog.MIRROR;
import static io.trainyard.contract.run.HyperparameterCatalog.OPTIMIZER;
import static io.trainyard.contract.run.HyperparameterCatalog.WEIGHT_DECAY;

import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Replaces the settings that a run got from {@link ConvnetDefaults}, if they do not suit the
 * changes of its clone. A setting that has its default value counts as not chosen. No run of 0.5.0
 * or older has these defaults, so the clones of such a run keep its settings.
 *
 * @param data finds the dataset of the clone; empty if it is not stored, or the store does not
 *     answer
 */
public record CloneDefaults(
    ModelType parentModel, CloneRequest changes, Supplier<Optional<TrainingData>> data) {

  /** Returns what the clone inherits of the settings of its parent. */
  public Hyperparameters inherited(Hyperparameters parent) {
    String optimizer = parent.get(OPTIMIZER, parentModel);
    boolean learnsDifferently =
        changes.modelOr(parentModel) != parentModel
            || !changes.additional().getOrDefault(OPTIMIZER.key(), optimizer).equals(optimizer);
    boolean smooths = parent.additional().containsKey(LABEL_SMOOTHING.key());
    Hyperparameters settings = parent;
    if (learnsDifferently && LayerSettings.hasOwnLayers(parent.additional())) {
      settings = data.get().map(known -> withNewSteps(parent, known)).orElse(parent);
    }
    // Without classes, nothing shows that a mirror image has the same label either.
    return smooths
            && changes.dataset() != null
            && data.get().filter(CloneDefaults::lacksClasses).isPresent()
        ? settings.without(LABEL_SMOOTHING).without(MIRROR)
        : settings;
  }

  private static boolean lacksClasses(TrainingData data) {
    return LabelType.of(data.view()).obstacleTo(LABEL_SMOOTHING).isPresent();
  }

  /** Chooses the optimizer, the learning rate and the weight decay anew. */
  private Hyperparameters withNewSteps(Hyperparameters parent, TrainingData known) {
    // With a given value, no pictures are read to decide on mirroring.
    GivenSettings undecided = GivenSettings.NONE.with(Map.of(MIRROR.key(), false));
    Map<String, Object> optimizer = Map.of(OPTIMIZER.key(), parent.get(OPTIMIZER, parentModel));
    ConvnetDefaults recipe =
        new ConvnetDefaults(known, undecided.with(parent.additional()).with(optimizer));
    if (!recipe.applyTo(parentModel)) {
      return parent;
    }
    ModelType model = changes.modelOr(parentModel);
    Hyperparameters old = recipe.hyperparameters();
    GivenSettings given =
        undecided.with(LayerSettings.merged(parent.additionalFor(model), changes.additional()));
    Hyperparameters usual = RunSettings.defaults(model, given, known);
    Hyperparameters settings =
        parent.learningRate() == old.learningRate()
            ? parent.withLearningRate(usual.learningRate())
            : parent;
    for (HyperparameterDefinition<?> setting : List.of(OPTIMIZER, WEIGHT_DECAY)) {
      if (parent.get(setting, parentModel).equals(old.get(setting, parentModel))) {
        settings = copy(setting, usual, model, settings);
      }
    }
    return settings;
  }

  private static <T> Hyperparameters copy(
      HyperparameterDefinition<T> setting,
      Hyperparameters from,
      ModelType model,
      Hyperparameters to) {
    return to.with(setting, from.get(setting, model));
  }
}
