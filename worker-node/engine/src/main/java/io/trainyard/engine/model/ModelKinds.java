package io.trainyard.engine.model;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.export.KindExport;
import io.trainyard.engine.extension.detection.DetectionKind;
import io.trainyard.engine.extension.forecast.ForecastKind;
import io.trainyard.engine.extension.sound.SoundKind;
import io.trainyard.engine.kind.ModelKind;
import io.trainyard.engine.picture.PictureKind;
import io.trainyard.engine.recording.RecordingKind;
import io.trainyard.engine.table.TableKind;
import org.jspecify.annotations.Nullable;

/** Maps each kind of data to its {@link ModelKind}. This is the engine's only list of the kinds. */
public final class ModelKinds implements Preparation.Cases<ModelKind> {
  private ModelKinds() {}

  /** Returns the kind of a model. A model without a preparation takes pictures or plain items. */
  public static ModelKind of(@Nullable Preparation preparation) {
    return preparation == null ? new PictureKind(null) : preparation.match(new ModelKinds());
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

  @Override
  public ModelKind table(TablePreparation table) {
    return new TableKind(table);
  }

  @Override
  public ModelKind picture(PicturePreparation picture) {
    return LabelKind.of(picture).hasBoxes() ? new DetectionKind(picture) : new PictureKind(picture);
  }

  @Override
  public ModelKind series(SeriesPreparation series) {
    return new RecordingKind(series);
  }

  @Override
  public ModelKind forecast(ForecastPreparation forecast) {
    return new ForecastKind(forecast);
  }

  @Override
  public ModelKind sound(SoundPreparation sound) {
    return new SoundKind(sound);
  }
}
