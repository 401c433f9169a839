package io.trainyard.engine.model;

import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.export.LabelExport;
import io.trainyard.engine.export.label.ClassificationExport;
import io.trainyard.engine.export.label.RegressionExport;
import io.trainyard.engine.extension.detection.DetectionTarget;
import io.trainyard.engine.extension.detection.export.DetectionExport;
import io.trainyard.engine.tags.MultiLabelExport;
import io.trainyard.engine.tags.MultiLabelTarget;
import io.trainyard.engine.targets.ClassificationTarget;
import io.trainyard.engine.targets.RegressionTarget;
import io.trainyard.engine.targets.Target;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The engine's list of the kinds of label: the target of each, and its part of an export. */
public final class ModelLabels {
  private ModelLabels() {}

  /**
   * Returns the target of a network that learns this label.
   *
   * @param input the shape of what the network receives
   * @param answer a value of the hyperparameter of that name
   */
  public static Target target(LabelType label, ItemShape input, float smoothing, String answer) {
    int classes = label.names().size();
    return switch (label.kind()) {
      case CLASSES -> new ClassificationTarget(classes, smoothing);
      case NUMBER -> RegressionTarget.of(label.numberScale().orElseThrow(), answer);
      case TAGS -> new MultiLabelTarget(classes);
      case BOXES -> DetectionTarget.of(classes, input);
    };
  }

  public static LabelExport export(ModelProvenance model, @Nullable Double threshold) {
    return switch (model.label().kind()) {
      case CLASSES -> new ClassificationExport(model.labels(), threshold);
      case NUMBER ->
          new RegressionExport(
              model.labels().get(0),
              model.regressionTarget().loss(),
              Objects.requireNonNullElse(model.shift(), 0.0),
              model.rangeMargin());
      case TAGS -> new MultiLabelExport(model.labels(), model.calibration());
      case BOXES ->
          new DetectionExport(
              model.labels(),
              model.calibration(),
              ((DetectionTarget) model.layout().target()).grid(),
              new ItemShape(model.itemShape()));
    };
  }
}
