package io.trainyard.engine.encoder;

import java.nio.FloatBuffer;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The input of Chronos-2 for one group. Each member has patches of its past, a separator, and
 * patches of its future. A token has the times, the scaled values and the mask of its {@link
 * #PATCH} steps, followed by two flags.
 *
 * @param members the series and then its covariates. Each has {@code past} values, with NaN for a
 *     gap, and then its future as far as that is known.
 */
public record ChronosTokens(List<float[]> members, int past, int horizon) {
  /** The number of time steps in a token. */
  public static final int PATCH = 16;

  /** The index of the flag that marks a patch of the past with nothing but gaps. */
  static final int EMPTY = 3 * PATCH;

  /** The index of the flag that marks the token between the past and the future. */
  static final int SEPARATOR = EMPTY + 1;

  static final int SIZE = SEPARATOR + 1;

  /** The model expects times in units of this many steps. */
  private static final float TIME_UNIT = 8192;

  /** Returns the number of tokens of one member. */
  public static int count(int past, int horizon) {
    return patches(past) + 1 + patches(horizon);
  }

  private static int patches(int steps) {
    return (steps + PATCH - 1) / PATCH;
  }

  /** Returns the number of members, and the number of tokens of each. */
  List<Integer> shape() {
    return List.of(members.size(), count(past, horizon));
  }

  void writeTo(FloatBuffer tokens) {
    for (float[] member : members) {
      Scale scale = scale(member);
      for (int patch = -patches(past); patch < patches(horizon); patch++) {
        if (patch == 0) {
          tokens.put(new float[SEPARATOR]).put(1);
        }
        tokens.put(token(member, scale, patch * PATCH));
      }
    }
  }

  private float[] token(float[] member, Scale scale, int start) {
    float[] token = new float[SIZE];
    token[EMPTY] = start < 0 ? 1 : 0;
    for (int i = 0; i < PATCH; i++) {
      int at = past + start + i;
      token[i] = (start + i) / TIME_UNIT;
      if (at >= 0 && at < member.length && Float.isFinite(member[at])) {
        token[PATCH + i] = (float) scale.transform(member[at]);
        token[2 * PATCH + i] = 1;
        token[EMPTY] = 0;
      }
    }
    return token;
  }

  /** Returns the forecast in the unit of the series, from the medians for all its tokens. */
  double[] forecast(float[] medians) {
    Scale scale = scale(members.get(0));
    int first = (patches(past) + 1) * PATCH;
    return IntStream.range(first, first + horizon)
        .mapToDouble(i -> scale.mean() + scale.deviation() * Math.sinh(medians[i]))
        .toArray();
  }

  private Scale scale(float[] member) {
    double mean = known(member).average().orElse(0);
    double variance = known(member).map(x -> (x - mean) * (x - mean)).average().orElse(0);
    return new Scale(mean, Math.sqrt(variance));
  }

  private DoubleStream known(float[] member) {
    return IntStream.range(0, past).mapToDouble(i -> member[i]).filter(Double::isFinite);
  }

  private record Scale(double mean, double deviation) {
    /** Returns the inverse hyperbolic sine of the standardized value. */
    double transform(double value) {
      double z = deviation == 0 ? 0 : (value - mean) / deviation;
      return Math.copySign(Math.log(Math.abs(z) + Math.hypot(z, 1)), z);
    }
  }
}
