package io.trainyard.node.choice;

import static io.trainyard.contract.run.HyperparameterCatalog.EPOCHS;
import static io.trainyard.contract.run.HyperparameterCatalog.KEEP;
import static io.trainyard.contract.run.HyperparameterCatalog.LAYERS;
import static io.trainyard.contract.run.HyperparameterCatalog.SCHEDULE;
import static io.trainyard.contract.run.HyperparameterCatalog.TIME;

import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Lists the ways in which a run can use a time budget, from the quickest to the most accurate.
 *
 * @param standard the run that the request gives without its time
 * @param request has the time, and no epochs
 */
record TimedRecipes(TrainingData data, TrainingSpec standard, TaskRequest request) {

  /**
   * @param minEpochs with fewer, the previous recipe is better
   * @param settings returns the hyperparameters for a number of epochs
   */
  record Recipe(double minEpochs, IntFunction<Hyperparameters> settings) {}

  List<Recipe> all() {
    GivenSettings given = GivenSettings.of(request);
    ConvnetDefaults convnet = new ConvnetDefaults(data, given);
    if (data.kind().requiredEncoder().isPresent()) {
      return detectors().stream().map(this::detector).toList();
    } else if (!convnet.applyTo(standard.model())) {
      return List.of(new Recipe(0, this::longer));
    } else if (given.has(LAYERS)) {
      return List.of(new Recipe(0, epochs -> convnet(given, epochs)));
    }
    List<Recipe> recipes = new ArrayList<>();
    if (!LayerSettings.hasOwnLayers(standard.hyperparameters().additional())) {
      // The classic CNN learns grey pictures sooner.
      recipes.add(new Recipe(0, this::longer));
    }
    for (ConvnetSize size : ConvnetSize.values()) {
      GivenSettings sized = given.with(Map.of(LAYERS.key(), size.layers(data.shape())));
      recipes.add(
          new Recipe(
              Math.max(2, size.minEpochs(data.view().trainingItems(), convnet.epochs())),
              epochs -> convnet(sized, epochs)));
    }
    return recipes;
  }

  /** Returns the recipes of a detector with the given settings, and their usual epochs. */
  List<Hyperparameters> detectors() {
    return new DetectorRecipes(data, GivenSettings.of(request))
        .all().stream()
            .map(recipe -> request.without(TIME).toSpec(standard.model(), recipe).hyperparameters())
            .toList();
  }

  private Recipe detector(Hyperparameters usual) {
    return new Recipe(usual.epochs() / 2.0, usual::withEpochs);
  }

  private Hyperparameters convnet(GivenSettings given, int epochs) {
    Hyperparameters defaults =
        data.defaults(standard.model(), given.with(Map.of(EPOCHS.key(), epochs)));
    String layers = given.textOr(LAYERS, LayerText.AUTO);
    // A request without a model type may have settings of another one, such as the encoder "none".
    Map<String, Object> applicable =
        new Hyperparameters(1, 1, 1, 0, request.additional()).additionalFor(standard.model());
    return request
        .withAdditional(applicable)
        .without(TIME)
        .withEpochs(epochs)
        .toSpec(standard.model(), defaults.with(LAYERS, layers))
        .hyperparameters();
  }

  /** The rate must fall to settle the weights, and the best epoch guards against overfitting. */
  private Hyperparameters longer(int epochs) {
    GivenSettings given = GivenSettings.of(request);
    Hyperparameters settings = standard.hyperparameters().withEpochs(epochs);
    if (!given.wantsConstantRate() && settings.get(SCHEDULE, standard.model()).equals("constant")) {
      settings = settings.with(SCHEDULE, "cosine");
    }
    return given.has(KEEP) || data.view().validationItems() == 0
        ? settings
        : settings.with(KEEP, "best");
  }
}
