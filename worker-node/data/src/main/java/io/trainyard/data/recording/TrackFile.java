package io.trainyard.data.recording;

import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.data.heuristics.Shares;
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
  static TrackFile open(DatasetFile file, RecordingContext context, @Nullable SeriesSource trained)
      throws IOException {
    Optional<SensorArchive> sensors =
        context.mayJoin() || !context.sensors().isEmpty()
            ? SensorArchive.open(file, context.folder(), context.options(), context.sensors())
            : Optional.empty();
    if (sensors.isPresent()) {
      return new SensorTracks(
          sensors.get(), context, /* classesByName= */ context.options().label() == null);
    }
    // Files that were cut into windows have the form LOG, but their folders gave the labels.
    boolean apart =
        trained != null
            && (trained.form() == SeriesSource.Form.FILES || trained.labelColumn() == null);
    Optional<TableArchive> archive = TableArchive.open(file, context.classes(), apart);
    return archive.isPresent() ? new ArchiveTracks(archive.get(), context) : single(file, context);
  }

  /**
   * A first row of mostly decimals is a header of times only if it also has a name such as label.
   */
  private static boolean isHeader(List<String> first, boolean detected) {
    long decimals =
        first.stream().filter(cell -> cell.matches("-?\\d*[.,]\\d+([eE][-+]?\\d+)?")).count();
    return Shares.isMost(decimals, first.size())
        ? first.stream().anyMatch(RoleNames::isLabel)
        : detected;
  }

  /** Opens a file that is no archive of several. */
  static TrackFile single(DatasetFile file, RecordingContext context) throws IOException {
    TableText text = TableText.open(file, context.folder());
    try {
      if (TsFile.startsLike(text.head())) {
        return new TsFile(text, context);
      }
      String delimiter = context.options().delimiter();
      Boolean header = context.options().header();
      List<String> names = ProfiledTable.namesIn(context.options());
      if (header == null) {
        header = LayoutDetection.detect(text, delimiter, TrackFile::isHeader, names).header();
      }
      return new TableTracks(ProfiledTable.of(text, delimiter, header, names), context);
    } catch (IOException | RuntimeException e) {
      text.close();
      throw e;
    }
  }
}
