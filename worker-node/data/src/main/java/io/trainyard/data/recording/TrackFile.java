package io.trainyard.data.recording;

import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.data.recording.folder.SensorArchive;
import io.trainyard.data.recording.folder.TableArchive;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.file.LayoutDetection;
import io.trainyard.data.table.file.TableText;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A file of recordings in any form, which can be read several times. Not thread-safe. */
sealed interface TrackFile extends Closeable
    permits TsFile, TableTracks, ArchiveTracks, SensorTracks {
  void read(TrackSink sink) throws IOException;

  /** The source is that of the training data; null if the file is the training data. */
  static TrackFile open(DatasetFile file, Reading reading, @Nullable SeriesSource trained)
      throws IOException {
    Optional<SensorArchive> sensors =
        reading.mayJoin() || !reading.sensors().isEmpty()
            ? SensorArchive.open(file, reading.folder(), reading.options(), reading.sensors())
            : Optional.empty();
    if (sensors.isPresent()) {
      return new SensorTracks(sensors.get(), reading);
    }
    // Files that were cut into windows have the form LOG, but their folders gave the labels.
    boolean apart =
        trained != null
            && (trained.form() == SeriesSource.Form.FILES || trained.labelColumn() == null);
    Optional<TableArchive> archive = TableArchive.open(file, reading.classes(), apart);
    return archive.isPresent() ? new ArchiveTracks(archive.get(), reading) : single(file, reading);
  }

  /**
   * A short first recording is no header, and times are one if a name such as label is among them.
   */
  private static boolean isHeader(List<String> first, boolean detected) {
    long decimals =
        first.stream().filter(cell -> cell.matches("-?\\d*[.,]\\d+([eE][-+]?\\d+)?")).count();
    return 2 * decimals > first.size() ? first.stream().anyMatch(RoleNames::isLabel) : detected;
  }

  /** Opens a file that is no archive of several. */
  static TrackFile single(DatasetFile file, Reading reading) throws IOException {
    TableText text = TableText.open(file, reading.folder());
    try {
      if (TsFile.startsLike(text.head())) {
        return new TsFile(text, reading);
      }
      String delimiter = reading.options().delimiter();
      Boolean header = reading.options().header();
      List<String> names = ProfiledTable.namesIn(reading.options());
      if (header == null) {
        header = LayoutDetection.detect(text, delimiter, TrackFile::isHeader, names).header();
      }
      return new TableTracks(ProfiledTable.of(text, delimiter, header, names), reading);
    } catch (IOException | RuntimeException e) {
      text.close();
      throw e;
    }
  }
}
