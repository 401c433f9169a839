package io.trainyard.engine.architecture;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Test-time augmentation: a network's answer is the mean of its outputs for a picture and for the
 * mirror image. Like those of folds, the outputs are averaged after their activation, because DL4J
 * gives no logits, and a saturated probability cannot be turned back into one.
 *
 * @param columns the width of a picture
 * @param stride the distance between neighbouring columns in the network's input
 */
public record MirrorAveraging(int columns, int stride) {
  /** Takes the shape rows x columns, or rows x columns x channels. */
  public static MirrorAveraging of(ItemShape picture, InputFormat format) {
    int columns = picture.length(1);
    int stride =
        switch (format) {
          case FLAT -> picture.size() / picture.length(0) / columns;
          case ROWS_AS_STEPS -> picture.size() / columns;
          case CHANNELS_FIRST -> 1;
          case CHANNELS_BY_STEPS, TOKEN_MAP ->
              throw new IllegalArgumentException("only pictures can be mirrored, not " + format);
        };
    return new MirrorAveraging(columns, stride);
  }

  /** Leaves the batch as it is, because the networks of other folds may be reading it. */
  public float[] meanOutputs(Batch batch, Function<Batch, float[]> network) {
    float[] mean = network.apply(batch).clone();
    float[] ofMirrored = network.apply(mirrored(batch));
    for (int i = 0; i < mean.length; i++) {
      mean[i] = (mean[i] + ofMirrored[i]) / 2;
    }
    return mean;
  }

  private Batch mirrored(Batch batch) {
    int size = batch.features().length / batch.capacity();
    int[] order =
        IntStream.range(0, size)
            .map(i -> i + (columns - 1 - 2 * (i / stride % columns)) * stride)
            .toArray();
    Batch mirrored = new Batch(batch.capacity(), order);
    for (int item = 0; item < batch.items(); item++) {
      mirrored.add(Arrays.copyOfRange(batch.features(), item * size, (item + 1) * size));
    }
    return mirrored;
  }
}
