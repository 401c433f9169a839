package io.trainyard.engine.tuning;

import io.trainyard.engine.encoder.SplitEncoder;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.Arrays;

/**
 * Keeps the head's outputs for each item, followed by those of its inputs that are not always zero.
 */
final class OutputCache implements AutoCloseable {
  private final int outputs;
  private final int inputs;
  private final int[] used;
  private final RowCache rows;

  OutputCache(RandomAccessFile file, SplitEncoder encoder, int outputs) {
    this.outputs = outputs;
    this.inputs = encoder.whole().size();
    this.used = encoder.usedInputs();
    this.rows = new RowCache(file, size());
  }

  int size() {
    return outputs + used.length;
  }

  RowCache rows() {
    return rows;
  }

  float[] outputs(float[] row) {
    return Arrays.copyOf(row, outputs);
  }

  float[] features(int position) {
    float[] row = rows.get(position);
    float[] features = new float[inputs];
    for (int i = 0; i < used.length; i++) {
      features[used[i]] = row[outputs + i];
    }
    return features;
  }

  @Override
  public void close() throws IOException {
    rows.close();
  }
}
