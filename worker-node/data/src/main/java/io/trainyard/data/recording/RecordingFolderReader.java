package io.trainyard.data.recording;

import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.kind.DataReader;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.recording.folder.SensorArchive;
import io.trainyard.data.recording.folder.TableArchive;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Reads archives of recordings, and whatever the user asks to be read as recordings. */
public final class RecordingFolderReader implements DataReader {
  @Override
  public boolean recognises(Upload upload) throws IOException {
    UploadOptions options = upload.options();
    if ((options.series().as() != null && !options.series().wantsSeries())
        || options.series().wantsForecast()) {
      return false;
    }
    Optional<SensorArchive> sensors =
        SensorArchive.open(upload.file(), upload.folder(), options, List.of());
    if (sensors.isPresent()) {
      sensors.get().close();
      return true;
    }
    Optional<TableArchive> archive = TableArchive.open(upload.file(), List.of(), false);
    if (archive.isEmpty()) {
      return options.series().wantsSeries();
    }
    try (TableArchive open = archive.get()) {
      return options.series().wantsSeries() || open.looksLikeRecordings();
    }
  }

  @Override
  public ParsedDataset read(Upload upload) throws IOException {
    return RecordingDatasetReader.read(upload);
  }
}
