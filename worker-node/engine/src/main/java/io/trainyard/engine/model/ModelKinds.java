package io.trainyard.engine.model;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.export.KindExport;
import io.trainyard.engine.export.LabelExport;
import io.trainyard.engine.export.label.ClassificationExport;
import io.trainyard.engine.export.label.RegressionExport;
import io.trainyard.engine.extension.detection.DetectionKind;
import io.trainyard.engine.extension.detection.DetectionTarget;
import io.trainyard.engine.extension.detection.export.DetectionExport;
import io.trainyard.engine.extension.forecast.ForecastKind;
import io.trainyard.engine.extension.sound.SoundKind;
import io.trainyard.engine.kind.ModelKind;
import io.trainyard.engine.picture.PictureKind;
import io.trainyard.engine.recording.RecordingKind;
import io.trainyard.engine.table.TableKind;
import io.trainyard.engine.tags.MultiLabelExport;
import io.trainyard.engine.tags.MultiLabelTarget;
import io.trainyard.engine.targets.ClassificationTarget;
import io.trainyard.engine.targets.RegressionTarget;
import io.trainyard.engine.targets.Target;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The engine's only list of the kinds of data and of label, and so the only class of its core that
 * names an extension. It maps a kind of data to its {@link ModelKind}, and a kind of label to its
 * {@link Target} and {@link LabelExport}.
 */
public final class ModelKinds {
  private ModelKinds() {}

  /** Returns the kind of a model. A model without a preparation takes pictures or plain items. */
  public static ModelKind of(@Nullable Preparation preparation) {
    return switch (preparation) {
      case null -> new PictureKind(null);
      case TablePreparation table -> new TableKind(table);
      case PicturePreparation picture when LabelKind.of(picture).hasBoxes() ->
          new DetectionKind(picture);
      case PicturePreparation picture -> new PictureKind(picture);
      case SeriesPreparation series -> new RecordingKind(series);
      case ForecastPreparation forecast -> new ForecastKind(forecast);
      case SoundPreparation sound -> new SoundKind(sound);
    };
  }

  /** Returns the kind of a dataset, and also recognises an old table without a preparation. */
  public static ModelKind ofDataset(DatasetManifest manifest) {
    return manifest.preparation() == null
            && DatasetManifest.TABULAR_CLASSIFICATION.equals(manifest.kind())
        ? TableKind.WITHOUT_KNOWN_COLUMNS
        : of(manifest.preparation());
  }

  /** The preparation is a parameter, because the files of old models do not contain it. */
  public static KindExport export(ModelProvenance model, @Nullable Preparation preparation) {
    return of(preparation).export(new ItemShape(model.itemShape()), model.embedding());
  }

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

  public static LabelExport labelExport(ModelProvenance model, @Nullable Double threshold) {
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
