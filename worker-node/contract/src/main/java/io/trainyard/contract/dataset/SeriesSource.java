package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How the recordings of a dataset were written. A column is null if the files had no such column.
 *
 * @param idColumn names the recording of a row; in a log, whose rows are cut into windows together
 * @param windows null unless the form is {@link Form#LOG}
 * @param sensors the names of the tables that were joined to one recording; null if none were
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SeriesSource(
    Form form,
    @Nullable String labelColumn,
    @Nullable String idColumn,
    @Nullable String timeColumn,
    @Nullable Windows windows,
    @Nullable List<String> sensors) {
  public SeriesSource {
    sensors = sensors == null ? null : List.copyOf(sensors);
  }

  /** The sensors; empty if none were joined. */
  public List<String> joinedSensors() {
    return sensors == null ? List.of() : sensors;
  }

  public enum Form {
    /** One row for each recording. */
    ROWS,
    /** One row for each step, with the id of its recording. */
    LONG,
    /** One table for each recording, with a row for each step. */
    FILES,
    /** The .ts format of sktime and aeon. */
    TS,
    /** One row for each step, cut into windows. */
    LOG
  }

  /**
   * How a log is cut.
   *
   * @param length the rows of a window
   * @param stride the rows from the start of one window to the start of the next
   */
  public record Windows(int length, int stride) {
    public Windows {
      if (length < 1 || stride < 1) {
        throw new IllegalArgumentException("windows need a length and a stride of at least 1");
      }
    }
  }

  /** Returns the source of a form without columns. */
  public static SeriesSource of(Form form) {
    return of(form, null);
  }

  /** Returns the source of a form whose only column is the label. */
  public static SeriesSource of(Form form, @Nullable String labelColumn) {
    return new SeriesSource(form, labelColumn, null, null, null, null);
  }
}
