package io.trainyard.engine.tuning;

import io.trainyard.engine.encoder.SplitEncoder;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.Arrays;

/**
 * Keeps an <em>output row</em> for each item: the logits, followed by those input features of the
 * head that are not always zero.
 */
final class OutputCache implements AutoCloseable {
  private final int logitCount;
  private final int featureCount;
  private final int[] usedFeatures;
  private final RowCache rows;

  OutputCache(RandomAccessFile file, SplitEncoder encoder, int logitCount) {
    this.logitCount = logitCount;
    this.featureCount = encoder.whole().size();
    this.usedFeatures = encoder.usedInputs();
    this.rows = new RowCache(file, size());
  }

  int size() {
    return logitCount + usedFeatures.length;
  }

  RowCache rows() {
    return rows;
  }

  float[] logits(float[] row) {
    return Arrays.copyOf(row, logitCount);
  }

  /** Returns all input features of the head for a cached item, including the zeros. */
  float[] features(int position) {
    float[] row = rows.get(position);
    float[] features = new float[featureCount];
    for (int i = 0; i < usedFeatures.length; i++) {
      features[usedFeatures[i]] = row[logitCount + i];
    }
    return features;
  }

  @Override
  public void close() throws IOException {
    rows.close();
  }
}
