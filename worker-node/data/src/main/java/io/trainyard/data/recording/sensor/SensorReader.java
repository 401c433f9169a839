package io.trainyard.data.recording.sensor;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.recording.ArchiveTracks;
import io.trainyard.data.recording.ColumnRoles;
import io.trainyard.data.recording.RecordingContext;
import io.trainyard.data.recording.RoleDetection;
import io.trainyard.data.recording.RoleNames;
import io.trainyard.data.recording.StepRows;
import io.trainyard.data.recording.Track;
import io.trainyard.data.recording.TrackSink;
import io.trainyard.data.recording.TsFile;
import io.trainyard.data.recording.folder.SensorArchive;
import io.trainyard.data.recording.folder.SensorArchive.Place;
import io.trainyard.data.recording.folder.SensorArchive.Sensor;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.file.TableText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the tables of each recording's sensors. Not thread-safe. */
public final class SensorReader implements SensorArchive.Visitor {
  private final RecordingContext context;
  private final TrackSink sink;
  private final SensorChannels channels;
  private final boolean classesByName;
  private boolean labelFound;
  private boolean nameUsed;

  public SensorReader(RecordingContext context, boolean classesByName, TrackSink sink) {
    this.classesByName = classesByName;
    this.context = context;
    this.sink = sink;
    this.channels = new SensorChannels(context);
  }

  @Override
  public void recording(String name, Place place, List<Sensor> sensors) throws IOException {
    JoinedRecording recording = new JoinedRecording(name);
    for (Sensor sensor : sensors) {
      if (!channels.wants(sensor.name())) {
        unused(sensor.file());
      } else if (!recording.isTooLarge()) {
        DatasetFile file = sensor.content().get();
        try {
          read(sensor, file, place, recording);
        } catch (TrainyardException e) {
          if (e.problem().field() != null) {
            throw e;
          }
          if (!hasNoData(sensor, e.problem().codedReason())) {
            damaged(file.name(), e);
            return;
          }
          unused(sensor.file());
        }
      }
    }
    String named = place.classInName().filter(candidate -> classesByName).orElse("");
    nameUsed |= !named.isEmpty() && !recording.hasLabels();
    recording.sendTo(sink, named);
  }

  /** Apps write files without rows for sensors that were off. */
  private static boolean hasNoData(Sensor sensor, @Nullable CodedReason reason) {
    String code = reason == null ? "" : reason.code();
    return code.equals(ReasonCode.FILE_EMPTY.name())
        || code.equals(ReasonCode.NO_ROWS.name())
        || (code.equals(ReasonCode.NO_TABLE.name()) && sensor.mayBeNotes());
  }

  /** Where a name could be the class, no column is guessed to be the label: it may be a channel. */
  private RecordingContext context(Place place, List<String> columns) {
    boolean labelled =
        context.options().label() == null
            ? columns.stream()
                .anyMatch(column -> RoleNames.isLabel(column) || RoleNames.mayBeLabel(column))
            : context.findsLabelIn(columns);
    labelFound |= labelled;
    SplitAndClass folders = place.ofFolders();
    return labelled || context.model() != null || place.classInName().isEmpty()
        ? context.in(folders, true)
        : context.in(SplitAndClass.of(folders.split(), Optional.of("")), true);
  }

  private void read(Sensor sensor, DatasetFile file, Place place, JoinedRecording recording)
      throws IOException {
    List<Track> tracks = new ArrayList<>();
    try (TableText text = TableText.open(file, context.folder())) {
      if (TsFile.startsLike(text.head())) {
        unused(sensor.file());
        return;
      }
      ProfiledTable table = ProfiledTable.of(text, context.options());
      RecordingContext inner = context(place, table.layout().names());
      RecordingContext timed = inner.forSensor(table.layout().names(), recording.clock());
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

  /** Throws INVALID_DATASET if no sensor has the column that is to be the label. */
  public void report() {
    String label = context.options().label();
    if (label != null && !labelFound) {
      throw DatasetErrors.invalidOption(
          "label", ReasonCode.UNKNOWN_SENSOR_COLUMN, Words.printable(label));
    }
    if (nameUsed && context.classes().isEmpty()) {
      sink.note(ImportNote.CLASSES_FROM_RECORDINGS.sentence());
    }
    channels.report(sink);
  }
}
