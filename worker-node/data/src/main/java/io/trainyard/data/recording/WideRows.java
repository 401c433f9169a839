package io.trainyard.data.recording;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.SeriesOptions;
import io.trainyard.contract.dataset.SeriesSource.Form;
import io.trainyard.data.staging.NamingNotes;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.file.Row;
import io.trainyard.data.table.file.TotalsRowDetection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Reads a table with a row for each recording. Rows may differ in length. Columns such as x_1, x_2,
 * y_1 and y_2 are the steps of several channels. Not thread-safe.
 */
final class WideRows {
  static final String ONLY_CHANNEL = "value";

  private final ProfiledTable table;
  private final ColumnRoles roles;
  private final RecordingContext context;
  private final Map<String, List<TableColumn>> channels;
  private final CellParser[] parsers;
  private long recordings;

  WideRows(ProfiledTable table, ColumnRoles roles, RecordingContext context) {
    this.table = table;
    this.roles = roles;
    this.context = context;
    this.channels = channels(roles.values());
    this.parsers = new CellParser[table.layout().width()];
    roles.values().forEach(column -> parsers[column.index()] = TableHead.parser(column));
  }

  private static Map<String, List<TableColumn>> channels(List<TableColumn> values) {
    Map<String, List<TableColumn>> byStem = new LinkedHashMap<>();
    for (TableColumn column : values) {
      String stem = Objects.requireNonNullElse(RoleNames.stem(column.name()), column.name());
      byStem.computeIfAbsent(stem, _ -> new ArrayList<>()).add(column);
    }
    // Beside numbered steps, a column such as age is no step.
    byStem.values().removeIf(steps -> steps.size() < SeriesOptions.MIN_LENGTH);
    return byStem.size() > 1
        ? byStem
        : Map.of(ONLY_CHANNEL, byStem.values().stream().findFirst().orElse(values));
  }

  void read(TrackSink sink) throws IOException {
    Set<Integer> steps = new HashSet<>();
    channels.values().forEach(columns -> columns.forEach(column -> steps.add(column.index())));
    List<String> others =
        roles.values().stream()
            .filter(column -> !steps.contains(column.index()))
            .map(TableColumn::name)
            .toList();
    NamingNotes.of(ImportNote.COLUMNS_NO_CHANNELS, others, 10).ifPresent(sink::note);
    table.text().forEachRawRow(table.layout(), row -> add(row, sink));
  }

  private void add(Row row, TrackSink sink) throws IOException {
    String first = row.cell(0).toString();
    if (TotalsRowDetection.isTotal(first) && !startsData(first)) {
      sink.note(ImportNote.LINE_SKIPPED.sentence());
    } else {
      sink.add(track(row, ++recordings));
    }
  }

  /**
   * Returns whether a word such as total is a class. The known classes come only from data rows.
   */
  private boolean startsData(String first) {
    TableColumn label = roles.label();
    return label != null && label.index() == 0 && label.words().names().contains(first);
  }

  private Track track(Row row, long number) {
    TableColumn label = roles.label();
    boolean labelLast = label != null && label.index() == parsers.length - 1;
    // Without a header, the label ends a row of any length.
    int end = labelLast && !table.layout().header() ? row.size() - 1 : row.size();
    String name =
        label == null ? "" : Track.label(row.cell(end < row.size() ? end : label.index()));
    String id = roles.idOf(row);
    return new Track(
        new Track.Place(
            roles.source(Form.ROWS),
            id.isEmpty() ? Long.toString(number) : id,
            table.text().name(),
            row.line(),
            roles.personOf(row),
            context.place().split()),
        context.place().className().orElse(name),
        List.copyOf(channels.keySet()),
        channels.values().stream().map(steps -> values(row, steps, end)).toArray(float[][]::new),
        null);
  }

  private float[] values(Row row, List<TableColumn> steps, int end) {
    int last = steps.getLast().index();
    int more =
        table.layout().header() || last < parsers.length - 2 ? 0 : Math.max(0, end - last - 1);
    float[] values = new float[steps.size() + more];
    for (int step = 0; step < values.length; step++) {
      int column = step < steps.size() ? steps.get(step).index() : last + 1 + step - steps.size();
      values[step] =
          column < end
              ? Track.value(parsers[Math.min(column, last)].parse(row.cell(column)))
              : Float.NaN;
    }
    return Track.trimmed(values, values.length);
  }
}
