package io.trainyard.data.picture.table;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.data.picture.file.PendingPicture;
import io.trainyard.data.picture.file.PendingPictures;
import io.trainyard.data.picture.file.PictureDecoder;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.picture.folder.UnpackedSizeLimit;
import io.trainyard.data.staging.CloseOnFailure;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.file.LayoutDetection;
import io.trainyard.data.table.file.Row;
import io.trainyard.data.table.file.TableText;
import io.trainyard.data.table.format.ParquetPictures;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.IOConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A table in Parquet with a picture file in each row. Closing it deletes what was unpacked. */
public final class EmbeddedPictures implements PendingPictures, Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedPictures.class);

  private final DatasetFile file;
  private final long fileBytes;
  private final ParquetPictures pictures;
  private final ProfiledTable table;
  private final UnpackedSizeLimit limit;

  private EmbeddedPictures(DatasetFile file, ParquetPictures pictures, TableText text)
      throws IOException {
    this.file = file;
    this.fileBytes = Files.size(file.path());
    this.pictures = pictures;
    this.table = ProfiledTable.ofAllRows(text, LayoutDetection.detect(text, null, true, List.of()));
    this.limit = new UnpackedSizeLimit(file, fileBytes);
  }

  /** The column with the pictures; empty for all other files. */
  public static Optional<String> columnIn(DatasetFile file, Path folder) throws IOException {
    try {
      return TableText.pictureColumn(file, folder, start -> !PictureDecoder.isUnknown(start));
    } catch (TrainyardException e) {
      LOG.debug("No pictures can be read from {}; the next reader names its fault", file.name(), e);
      return Optional.empty();
    }
  }

  public static Optional<EmbeddedPictures> open(DatasetFile file, Path folder) throws IOException {
    Optional<String> column = columnIn(file, folder);
    if (column.isEmpty()) {
      return Optional.empty();
    }
    ParquetPictures pictures = new ParquetPictures(file, column.get(), folder);
    TableText text = CloseOnFailure.get(pictures, () -> TableText.open(file, folder, pictures));
    return Optional.of(
        CloseOnFailure.get(
            () -> IOUtils.close(text, pictures), () -> new EmbeddedPictures(file, pictures, text)));
  }

  public ProfiledTable table() {
    return table;
  }

  public String column() {
    return table.layout().names().get(pictures.index());
  }

  public List<Integer> others() {
    return IntStream.range(0, table.layout().width())
        .filter(at -> at != pictures.index())
        .boxed()
        .toList();
  }

  /** Returns the other columns without the one with the file names, which are no labels. */
  public List<Integer> besides() {
    return others().stream()
        .filter(at -> !table.layout().names().get(at).equals(pictures.pathColumn()))
        .toList();
  }

  public PendingPicture in(Row row) {
    String cell = row.cell(pictures.index()).toString();
    // Only a part that lacks the column has an empty cell.
    return new Embedded(pictures, cell.isEmpty() ? -1 : Integer.parseInt(cell), limit);
  }

  @Override
  public int pictures() {
    return pictures.size();
  }

  @Override
  public void forSome(int count, IOConsumer<PendingPicture> visitor) throws IOException {
    UnpackedSizeLimit own = new UnpackedSizeLimit(file, fileBytes);
    for (int at = 0; at < pictures.size(); at += Math.max(1, pictures.size() / count)) {
      visitor.accept(new Embedded(pictures, at, own));
    }
  }

  @Override
  public void close() throws IOException {
    IOUtils.close(table, pictures);
  }

  private record Embedded(ParquetPictures all, int position, UnpackedSizeLimit limit)
      implements PendingPicture {
    @Override
    public long bytes() {
      return position < 0 ? 0 : all.bytes(position);
    }

    @Override
    public byte[] unpack() throws IOException, UnreadablePictureException {
      if (bytes() > PictureUse.MAX_STORED_FILE_BYTES) {
        throw new UnreadablePictureException(
            "is larger than " + (PictureUse.MAX_STORED_FILE_BYTES >> 20) + " MB");
      }
      return position < 0 ? new byte[0] : all.read(position);
    }
  }
}
