package io.trainyard.desktop.shared.network;

import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.run.ModelType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One figure of a {@link NetworkDiagram}: the input, or a layer with the activations, batch norms
 * and dropouts that follow it, which do not change its shape.
 *
 * @param shape (values), (channels, time steps) or (channels, height, width)
 * @param block the name of its residual block; empty outside of one
 * @param numbers those of its layers in the hyperparameter {@code layers}
 */
record DiagramStage(String kind, List<Integer> shape, String block, List<Integer> numbers) {
  static final String INPUT = "input";
  static final String OUTPUT = "output";

  private static final Set<String> POOLINGS = Set.of("maxpool", "avgpool");
  private static final Set<String> DRAWN =
      Set.of("conv", "whiten", "globalmaxpool", "globalavgpool", "dense", "lstm", OUTPUT);

  /** Without {@code poolings}, a pooling only shows in the size of the stage before it. */
  static List<DiagramStage> of(List<Integer> input, List<LayerView> layers, boolean poolings) {
    List<DiagramStage> stages = new ArrayList<>(List.of(plain(INPUT, input)));
    for (LayerView layer : layers) {
      if (layer.shortcut() || layer.kind().equals("residual")) {
        continue;
      }
      String block = Objects.requireNonNullElse(layer.block(), "");
      List<Integer> number = Stream.ofNullable(layer.number()).toList();
      boolean pools = POOLINGS.contains(layer.kind());
      if (DRAWN.contains(layer.kind()) || (pools && (poolings || stages.size() == 1))) {
        stages.add(new DiagramStage(layer.kind(), layer.outputShape(), block, number));
      } else {
        DiagramStage last = stages.remove(stages.size() - 1);
        List<Integer> all = Stream.concat(last.numbers.stream(), number.stream()).toList();
        stages.add(
            new DiagramStage(last.kind, pools ? layer.outputShape() : last.shape, last.block, all));
      }
    }
    return stages;
  }

  /** What is typical of a model type, for a network that the master has not described. */
  static List<DiagramStage> sketch(ModelType model) {
    DiagramStage dense = plain("dense", List.of(128));
    DiagramStage output = plain(OUTPUT, List.of(32));
    return switch (model) {
      case MLP -> List.of(plain(INPUT, List.of(4096)), plain("dense", List.of(512)), dense, output);
      case CNN ->
          List.of(
              plain(INPUT, List.of(1, 32, 32)),
              plain("conv", List.of(32, 16, 16)),
              plain("conv", List.of(64, 8, 8)),
              dense,
              output);
      case LSTM -> List.of(plain(INPUT, List.of(1, 32)), plain("lstm", List.of(128)), output);
    };
  }

  private static DiagramStage plain(String kind, List<Integer> shape) {
    return new DiagramStage(kind, shape, "", List.of());
  }

  boolean isPicture() {
    return shape.size() == 3;
  }

  /** The last LSTM runs through all time steps, too, although it passes on only one. */
  boolean hasSteps() {
    return shape.size() == 2 || kind.equals("lstm");
  }

  /** Its units, filters or channels. */
  int width() {
    return shape.get(0);
  }

  /** The longer side of a picture. */
  int side() {
    return isPicture() ? Math.max(shape.get(1), shape.get(2)) : 0;
  }
}
