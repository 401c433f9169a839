package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.internal.text.HolidayOption;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How the rows of a table become the series of a forecast. The master derives what is null.
 *
 * @param holidays a country or region in capitals, dates, or both: {@code DE-BY,2026-06-15=Fair}
 * @param keepPartial whether the last period counts although it may not be over; false leaves it
 *     out in any case
 * @param keepFarTimes whether rows count whose time is far from all others
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ReadingOptions(
    @Nullable Every every,
    @Nullable Combine combine,
    @Nullable Missing missing,
    @Nullable String holidays,
    @Nullable Boolean keepPartial,
    @Nullable Boolean keepFarTimes) {
  public static final ReadingOptions NONE = new ReadingOptions(null, null, null, null, null, null);

  /** The step of the series. */
  public enum Every {
    HOUR,
    DAY,
    WEEK,
    MONTH,
    QUARTER
  }

  /** What becomes of the rows of one step. */
  public enum Combine {
    SUM,
    MEAN,
    COUNT,
    LAST;

    public boolean addsUp() {
      return this == SUM || this == COUNT;
    }
  }

  /** What a time without a row means. */
  public enum Missing {
    ZERO,
    UNKNOWN
  }

  static ReadingOptions of(Map<String, String> fields) {
    String holidays = fields.get("holidays");
    return new ReadingOptions(
        UploadOptions.choice("every", fields, Every.values()),
        UploadOptions.choice("combine", fields, Combine.values()),
        UploadOptions.choice("missing", fields, Missing.values()),
        holidays == null ? null : HolidayOption.of(holidays).text(),
        UploadOptions.truth("keepPartial", fields.get("keepPartial")),
        UploadOptions.truth("keepFarTimes", fields.get("keepFarTimes")));
  }

  void addTo(Map<String, String> fields) {
    UploadOptions.put(fields, "every", word(every));
    UploadOptions.put(fields, "combine", word(combine));
    UploadOptions.put(fields, "missing", word(missing));
    UploadOptions.put(fields, "holidays", holidays);
    UploadOptions.put(fields, "keepPartial", keepPartial);
    UploadOptions.put(fields, "keepFarTimes", keepFarTimes);
  }

  /** As the form field has it. */
  public static @Nullable String word(@Nullable Enum<?> choice) {
    return choice == null ? null : choice.name().toLowerCase(Locale.ROOT);
  }
}
