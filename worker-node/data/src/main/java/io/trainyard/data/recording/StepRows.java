package io.trainyard.data.recording;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.SeriesSource.Form;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.GroupMembers;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.ValueText;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A table with a row for each step, in memory, because its rows may have any order. Not
 * thread-safe.
 */
public final class StepRows {
  static final int MAX_ROWS = 2_000_000;
  public static final int MAX_VALUES = 12_000_000;
  private static final int MAX_NAMES = 200_000;

  private final String file;
  private final ColumnRoles roles;
  private final RecordingContext context;
  private final float[][] values;
  private final double[] times;
  private final int[] lines;
  private final int[] tracks;
  private final String[] labels;
  private final Map<String, String> knownLabels = new HashMap<>();
  private final Map<String, Integer> ids = new HashMap<>();
  private final List<Track.Place> places = new ArrayList<>();
  private int rows;

  private StepRows(String file, ColumnRoles roles, RecordingContext context, int capacity) {
    this.file = file;
    this.roles = roles;
    this.context = context;
    this.values = new float[roles.values().size()][capacity];
    this.times = new double[capacity];
    this.lines = new int[capacity];
    this.tracks = new int[capacity];
    this.labels = new String[capacity];
  }

  static boolean fits(ProfiledTable table, ColumnRoles roles) {
    long rows = table.profiles().get(0).cells();
    return rows <= MAX_ROWS && rows * roles.values().size() <= MAX_VALUES;
  }

  public static StepRows load(
      ProfiledTable table, ColumnRoles roles, RecordingContext context, TrackSink sink)
      throws IOException {
    String file = table.text().name();
    if (!fits(table, roles)) {
      throw tooLarge(
          file, String.format(Locale.ROOT, "%,d rows or %,d values", MAX_ROWS, MAX_VALUES));
    }
    StepRows loaded = new StepRows(file, roles, context, (int) table.profiles().get(0).cells());
    List<CellParser> channels = roles.values().stream().map(TableHead::parser).toList();
    List<CellParser> times = roles.times().stream().map(TableHead::parser).toList();
    long[] ragged = {0};
    table.rowsAnd((line, cells) -> ragged[0]++).forEach(row -> loaded.add(row, channels, times));
    long skipped = ragged[0] + loaded.lines.length - loaded.rows;
    if (skipped > 0) {
      sink.note(ImportNote.STEPS_SKIPPED.sentence(file, skipped));
    }
    return loaded;
  }

  private static TrainyardException tooLarge(String file, String limit) {
    return DatasetErrors.invalidFile(
        "%s has more than the limit of %s. Divide it into several files, and give their folder."
            .formatted(file, limit));
  }

  private void add(Row row, List<CellParser> channels, List<CellParser> timeParsers) {
    double time = timeParsers.isEmpty() ? rows : 0;
    for (int i = 0; i < timeParsers.size(); i++) {
      time += timeParsers.get(i).parse(row.cell(roles.times().get(i).index()));
    }
    if (Double.isNaN(time)) {
      return;
    }
    for (int i = 0; i < values.length; i++) {
      values[i][rows] = Track.value(channels.get(i).parse(row.cell(roles.values().get(i).index())));
    }
    times[rows] = time;
    lines[rows] = (int) row.line();
    labels[rows] = context.place().className().orElseGet(() -> label(row));
    tracks[rows++] = ids.computeIfAbsent(roles.idOf(row), id -> newTrack(id, row));
    if (Math.max(ids.size(), knownLabels.size()) > MAX_NAMES) {
      throw tooLarge(file, String.format(Locale.ROOT, "%,d different ids or labels", MAX_NAMES));
    }
  }

  private String label(Row row) {
    TableColumn label = roles.label();
    return label == null
        ? ""
        : knownLabels.computeIfAbsent(row.cell(label.index()).toString(), Track::label);
  }

  private int newTrack(String id, Row row) {
    boolean many = context.oneOfMany();
    Form form = many ? Form.FILES : roles.ids().isEmpty() ? Form.LOG : Form.LONG;
    String person = roles.personOf(row);
    places.add(
        new Track.Place(
            roles.source(form),
            id.isEmpty() ? file : many ? file + ": " + id : id,
            file,
            id.isEmpty() ? 0 : row.line(),
            person.isEmpty() ? context.personOf(file) : person,
            context.place().split()));
    return places.size() - 1;
  }

  public void read(TrackSink sink) throws IOException {
    GroupMembers members = new GroupMembers(Arrays.copyOf(tracks, rows));
    List<String> channels = roles.values().stream().map(TableColumn::name).toList();
    for (int number = 0; number < places.size(); number++) {
      int track = number;
      int[] own =
          IntStream.range(0, members.size(track)).map(i -> members.item(track, i)).toArray();
      Timeline timeline = Timeline.of(own, times, (long) MAX_VALUES / values.length);
      timeline.notes().forEach(note -> sink.note(note.sentence()));
      List<String> steps =
          IntStream.range(0, timeline.rows().length)
              .mapToObj(i -> labels[timeline.rowNear(i)])
              .toList();
      List<String> different =
          steps.stream().filter(step -> !step.isEmpty()).distinct().limit(2).toList();
      sink.add(
          new Track(
              places.get(track),
              different.size() == 1 ? different.get(0) : "",
              channels,
              Arrays.stream(values).map(timeline::arrange).toArray(float[][]::new),
              new Track.Steps(this, timeline, steps)));
    }
  }

  /** The name of the column of times; null unless there is a single one. */
  public @Nullable String clock() {
    return roles.times().size() == 1 ? roles.times().get(0).name() : null;
  }

  double[] times(Timeline timeline) {
    return roles.times().isEmpty() ? new double[0] : timeline.times(times);
  }

  long line(int row) {
    return lines[row];
  }

  /** The time of a row or, without one, its number. */
  String moment(int row) {
    return roles.times().isEmpty()
        ? Integer.toString(row + 1)
        : ValueText.of(times[row], roles.times().get(0).syntax());
  }
}
