package io.trainyard.contract.search;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.script.ScriptLimits;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * What a search over a script optimises: the last value that a trial logs under a name.
 *
 * @param values how often a whole trial logs the metric; null if the first one that succeeds is to
 *     show that
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SearchGoal(String metric, boolean maximize, @Nullable Integer values) {
  private static final MathContext SHOWN = new MathContext(5);

  public SearchGoal {
    if (metric == null || !ScriptLimits.isName(metric)) {
      throw SearchRequest.invalid("metric", "The goal needs the name of a metric.");
    }
    if (values != null && values < 1) {
      throw SearchRequest.invalid("values", "A trial must log its metric at least once.");
    }
  }

  /** Null, NaN and the infinities are worse than every number. */
  public Comparator<@Nullable Double> bestFirst() {
    return Comparator.<@Nullable Double>comparingDouble(value ->
        value == null || !Double.isFinite(value)
            ? Double.POSITIVE_INFINITY
            : maximize ? -value : value);
  }

  /** A value as it is shown; a dash for none. */
  public static String text(@Nullable Double value) {
    if (value == null) {
      return "-";
    }
    return Double.isFinite(value) ? CommandTemplate.text(rounded(value)) : value.toString();
  }

  /** A finite value with the digits that are shown. */
  public static double rounded(double value) {
    return BigDecimal.valueOf(value).round(SHOWN).doubleValue();
  }
}
