package io.trainyard.engine.encoder;

import java.util.List;

/** A pretrained forecaster in memory, outside the heap. */
public interface SeriesModel extends AutoCloseable {
  /** The median of each group's series. */
  List<double[]> forecast(List<ChronosTokens> groups);

  @Override
  void close();
}
