package io.trainyard.engine.model;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.detection.DetectionTarget;
import io.trainyard.engine.detection.export.DetectionExport;
import io.trainyard.engine.export.KindExport;
import io.trainyard.engine.export.LabelExport;
import io.trainyard.engine.export.label.ClassificationExport;
import io.trainyard.engine.export.label.RegressionExport;
import io.trainyard.engine.tags.MultiLabelExport;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Chooses the parts of an export that depend on a model's kind of data and kind of label. */
public final class ModelExports {
  private ModelExports() {}

  /** The preparation is a parameter, because the files of old models do not contain it. */
  public static KindExport kind(ModelProvenance model, @Nullable Preparation preparation) {
    return ModelKinds.of(preparation).export(new ItemShape(model.itemShape()), model.embedding());
  }

  /** This is the only place where exports distinguish the kinds of label. */
  public static LabelExport label(ModelProvenance model, @Nullable Double threshold) {
    return switch (LabelKind.of(model.preparation())) {
      case CLASSES -> new ClassificationExport(model.labels(), threshold);
      case BOXES ->
          new DetectionExport(
              model.labels(),
              model.calibration(),
              ((DetectionTarget) model.layout().target()).grid());
      case TAGS -> new MultiLabelExport(model.labels(), model.calibration());
      case NUMBER ->
          new RegressionExport(
              model.labels().get(0),
              model.regressionTarget().loss(),
              Objects.requireNonNullElse(model.shift(), 0.0),
              model.rangeMargin());
    };
  }
}
