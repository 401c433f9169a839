package io.trainyard.data.item;

import java.util.SplittableRandom;

/** The Fisher-Yates shuffle. The resulting order depends only on the random source. */
public final class Shuffle {
  private Shuffle() {}

  public static void shuffle(int[] values, SplittableRandom random) {
    shuffle(values, values.length, random);
  }

  static void shuffle(int[] values, int length, SplittableRandom random) {
    for (int i = length - 1; i > 0; i--) {
      int j = random.nextInt(i + 1);
      int value = values[i];
      values[i] = values[j];
      values[j] = value;
    }
  }
}
