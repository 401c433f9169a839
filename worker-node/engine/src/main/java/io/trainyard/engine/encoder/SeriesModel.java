package io.trainyard.engine.encoder;

import java.util.List;

/** A pretrained forecaster that is loaded into native memory. */
public interface SeriesModel extends AutoCloseable {
  /** Returns the median forecast for the series of each group. */
  List<double[]> forecast(List<ChronosTokens> groups);

  @Override
  void close();
}
