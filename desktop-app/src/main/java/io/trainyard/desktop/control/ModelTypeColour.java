package io.trainyard.desktop.control;

import io.trainyard.contract.run.ModelType;
import java.util.List;
import javafx.scene.Node;

/** The colour that marks the model type of a run. */
public final class ModelTypeColour {
  /** The style classes are in the order of the model types. */
  private static final List<String> ALL = List.of("series-2", "series-1", "series-4", "series-3");

  private ModelTypeColour() {}

  public static void mark(Node node, ModelType model) {
    node.getStyleClass().removeAll(ALL);
    node.getStyleClass().add(ALL.get(List.of(ModelType.values()).indexOf(model) % ALL.size()));
  }
}
