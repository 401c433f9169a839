package io.trainyard.engine.extension.forecast;

import io.trainyard.data.extension.forecast.Series;
import java.util.List;

/** One member of a forecast's ensemble. */
public interface Forecaster {
  /**
   * Returns the forecast of each series over the model's horizon. The forecast of one series must
   * not depend on the others, which may have later origins.
   *
   * @param pasts series made by {@link Series#before}, each with at least one known value
   */
  List<double[]> forecast(List<Series> pasts);
}
