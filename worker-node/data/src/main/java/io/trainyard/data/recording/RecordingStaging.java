package io.trainyard.data.recording;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.SeriesSource.Windows;
import io.trainyard.data.item.Split;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.staging.ItemStaging;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Cuts tracks into recordings and stages them at their common length, in their own units. Not
 * thread-safe.
 */
final class RecordingStaging implements TrackSink {
  /** The steps of a class are divided into about this many blocks, if its runs are longer. */
  private static final int BLOCKS = 12;

  /** With at least this many tracks, the windows of each track stay together. */
  private static final int MANY_TRACKS = 12;

  private final RecordingPlanner.Plan plan;
  private final ItemStaging staging;

  private final RecordingNotes notes = new RecordingNotes();
  private final RecordingGroups groups = new RecordingGroups();
  private long withoutLabel;

  RecordingStaging(RecordingPlanner.Plan plan, ItemStaging staging) {
    this.plan = plan;
    this.staging = staging;
  }

  @Override
  public void add(Track track) throws IOException {
    int[] channels = track.find(plan.channels());
    Windows windows = plan.source().windows();
    groups.nextBlock();
    if (windows != null) {
      cut(track, channels, windows);
    } else if (track.changesLabel()) {
      fault(track.place().fault(ImportNote.FAULT_LABELS.sentence()));
    } else {
      stage(Recording.whole(track, channels));
    }
  }

  /** Windows overlap only within a block, so whole blocks can go to different splits. */
  private void cut(Track track, int[] channels, Windows windows) throws IOException {
    boolean classes = plan.numbers().isEmpty();
    for (Segment run : Segment.of(track, classes || plan.usualRun() >= windows.length())) {
      long steps =
          classes
              ? plan.stepsOfLabel().getOrDefault(track.labelAt(run.from()), 0L)
              : plan.allSteps();
      boolean whole = plan.tracks() >= MANY_TRACKS || track.place().split() == Split.TEST;
      long block = Math.max(steps / BLOCKS, windows.length());
      for (Segment part : whole ? List.of(run) : run.parts(block)) {
        if (!whole) {
          groups.nextBlock();
        }
        for (int from : part.starts(windows).toArray()) {
          int to = from + windows.length();
          stage(new Recording(track, channels, from, to, track.labelAt(to - 1)));
        }
      }
    }
  }

  private void stage(Recording recording) throws IOException {
    Track.Place place = recording.track().place();
    String label = recording.label();
    double number = plan.numbers().map(parser -> parser.parse(label)).orElse(0.0);
    if (label.isEmpty() || !(Math.abs(number) <= NumberLabel.MAX_VALUE)) {
      withoutLabel++;
      return;
    }
    boolean window = plan.source().windows() != null;
    long line = window ? recording.track().lineAt(recording.from()) : place.line();
    Optional<String> fault =
        ClassNumbering.isValidName(label)
            ? recording.fault(plan.channels())
            : Optional.of(ImportNote.FAULT_CLASS_NAME.sentence());
    if (fault.isPresent()) {
      fault(new DatasetFault(place.file(), line == 0 ? null : line, null, fault.get()));
      return;
    }
    String className = plan.numbers().isPresent() ? RecordingLabels.nameIn(plan.source()) : label;
    ItemOrigin origin = new ItemOrigin(place.file(), line, cells(recording));
    staging.add(place.split(), className, bytes(recording, number), origin);
    notes.count(recording);
    groups.add(place);
  }

  List<String> originColumns() {
    List<String> columns = new ArrayList<>();
    Optional.ofNullable(plan.source().idColumn()).ifPresent(columns::add);
    columns.addAll(plan.source().windows() == null ? List.of() : List.of("from", "to"));
    return columns;
  }

  private List<String> cells(Recording recording) {
    Track track = recording.track();
    List<String> cells = new ArrayList<>();
    if (plan.source().idColumn() != null) {
      cells.add(track.place().name());
    }
    if (plan.source().windows() != null) {
      cells.addAll(List.of(track.momentAt(recording.from()), track.momentAt(recording.to() - 1)));
    }
    return cells;
  }

  int itemBytes() {
    int label = plan.numbers().isPresent() ? Double.BYTES : 0;
    return plan.channels().size() * plan.steps() * Float.BYTES + label;
  }

  private byte[] bytes(Recording recording, double number) {
    ByteBuffer item = ByteBuffer.allocate(itemBytes());
    for (double[] channel : recording.stretched(plan.steps())) {
      for (int step = 0; step < plan.steps(); step++) {
        item.putFloat((float) channel[step]);
      }
    }
    return (item.hasRemaining() ? item.putDouble(number) : item).array();
  }

  @Override
  public void fault(DatasetFault fault) {
    staging.faults().add(fault);
  }

  @Override
  public void note(String sentence) {
    notes.add(sentence);
  }

  RecordingGroups groups() {
    return groups;
  }

  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    Windows windows = plan.source().windows();
    if (windows != null) {
      warnings.add(ImportNote.WINDOWS_CUT.sentence(windows.length(), windows.stride()));
    }
    warnings.addAll(notes.sentences(plan.steps()));
    if (withoutLabel > 0) {
      warnings.add(ImportNote.RECORDINGS_WITHOUT_LABEL.sentence(withoutLabel));
    }
    return warnings;
  }
}
