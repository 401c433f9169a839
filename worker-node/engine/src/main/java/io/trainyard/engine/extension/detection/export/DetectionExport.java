package io.trainyard.engine.extension.detection.export;

import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.export.LabelExport;
import io.trainyard.engine.export.Templates;
import io.trainyard.engine.extension.detection.BoxGrid;
import io.trainyard.engine.extension.detection.score.BoxThreshold;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import io.trainyard.engine.targets.Calibration;
import java.util.List;

/** Exports the outputs of a detector: the class, the probability and the box of each object. */
public record DetectionExport(
    List<String> labels, Calibration calibration, BoxGrid grid, ItemShape picture)
    implements LabelExport {
  @Override
  public void addOutputs(OnnxGraph graph, String logits) {
    OnnxBoxDecoder.Boxes found = new OnnxBoxDecoder(graph, grid, picture).decode(logits);
    String names = graph.apply("Gather", graph.texts(labels), found.classes());
    graph.outputOfObjects("labels", names, TensorType.STRING, List.of());
    graph.outputOfObjects("probabilities", found.probabilities(), TensorType.FLOAT, List.of());
    graph.outputOfObjects("boxes", found.corners(), TensorType.FLOAT, List.of(BoxGrid.SIDES));
  }

  @Override
  public Templates templates() {
    return Templates.beside(DetectionExport.class)
        .with(
            "contained",
            "the names of the classes, the decoding of the boxes and non-maximum suppression")
        .with("threshold", BoxThreshold.of(calibration))
        .with("least", PredictedObjects.MIN_THRESHOLD)
        .with("most", PredictedObjects.MAX_BOXES)
        .withList("labels", labels.stream().map(Templates::cell));
  }

  @Override
  public boolean assessmentRevealsItems() {
    return true;
  }
}
