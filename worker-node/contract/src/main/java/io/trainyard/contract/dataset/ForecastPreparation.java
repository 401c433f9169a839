package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.forecast.ForecastBlend;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.Horizon;
import io.trainyard.contract.forecast.SeriesHistory;
import io.trainyard.contract.forecast.TimeStep;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A table of series, whose next values a model forecasts. Its items are examples for the network:
 * what was known at some time, and a later value.
 *
 * @param horizon how many steps are forecast
 * @param cutoff the index of the first time that no example has, and only backtests see
 * @param scaling of the examples
 * @param numberLabel of the examples
 * @param history from which a model forecasts unless it is given a newer one
 * @param blend null in datasets and checkpoints
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ForecastPreparation(
    ForecastSource source,
    TimeStep step,
    int horizon,
    long cutoff,
    Scaling scaling,
    NumberLabel numberLabel,
    List<SeriesHistory> history,
    @Nullable ForecastBlend blend)
    implements Preparation {

  public static final int MAX_HORIZON = 1000;

  public ForecastPreparation {
    history = List.copyOf(history);
    if (horizon < 1
        || horizon > MAX_HORIZON
        || history.isEmpty()
        || history.stream().anyMatch(series -> series.inputs().size() != source.inputs().size())
        || (blend != null && blend.margins().size() != horizon)) {
      throw new IllegalArgumentException("the parts of the forecast do not fit each other");
    }
  }

  /**
   * The scaling, as measured before the cutoff. The label of an example is {@code level + spread *
   * z}, where z is relative to its own series, so that errors during the training have about the
   * unit of the table.
   *
   * @param longest the most values that a series has before the cutoff
   * @param inputs the mean and deviation of each
   */
  public record Scaling(double level, double spread, int longest, List<Feature> inputs) {
    public Scaling {
      inputs = List.copyOf(inputs);
    }
  }

  public ForecastPreparation withBlend(ForecastBlend measured) {
    return new ForecastPreparation(
        source, step, horizon, cutoff, scaling, numberLabel, history, measured);
  }

  @Override
  public Preparation withNumberLabel(NumberLabel scale) {
    throw new UnsupportedOperationException("a forecast has no versions");
  }

  @Override
  public boolean containsHistory() {
    return true;
  }

  @Override
  public Horizon forecastHorizon() {
    return new Horizon(horizon, step.word());
  }

  @Override
  public FolderUse folderUse() {
    return FolderUse.NONE;
  }

  @Override
  public List<String> namingColumns(List<String> answered) {
    return Stream.concat(source.idColumns().stream(), Stream.of(source.timeColumn())).toList();
  }

  @Override
  public Set<String> timeColumns() {
    return Set.of(source.timeColumn());
  }
}
