package io.trainyard.desktop.page.search;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterType.Choice;
import io.trainyard.contract.run.HyperparameterType.Switch;
import io.trainyard.contract.run.HyperparameterType.WholeNumbers;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.shared.choice.ModelOptions;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Proposes the values that a search tries for a hyperparameter, as users type them. */
record ProposedValues(ModelOptions options, ModelOption model, SearchMethod method) {
  private static final String RANGE = "0.0001..0.01";

  /** A grid has no ranges. */
  private static final String RANGE_IN_GRID = "0.0001,0.001,0.01";

  private static final Map<String, String> USUAL =
      Map.ofEntries(
          Map.entry("epochs", "5,10,20"),
          Map.entry("batchSize", "32,64,128,256"),
          Map.entry("learningRate", RANGE),
          Map.entry("seed", "1,2,3"),
          Map.entry("dropout", "0,0.2,0.5"),
          Map.entry("adamwFactor", "1,3,10"),
          Map.entry("weightDecay", RANGE),
          Map.entry("warmupEpochs", "0,0.5,1"),
          Map.entry("labelSmoothing", "0,0.1,0.2"),
          Map.entry("clipNorm", "0,1,5"),
          Map.entry("resolution", "448,672,896"),
          Map.entry("folds", "3,5,10"),
          Map.entry("shift", "0,0.1,0.2"),
          Map.entry("rotation", "0,10,20"),
          Map.entry("zoom", "0,0.1,0.2"),
          Map.entry("brightness", "0,0.2,0.4"),
          Map.entry("patience", "0,2,5"));

  /** A range or several options. A hyperparameter without a usual range gets its default. */
  <T> String of(HyperparameterDefinition<T> hyperparameter) {
    String usual = USUAL.get(hyperparameter.key());
    if (usual != null) {
      return usual.equals(RANGE) ? range(hyperparameter) : usual;
    } else if (hyperparameter.type() instanceof Choice) {
      return String.join(",", options.optionsOf(hyperparameter, model, options.defaultsOf(model)));
    } else if (hyperparameter == HyperparameterCatalog.LAYERS) {
      return switch (model.type()) {
        case CNN -> "lenet-5 / resnet-8 / convnet-small";
        case MLP -> "dense 128, relu / dense 128, batchnorm, gelu, dense 64, gelu";
        case LSTM -> "lstm 64 / lstm 64, dense 64, relu";
      };
    } else if (hyperparameter.type() instanceof Switch) {
      return "false,true";
    } else if (hyperparameter.type() instanceof WholeNumbers) {
      return smallerAndLarger(options.defaultsOf(model).get(hyperparameter, model.type()));
    }
    return hyperparameter.defaultOf(model.type()).map(hyperparameter.type()::toText).orElse("");
  }

  /** The default rate and decay of Muon lie at or above the end of the usual range. */
  private String range(HyperparameterDefinition<?> hyperparameter) {
    boolean grid = method == SearchMethod.GRID;
    if (!options
        .defaultsOf(model)
        .get(HyperparameterCatalog.OPTIMIZER, model.type())
        .equals("muon")) {
      return grid ? RANGE_IN_GRID : RANGE;
    } else if (hyperparameter == HyperparameterCatalog.WEIGHT_DECAY) {
      return grid ? "0.01,0.05,0.2" : "0.01..0.2";
    }
    return grid ? "0.003,0.01,0.03" : "0.003..0.03";
  }

  /** Half as many units, the default and twice as many: {@code 64/128/256}. */
  private static String smallerAndLarger(Object units) {
    return Stream.of(0.5, 1.0, 2.0)
        .map(factor ->
            ((List<?>) units)
                .stream()
                    .map(number -> Math.round(((Integer) number) * factor))
                    .map(String::valueOf)
                    .collect(Collectors.joining(",")))
        .collect(Collectors.joining("/"));
  }
}
