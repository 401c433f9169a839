package io.trainyard.engine.forecast;

import io.trainyard.data.forecast.Series;
import java.util.List;

/** One member of a forecast. */
public interface Forecaster {
  /**
   * The next values of each series, for the horizon of the model. The forecast of one series does
   * not depend on the others, which may have later origins.
   *
   * @param pasts each made by {@link Series#before}, with at least one value that is no gap
   */
  List<double[]> forecast(List<Series> pasts);
}
