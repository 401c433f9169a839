package io.trainyard.engine.encoder;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** Series with a week, a trend and noise, which depend on their inputs. */
final class SampleGroups {
  private SampleGroups() {}

  static ChronosTokens of(int seed, int past, int horizon, int known, int pastOnly) {
    SplittableRandom random = new SplittableRandom(seed);
    float[] values = new float[past];
    for (int i = 0; i < past; i++) {
      values[i] =
          (float) (50 + 10 * Math.sin(i * 2 * Math.PI / 7) + i / 100.0 + random.nextGaussian());
    }
    List<float[]> members = new ArrayList<>(List.of(values));
    for (int input = 0; input < known + pastOnly; input++) {
      float[] numbers = new float[input < known ? past + horizon : past];
      for (int i = 0; i < numbers.length; i++) {
        numbers[i] = (float) random.nextGaussian();
        if (i < past) {
          values[i] += 5 * numbers[i];
        }
      }
      members.add(numbers);
    }
    return new ChronosTokens(members, past, horizon);
  }

  /** The gaps are single values, the last value, and whole patches of one member or of all. */
  static ChronosTokens withGaps(ChronosTokens group) {
    for (float[] member : group.members()) {
      Arrays.fill(member, 10, 45, Float.NaN);
      member[member.length - 1] = Float.NaN;
      member[group.past() - 9] = Float.NaN;
    }
    Arrays.fill(group.members().get(0), 80, 120, Float.NaN);
    return group;
  }
}
