package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.layers.LayerFault;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.deeplearning4j.nn.conf.layers.LSTM;

/** A seeded random network of own layers that fits its items. */
public record RandomNetwork(ModelType model, ItemShape item, String layers) {
  private static final List<String> ACTIVATIONS =
      List.of("relu", "relu", "gelu", "tanh", "sigmoid", "selu");

  public static RandomNetwork of(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    ModelType model =
        seed % 8 == 0 ? ModelType.LSTM : seed % 8 == 1 ? ModelType.MLP : ModelType.CNN;
    ItemShape item =
        ItemShape.of(random.nextInt(5, 15), random.nextInt(5, 15), random.nextBoolean() ? 3 : 1);
    List<String> layers = new ArrayList<>(model == ModelType.LSTM ? List.of("lstm 9") : List.of());
    for (int wanted = random.nextInt(3, 9); layers.size() < wanted; ) {
      layers.add(layer(random, model, true));
      if (!new RandomNetwork(model, item, String.join(", ", layers)).fits()) {
        layers.remove(layers.size() - 1);
      }
    }
    return new RandomNetwork(model, item, String.join(", ", layers));
  }

  private static String layer(SplittableRandom random, ModelType model, boolean outer) {
    int size = random.nextInt(1, 6);
    int width = random.nextInt(2, 36);
    String ofType =
        switch (model) {
          case CNN -> "conv " + width;
          case MLP -> "dense " + width;
          case LSTM -> "lstm " + width;
        };
    return switch (random.nextInt(outer ? 16 : 10)) {
      case 0, 1, 2 -> ofType;
      case 3 ->
          "conv %d %d stride %d padding %d"
              .formatted(width, size, random.nextInt(1, 3), random.nextInt(size));
      case 4 -> "conv " + width + " stride 2";
      case 5 ->
          (random.nextBoolean() ? "max" : "avg")
              + "pool "
              + random.nextInt(2, 4)
              + " stride "
              + random.nextInt(1, 3);
      case 6, 7 -> "batchnorm";
      case 8, 9, 10 -> ACTIVATIONS.get(random.nextInt(ACTIVATIONS.size()));
      case 11, 12, 13 ->
          "residual("
              + ofType
              + ", "
              + layer(random, model, false)
              + ", "
              + layer(random, model, false)
              + ")";
      case 14 -> "whiten stride " + random.nextInt(1, 3);
      default ->
          List.of("globalmaxpool", "globalavgpool", "flatten", "dense " + width)
              .get(random.nextInt(4));
    };
  }

  private boolean fits() {
    try {
      return layout(settings(Map.of())).parameterCount() > 0;
    } catch (TrainyardException e) {
      assertThat(LayerFault.layerOf(Objects.requireNonNull(e.problem().codedReason()))).isPresent();
      return false;
    }
  }

  public Hyperparameters settings(Map<String, Object> others) {
    return new Hyperparameters(1, 16, 0.01, 3, others)
        .with(HyperparameterCatalog.LAYERS, layers)
        .with(HyperparameterCatalog.GRADIENT, "exact");
  }

  NetworkLayout layout(Hyperparameters settings) {
    return NetworkLayout.of(model, item, 3, settings);
  }
}
