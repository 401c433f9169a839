package io.trainyard.data.series;

import io.trainyard.data.picture.folder.SensorArchive;
import java.io.IOException;
import java.util.List;

/** The recordings of an archive that has a table for each of their sensors. */
record SensorTracks(SensorArchive archive, Reading reading) implements TrackFile {
  /** The same archive without other sensors. */
  SensorTracks only(List<String> sensors) {
    return new SensorTracks(archive, reading.joining(sensors));
  }

  @Override
  public void read(TrackSink sink) throws IOException {
    SensorChannels channels = new SensorChannels(reading);
    SensorReader reader = new SensorReader(reading, channels, sink);
    archive.forEach(reading.classes(), reading.options().label() == null, reader);
    channels.report(sink);
  }

  @Override
  public void close() throws IOException {
    archive.close();
  }
}
