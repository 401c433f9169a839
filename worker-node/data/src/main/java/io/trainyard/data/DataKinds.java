package io.trainyard.data;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparationFinder;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.array.DownloadedFolderReader;
import io.trainyard.data.array.NumpyReader;
import io.trainyard.data.extension.detection.BoxFolderReader;
import io.trainyard.data.extension.forecast.ForecastData;
import io.trainyard.data.extension.forecast.ForecastTableReader;
import io.trainyard.data.extension.sound.SoundData;
import io.trainyard.data.extension.sound.SoundFolderReader;
import io.trainyard.data.kind.BoxArchives;
import io.trainyard.data.kind.DataKind;
import io.trainyard.data.kind.DataReader;
import io.trainyard.data.kind.ForecastTables;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.picture.ParquetPictureReader;
import io.trainyard.data.picture.PictureData;
import io.trainyard.data.picture.PictureFolderReader;
import io.trainyard.data.recording.RecordingData;
import io.trainyard.data.recording.RecordingDatasetReader;
import io.trainyard.data.recording.TableUploadReader;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.TableData;
import io.trainyard.data.table.TextFolderReader;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The one list of the kinds of data and of their readers. Only it names the extensions. */
public final class DataKinds {
  public static final ForecastTables FORECASTS = new ForecastTableReader();
  public static final BoxArchives BOXES = new BoxFolderReader();

  /**
   * The first reader that recognises an upload reads it. Sounds come first, because any files can
   * lie beside them. NumPy files are known by their content, however they were sent. Pictures in
   * Parquet and recordings come before tables, which can be Parquet files, too. Tables come before
   * texts, because .txt files can lie beside their parts. Pictures come last, because their reader
   * says why an archive holds nothing usable.
   */
  private static final List<DataReader> READERS =
      List.of(
          new SoundFolderReader(DataKinds::readWithoutSounds),
          new NumpyReader(),
          new ParquetPictureReader(new TableUploadReader()),
          new RecordingDatasetReader(),
          new TableUploadReader(),
          new TextFolderReader(false),
          new DownloadedFolderReader(),
          new PictureFolderReader());

  private DataKinds() {}

  /** Stages an upload; throws INVALID_DATASET if it is rejected as a whole. Blocking. */
  public static ParsedDataset read(Upload upload) throws IOException {
    return readerOf(upload).read(upload);
  }

  private static ParsedDataset readWithoutSounds(Upload upload) throws IOException {
    DataReader reader = readerOf(upload, READERS.subList(1, READERS.size()));
    return (reader instanceof TextFolderReader ? new TextFolderReader(true) : reader).read(upload);
  }

  static DataReader readerOf(Upload upload) throws IOException {
    return BOXES.recognises(upload) ? BOXES : readerOf(upload, READERS);
  }

  private static DataReader readerOf(Upload upload, List<DataReader> readers) throws IOException {
    for (DataReader reader : readers) {
      if (reader.recognises(upload)) {
        return reader;
      }
    }
    throw new IllegalStateException("no reader takes what is sent as " + upload.sentAs());
  }

  public static DataKind of(Preparation preparation) {
    return of(preparation, List.of());
  }

  public static DataKind of(DatasetManifest manifest) {
    return of(
        orPlain(preparationOf(manifest), manifest.itemShape(), manifest.labels()),
        Objects.requireNonNullElse(manifest.features(), List.of()));
  }

  public static DataKind of(ParsedDataset dataset) {
    List<Integer> shape = dataset.training().itemShape().dimensions();
    return of(orPlain(dataset.preparation(), shape, dataset.balance().names()), dataset.features());
  }

  /** The preparation of a dataset, also of an old table; null for MNIST and most IDX files. */
  public static @Nullable Preparation preparationOf(DatasetManifest manifest) {
    List<Feature> features = manifest.features();
    return manifest.preparation() == null && features != null
        ? TableData.preparationOf(features)
        : manifest.preparation();
  }

  /** Items without a preparation count as pictures. */
  public static Preparation orPlain(
      @Nullable Preparation known, List<Integer> itemShape, List<String> labels) {
    return known == null ? PicturePreparationFinder.of(null, itemShape, labels) : known;
  }

  private static DataKind of(Preparation preparation, List<Feature> features) {
    return switch (preparation) {
      case TablePreparation table -> new TableData(table, features);
      case PicturePreparation picture -> new PictureData(picture);
      case SeriesPreparation series -> new RecordingData(series);
      case ForecastPreparation forecast -> new ForecastData(forecast);
      case SoundPreparation sound -> new SoundData(sound);
    };
  }
}
