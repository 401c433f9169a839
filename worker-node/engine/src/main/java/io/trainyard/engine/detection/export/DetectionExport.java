package io.trainyard.engine.detection.export;

import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.engine.detection.score.BoxThreshold;
import io.trainyard.engine.export.LabelExport;
import io.trainyard.engine.export.Templates;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.model.ModelProvenance;
import java.util.Objects;

/** Exports the outputs of a detector: the class, the probability and the box of each object. */
public record DetectionExport(ModelProvenance model) implements LabelExport {
  @Override
  public void addOutputs(OnnxGraph graph, String outputs) {
    throw new UnsupportedOperationException("SKELETON");
  }

  @Override
  public Templates templates() {
    return Templates.beside(DetectionExport.class)
        .with(
            "contained",
            "the names of the classes, the decoding of the boxes and non-maximum suppression")
        .with("threshold", Objects.requireNonNullElse(model.boxThreshold(), BoxThreshold.DEFAULT))
        .with("least", PredictedObjects.MIN_THRESHOLD)
        .with("most", PredictedObjects.MAX_BOXES)
        .withList("labels", model.labels().stream().map(Templates::cell));
  }

  @Override
  public boolean assessmentRevealsItems() {
    return true;
  }
}
