package io.trainyard.data.recording.sensor;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.heuristics.AskedColumns;
import io.trainyard.data.recording.ColumnRoles;
import io.trainyard.data.recording.RecordingContext;
import io.trainyard.data.recording.TrackSink;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.NamingNotes;
import io.trainyard.data.table.column.TableColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Chooses and names the channels of sensors, and remembers what it leaves out. Not thread-safe. */
final class SensorChannels {
  private static final int NAMED = 10;
  private static final int MAX_NAMES = 1000;

  /** One app calls the same axis X (m/s^2) on iOS, and Acceleration x (m/s^2) on Android. */
  private static final Pattern AXIS = Pattern.compile("(?i)(?:.* )?([xyz])(?:-axis)?(?: \\(.*)?");

  /** These sensors tell when and where a recording was made, which would give its label away. */
  private static final Pattern WHEREABOUTS =
      Pattern.compile("(?i)(epoch|latitude|longitude)(\\W.*)?");

  private final RecordingContext context;
  private final Set<String> unusedFiles = new TreeSet<>();
  private final Set<String> unusedColumns = new TreeSet<>();
  private final Set<String> unwanted = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
  private final Set<String> notFound = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

  SensorChannels(RecordingContext context) {
    this.context = context;
    AskedColumns.withUse(context.options(), ColumnUse.LEFT_OUT).forEach(unwanted::add);
    notFound.addAll(unwanted);
  }

  boolean wants(String sensor) {
    return isWanted(sensor) && (context.sensors().isEmpty() || context.sensors().contains(sensor));
  }

  ColumnRoles choose(String sensor, ColumnRoles roles) {
    List<String> columns = roles.values().stream().map(TableColumn::name).toList();
    List<String> names = joinedNames(sensor, columns);
    List<TableColumn> kept = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      boolean wanted = Stream.of(names.get(i), columns.get(i)).filter(this::isWanted).count() == 2;
      if (wanted && !WHEREABOUTS.matcher(columns.get(i)).matches()) {
        kept.add(roles.values().get(i));
      } else {
        add(unusedColumns, names.get(i));
      }
    }
    roles.words().forEach(column -> add(unusedColumns, sensor + " " + column));
    return new ColumnRoles(
        roles.wide(), roles.label(), roles.person(), roles.ids(), roles.times(), kept, List.of());
  }

  /** The channels of a single sensor keep their names, so that its file alone can be predicted. */
  List<String> names(String sensor, List<String> columns) {
    return context.sensors().size() == 1 ? columns : joinedNames(sensor, columns);
  }

  private static List<String> joinedNames(String sensor, List<String> columns) {
    List<String> axes = columns.stream().map(SensorChannels::axis).toList();
    return (Set.copyOf(axes).size() == axes.size() ? axes : columns)
        .stream().map(column -> sensor + " " + column).toList();
  }

  private static String axis(String column) {
    Matcher axis = AXIS.matcher(column);
    return axis.matches() ? axis.group(1).toLowerCase(Locale.ROOT) : column;
  }

  private boolean isWanted(String name) {
    notFound.remove(name);
    return !unwanted.contains(name);
  }

  void unused(String file) {
    add(unusedFiles, file);
  }

  private static void add(Set<String> names, String name) {
    if (names.size() < MAX_NAMES) {
      names.add(Words.printable(name));
    }
  }

  /** Throws INVALID_DATASET if a name that is to be left out matches no sensor or channel. */
  void report(TrackSink sink) {
    if (context.sensors().isEmpty() && !notFound.isEmpty()) {
      throw DatasetErrors.invalidOption(
          "columnUses", ReasonCode.UNKNOWN_SENSOR, Words.some(List.copyOf(notFound), NAMED));
    }
    NamingNotes.of(ImportNote.SENSOR_FILES_UNUSED, unusedFiles, NAMED).ifPresent(sink::note);
    NamingNotes.of(ImportNote.COLUMNS_NO_CHANNELS, unusedColumns, NAMED).ifPresent(sink::note);
  }
}
