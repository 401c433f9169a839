package io.trainyard.data.recording;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.SeriesSource.Form;
import io.trainyard.contract.dataset.SeriesSource.Windows;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.DatasetFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.commons.io.function.IOConsumer;
import org.jspecify.annotations.Nullable;

/** Makes the items for a model from recordings in any form. Blocking; not thread-safe. */
public final class NewRecordings {
  /** A model of whole recordings takes one that is this many times too long for a log. */
  private static final int LOG_FACTOR = 3;

  private final SeriesPreparation model;
  private final RecordingNotes notes = new RecordingNotes();

  /**
   * A recording or a window.
   *
   * @param name its id, its file or its number; for a window, its first and last time, too
   * @param cells one for each of the {@link #COLUMNS}
   * @param item throws INVALID_ITEM if the recording does not fit the model
   * @param notes about values that were filled
   */
  public record Found(String name, List<String> cells, Supplier<float[]> item, List<String> notes) {
    /** The label is that of the file, if it has one. */
    public static final List<String> COLUMNS = List.of("recording", "from", "to", "label");
  }

  public NewRecordings(SeriesPreparation model) {
    this.model = model;
  }

  /**
   * Reads a file. Throws INVALID_DATASET if it is rejected as a whole.
   *
   * @param classes the classes of the model
   * @param folder for what is unpacked
   */
  public void read(DatasetFile file, List<String> classes, Path folder, IOConsumer<Found> receiver)
      throws IOException {
    try (TrackFile tracks =
        TrackFile.open(
            file,
            RecordingContext.of(UploadOptions.NONE, folder, model, classes),
            model.source())) {
      tracks.read(
          new TrackSink() {
            @Override
            public void add(Track track) throws IOException {
              cut(track, receiver);
            }

            @Override
            public void fault(DatasetFault fault) throws IOException {
              receiver.accept(
                  refused(fault.file(), List.of(fault.file(), "", "", ""), fault.why()));
            }

            @Override
            public void note(String sentence) {
              notes.add(sentence);
            }
          });
    }
  }

  /** Makes a recording of the values of each channel, with NaN for a gap. */
  public Found of(double[][] channels) {
    float[][] values = new float[channels.length][];
    for (int channel = 0; channel < values.length; channel++) {
      values[channel] = new float[channels[channel].length];
      for (int step = 0; step < values[channel].length; step++) {
        values[channel][step] = Track.value(channels[channel][step]);
      }
    }
    Track.Place place = new Track.Place(model.source(), "1", "", 0, "", Split.TEST);
    Track track = new Track(place, "", model.channelNames(), values, null);
    return found(Recording.whole(track, track.find(model.channelNames())), false);
  }

  public List<String> notes() {
    return notes.sentences(model.steps());
  }

  private void cut(Track track, IOConsumer<Found> receiver) throws IOException {
    int[] channels = track.find(model.channelNames());
    Windows windows = windows(track);
    List<String> sensors = model.source().joinedSensors();
    if (sensors.size() > 1 && Arrays.stream(channels).anyMatch(channel -> channel < 0)) {
      notes.add(ImportNote.SENSORS_NEEDED.sentence(Words.all(sensors, "and")));
    }
    if (windows == null || Arrays.stream(channels).anyMatch(channel -> channel < 0)) {
      receiver.accept(found(Recording.whole(track, channels), false));
      return;
    }
    notes.add(ImportNote.WINDOWS_ANSWERED.sentence(windows.length(), windows.stride()));
    for (Segment segment : Segment.of(track, false)) {
      // The last window ends with the segment, so that each row gets a prediction.
      int last = Math.max(segment.from(), segment.to() - windows.length());
      for (int from :
          IntStream.concat(segment.starts(windows).filter(at -> at < last), IntStream.of(last))
              .toArray()) {
        int to = Math.min(segment.to(), from + windows.length());
        receiver.accept(
            found(new Recording(track, channels, from, to, label(track, from, to)), true));
      }
    }
  }

  /** Returns null if the track is one recording. */
  private @Nullable Windows windows(Track track) {
    Windows trained = model.source().windows();
    if (trained != null) {
      return track.length() > trained.length() ? trained : null;
    }
    boolean log =
        track.place().source().form() == Form.LOG && track.length() >= LOG_FACTOR * model.steps();
    return log ? new Windows(model.steps(), model.steps() / 2) : null;
  }

  /** A window in which the class changes has none. */
  private String label(Track track, int from, int to) {
    String last = track.labelAt(to - 1);
    boolean one = IntStream.range(from, to).allMatch(step -> track.labelAt(step).equals(last));
    return one || !LabelKind.of(model).hasClasses() ? last : "";
  }

  private Found found(Recording recording, boolean window) {
    Track track = recording.track();
    String from = recording.to() == 0 ? "" : track.momentAt(recording.from());
    String to = recording.to() == 0 ? "" : track.momentAt(recording.to() - 1);
    Track.Place place = track.place();
    String name =
        !window
            ? place.name()
            : (place.source().form() == Form.LOG ? "" : place.name() + ", ") + from + " to " + to;
    List<String> cells = List.of(place.name(), from, to, recording.label());
    Optional<String> fault = recording.fault(model.channelNames());
    if (fault.isPresent()) {
      return refused(name, cells, fault.get());
    }
    notes.count(recording);
    long gaps = recording.gaps();
    return new Found(
        name,
        cells,
        () -> model.item(recording.stretched(model.steps())),
        gaps == 0 ? List.of() : List.of(ImportNote.GAPS_INTERPOLATED.sentence(gaps)));
  }

  private static Found refused(String name, List<String> cells, String why) {
    return new Found(
        name,
        cells,
        () -> {
          throw new TrainyardException(ErrorCode.INVALID_ITEM, "The recording " + why + ".");
        },
        List.of());
  }
}
