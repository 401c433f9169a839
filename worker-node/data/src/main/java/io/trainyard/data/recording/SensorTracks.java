package io.trainyard.data.recording;

import io.trainyard.data.recording.folder.SensorArchive;
import io.trainyard.data.recording.sensor.SensorReader;
import java.io.IOException;
import java.util.List;

/** The recordings of an archive that has a table for each of their sensors. */
record SensorTracks(SensorArchive archive, RecordingContext context, boolean classesByName)
    implements TrackFile {

  /** Returns the archive with only these sensors. With a column of labels, no name is a class. */
  SensorTracks only(List<String> sensors, boolean labelColumn) {
    return new SensorTracks(archive, context.joining(sensors), classesByName && !labelColumn);
  }

  @Override
  public void read(TrackSink sink) throws IOException {
    SensorReader reader = new SensorReader(context, classesByName, sink);
    archive.forEach(context.classes(), reader);
    reader.report();
  }

  @Override
  public void close() throws IOException {
    archive.close();
  }
}
