package io.trainyard.data.recording;

import io.trainyard.data.recording.folder.SensorArchive;
import io.trainyard.data.recording.sensor.SensorReader;
import java.io.IOException;
import java.util.List;

/** The recordings of an archive that has a table for each of their sensors. */
record SensorTracks(SensorArchive archive, Reading reading, boolean classesByName)
    implements TrackFile {
  SensorTracks(SensorArchive archive, Reading reading) {
    this(archive, reading, reading.options().label() == null);
  }

  /** The same archive without other sensors. With a column of labels, no name is a class. */
  SensorTracks only(List<String> sensors, boolean labelColumn) {
    return new SensorTracks(archive, reading.joining(sensors), classesByName && !labelColumn);
  }

  @Override
  public void read(TrackSink sink) throws IOException {
    SensorReader reader = new SensorReader(reading, classesByName, sink);
    archive.forEach(reading.classes(), reader);
    reader.report();
  }

  @Override
  public void close() throws IOException {
    archive.close();
  }
}
