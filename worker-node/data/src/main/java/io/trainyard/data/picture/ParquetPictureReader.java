package io.trainyard.data.picture;

import io.trainyard.contract.dataset.PictureColumns;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.folder.FileStaging;
import io.trainyard.data.kind.DataReader;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.picture.file.HeifPictures;
import io.trainyard.data.picture.file.PendingPicture;
import io.trainyard.data.picture.file.PictureDecoder;
import io.trainyard.data.picture.file.PictureMemory;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.picture.table.EmbeddedPictures;
import io.trainyard.data.picture.table.PictureRowOptions;
import io.trainyard.data.picture.table.RowLabels;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.column.ColumnsBesidePictures;
import io.trainyard.system.converter.HeifConverter;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Reads the picture files in Parquet, as Hugging Face writes them. Decodes on all free threads,
 * with bounded memory. Blocking.
 *
 * @param tables reads the other columns instead, if they matter more
 */
public record ParquetPictureReader(DataReader tables) implements DataReader {
  private record Placed(PendingPicture file, SplitAndClass place, ItemOrigin origin) {}

  @Override
  public boolean recognises(Upload upload) throws IOException {
    PictureRowOptions options = new PictureRowOptions(upload.options());
    return (options.isOpen() || options.asked())
        && EmbeddedPictures.columnIn(upload.file(), upload.folder()).isPresent();
  }

  @Override
  public ParsedDataset read(Upload upload) throws IOException {
    PictureRowOptions options = new PictureRowOptions(upload.options());
    String column;
    try (EmbeddedPictures rows = open(upload.file(), upload)) {
      ProfiledTable table = rows.table();
      ColumnsBesidePictures others =
          new ColumnsBesidePictures(
              table.layout(), table.profiles(), upload.options(), rows.besides());
      if (options.asked() || others.informative().size() <= 1 || options.allowGuess(others, true)) {
        options.refuseObstacle();
        table.text().checkLabel(upload.options().label());
        RowLabels labels = RowLabels.of(table, others, upload.options());
        return FileStaging.read(
            upload,
            files -> stage(rows, upload, PictureRowStaging.of(files, upload, table, labels)));
      }
      column = rows.column();
    }
    return tables.read(upload).with(PictureRowOptions.offer(column));
  }

  private static EmbeddedPictures open(DatasetFile file, Upload upload) throws IOException {
    return EmbeddedPictures.open(file, upload.folder())
        .orElseThrow(() -> DatasetErrors.invalidFile(ReasonCode.NO_PICTURES, file.name()));
  }

  private static ParsedDataset stage(
      EmbeddedPictures rows, Upload upload, PictureRowStaging staging) throws IOException {
    staging.pictures().prepareFor(rows).ifPresent(staging.files().notes()::add);
    add(rows, false, staging);
    if (upload.test().isPresent()) {
      try (EmbeddedPictures test = open(upload.test().get(), upload)) {
        add(test, true, staging);
      }
    }
    String label = staging.labels().column().name();
    return staging.toDataset(
        new PictureColumns(label, List.of(rows.column()), 0, Map.of()), rows.column());
  }

  private static void add(EmbeddedPictures rows, boolean test, PictureRowStaging staging)
      throws IOException {
    PictureStaging pictures = staging.pictures();
    PictureBatches<Placed, PictureStaging.Fitted> batches =
        new PictureBatches<>(
            pictures::batchSize,
            picture -> fit(picture.file(), pictures),
            (picture, fitted) -> pictures.add(picture.place(), picture.origin(), fitted),
            (picture, why) -> staging.leaveOut(picture.origin(), why));
    staging.forEach(
        rows.table(),
        test,
        (row, place, origin) -> batches.accept(new Placed(rows.in(row), place, origin)));
    batches.finish();
  }

  private static PictureStaging.Fitted fit(PendingPicture picture, PictureStaging pictures)
      throws IOException, UnreadablePictureException {
    return PictureMemory.withConvertedFile(
        picture.bytes(),
        picture::unpack,
        file -> HeifPictures.convert(file, HeifConverter.INSTALLED),
        file ->
            PictureDecoder.decode(file, pictures.preparation(), picture.limit(), pictures::fit));
  }
}
