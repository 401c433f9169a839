package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The options of an upload that concern recordings and forecasts. The master derives those that are
 * null.
 *
 * @param idColumn the column that names the recording of a row, by name or by number from 1
 * @param timeColumn the column that orders the rows of a recording
 * @param window the rows of a window of a log
 * @param stride the rows from the start of one window to the start of the next
 * @param joinFiles whether the tables of a folder are the sensors of one recording
 * @param horizon how many steps to forecast; with it, a table holds series whose next values are
 *     wanted
 * @param reading null if none of these options is set; each of them asks for a forecast, too
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SeriesOptions(
    @Nullable ReadAs as,
    @Nullable String idColumn,
    @Nullable String timeColumn,
    @Nullable Integer window,
    @Nullable Integer stride,
    @Nullable Boolean joinFiles,
    @Nullable Integer horizon,
    @Nullable ReadingOptions reading) {
  public static final SeriesOptions NONE =
      new SeriesOptions(null, null, null, null, null, null, null, null);

  /** Fewer steps than this show no pattern over time. */
  public static final int MIN_LENGTH = 5;

  public SeriesOptions {
    reading = ReadingOptions.NONE.equals(reading) ? null : reading;
  }

  /** What the rows of a table are. */
  public enum ReadAs {
    TABLE,
    SERIES,
    PICTURES
  }

  /**
   * Whether the user asks for recordings, with {@code as} or with an option that only they have.
   */
  public boolean wantsSeries() {
    return !wantsForecast() && (as == null ? !equals(NONE) : as == ReadAs.SERIES);
  }

  public boolean wantsForecast() {
    return horizon != null || (reading != null && as == null);
  }

  static SeriesOptions of(Map<String, String> fields) {
    return new SeriesOptions(
        UploadOptions.choice("as", fields, ReadAs.values()),
        fields.get("idColumn"),
        fields.get("timeColumn"),
        count("window", fields, "rows", MIN_LENGTH, SeriesPreparation.MAX_STEPS),
        count("stride", fields, "rows", 1, SeriesPreparation.MAX_STEPS),
        UploadOptions.truth("joinFiles", fields.get("joinFiles")),
        count("horizon", fields, "steps", 1, ForecastPreparation.MAX_HORIZON),
        ReadingOptions.of(fields));
  }

  void addTo(Map<String, String> fields) {
    UploadOptions.put(fields, "as", ReadingOptions.word(as));
    UploadOptions.put(fields, "idColumn", idColumn);
    UploadOptions.put(fields, "timeColumn", timeColumn);
    UploadOptions.put(fields, "window", window);
    UploadOptions.put(fields, "stride", stride);
    UploadOptions.put(fields, "joinFiles", joinFiles);
    UploadOptions.put(fields, "horizon", horizon);
    if (reading != null) {
      reading.addTo(fields);
    }
  }

  private static @Nullable Integer count(
      String field, Map<String, String> fields, String what, int least, int most) {
    String text = fields.get(field);
    if (text == null) {
      return null;
    }
    int count = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : -1;
    if (count < least || count > most) {
      throw UploadOptions.refused(
          field, text, "a number of " + what + " from " + least + " to " + most);
    }
    return count;
  }
}
