package io.trainyard.data.recording.sensor;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.data.recording.StepRows;
import io.trainyard.data.recording.Track;
import io.trainyard.data.recording.TrackSink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Collects the sensors of a recording, and joins them at the steps of the fastest. */
final class JoinedRecording {
  private final String name;
  private final Map<String, SensorSignal> signals = new LinkedHashMap<>();
  private @Nullable Fastest fastest;
  private @Nullable Fastest labelled;
  private long columns;

  private record Fastest(Track track, SensorSignal signal) {}

  JoinedRecording(String name) {
    this.name = name;
  }

  /** The channels of the track have the names that they get in the recording. */
  void add(String sensor, Track track, double[] times) {
    SensorSignal signal = new SensorSignal(track.channels(), track.values(), times);
    signals.put(sensor, signal);
    // A time needs the memory of two values.
    columns += track.channels().size() + 2;
    if (fastest == null || track.length() > fastest.track().length()) {
      fastest = new Fastest(track, signal);
    }
    if ((!track.label().isEmpty() || track.changesLabel())
        && (labelled == null || track.length() > labelled.track().length())) {
      labelled = new Fastest(track, signal);
    }
  }

  boolean hasLabels() {
    return labelled != null;
  }

  /** The column of times that the sensors have had so far; null unless it is a single one. */
  @Nullable String clock() {
    Track.Steps steps = fastest == null ? null : fastest.track().steps();
    return steps == null ? null : steps.table().clock();
  }

  boolean isTooLarge() {
    return fastest != null && columns * fastest.track().length() > StepRows.MAX_VALUES;
  }

  /** Sends the recording or a fault. The recording gets the given label unless a sensor has one. */
  void sendTo(TrackSink sink, String otherLabel) throws IOException {
    if (fastest == null) {
      sink.noSensor(name);
      return;
    }
    if (isTooLarge()) {
      sink.fault(
          DatasetFault.ofFile(name, ImportNote.FAULT_SENSOR_VALUES.sentence(StepRows.MAX_VALUES)));
      return;
    }
    List<String> channels = new ArrayList<>();
    List<float[]> values = new ArrayList<>();
    for (Map.Entry<String, SensorSignal> sensor : signals.entrySet()) {
      SensorSignal signal = sensor.getValue();
      if (signals.size() > 1 && !signal.fits(fastest.signal())) {
        sink.fault(
            DatasetFault.ofFile(name, ImportNote.FAULT_SENSOR_TIMES.sentence(sensor.getKey())));
        return;
      }
      channels.addAll(signal.channels());
      values.addAll(List.of(signals.size() > 1 ? signal.at(fastest.signal()) : signal.values()));
    }
    Track track = fastest.track();
    Track labels = labelled == null ? track : labelled.track();
    Track.Steps steps = Objects.requireNonNull(track.steps());
    sink.add(
        new Track(
            place(track.place(), labels.place().source().labelColumn()),
            labelled == null ? otherLabel : labels.label(),
            channels,
            values.toArray(float[][]::new),
            new Track.Steps(steps.table(), steps.timeline(), labelsAt(fastest, otherLabel))));
  }

  private List<String> labelsAt(Fastest steps, String otherLabel) {
    if (labelled == null) {
      return Collections.nCopies(steps.track().length(), otherLabel);
    }
    List<String> own = Objects.requireNonNull(labelled.track().steps()).labels();
    // The fastest sensor needs no clock, and alone it may have one that goes back.
    return labelled.equals(steps) ? own : labelled.signal().labelsAt(steps.signal(), own);
  }

  private Track.Place place(Track.Place own, @Nullable String labelColumn) {
    SeriesSource source =
        new SeriesSource(
            SeriesSource.Form.FILES,
            labelColumn,
            null,
            own.source().timeColumn(),
            null,
            List.copyOf(signals.keySet()));
    return new Track.Place(source, name, name, 0, own.person(), own.split());
  }
}
