package io.trainyard.data.series;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.picture.folder.SensorArchive;
import io.trainyard.data.picture.folder.SensorArchive.Sensor;
import io.trainyard.data.picture.folder.SplitAndClass;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.file.TableText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Reads the tables of each recording's sensors. Not thread-safe. */
final class SensorReader implements SensorArchive.Visitor {
  private final Reading reading;
  private final TrackSink sink;
  private final SensorChannels channels;

  SensorReader(Reading reading, SensorChannels channels, TrackSink sink) {
    this.reading = reading;
    this.sink = sink;
    this.channels = channels;
  }

  @Override
  public void recording(String name, SplitAndClass place, List<Sensor> sensors) throws IOException {
    JoinedRecording recording = new JoinedRecording(name);
    Reading inner = reading.in(place, true);
    for (Sensor sensor : sensors) {
      if (!channels.wants(sensor.name())) {
        unused(sensor.file());
      } else if (!recording.isTooLarge()) {
        DatasetFile file = sensor.content().unpack();
        try {
          read(sensor, file, inner, recording);
        } catch (TrainyardException e) {
          if (e.problem().field() != null) {
            throw e;
          }
          // Apps write files without rows for sensors that were off. Its channels will be missed.
          unused(sensor.file());
        }
      }
    }
    recording.sendTo(sink);
  }

  private void read(Sensor sensor, DatasetFile file, Reading inner, JoinedRecording recording)
      throws IOException {
    List<Track> tracks = new ArrayList<>();
    try (TableText text = TableText.open(file, inner.folder())) {
      ProfiledTable table =
          ProfiledTable.of(text, inner.options().delimiter(), inner.options().header());
      Reading timed = inner.forSensor(table.layout().names(), recording.clock());
      TableHead head = TableHead.of(table, timed.options());
      ColumnRoles roles = channels.choose(sensor.name(), RoleDetection.find(head, timed));
      if (!roles.wide() && !roles.values().isEmpty()) {
        text.warnings().forEach(sink::note);
        StepRows.load(table, roles, inner, sink).read(collector(tracks));
      }
    }
    if (tracks.size() != 1) {
      unused(sensor.file());
      return;
    }
    Track track = tracks.get(0);
    List<String> names = channels.names(sensor.name(), track.channels());
    recording.add(
        sensor.name(),
        new Track(track.place(), track.label(), names, track.values(), track.steps()),
        track.times());
  }

  private TrackSink collector(List<Track> tracks) {
    return new TrackSink() {
      @Override
      public void add(Track track) {
        tracks.add(track);
      }

      @Override
      public void note(String sentence) {
        sink.note(sentence);
      }
    };
  }

  @Override
  public void damaged(String name, TrainyardException why) throws IOException {
    sink.fault(ArchiveTracks.fault(name, why));
  }

  @Override
  public void unused(String file) {
    channels.unused(file);
  }

  @Override
  public void note(String sentence) {
    sink.note(sentence);
  }
}
