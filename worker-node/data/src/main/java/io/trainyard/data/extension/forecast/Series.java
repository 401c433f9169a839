package io.trainyard.data.extension.forecast;

import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.SeriesHistory;
import io.trainyard.contract.forecast.TimeStep;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The values of one series at regular times, with NaN for a gap. Nobody changes the arrays.
 *
 * @param first the {@link TimeStep index} of the first value
 * @param inputs one for each input of the source, from the same time on, and of any length
 */
@SuppressWarnings("ArrayRecordComponent") // Series are large, and are never compared.
public record Series(List<String> id, long first, float[] values, List<float[]> inputs) {
  /** No forecaster looks further back. */
  public static final int CONTEXT = 4096;

  public static Series of(SeriesHistory stored) {
    return new Series(
        stored.id(),
        stored.first(),
        unpack(stored.values()),
        stored.inputs().stream().map(Series::unpack).toList());
  }

  public SeriesHistory stored() {
    return new SeriesHistory(id, first, pack(values), inputs.stream().map(Series::pack).toList());
  }

  public int length() {
    return values.length;
  }

  /** The index of the time after the last value. */
  public long end() {
    return first + values.length;
  }

  /** Returns the value at a time, or NaN outside the series. */
  public float valueAt(long time) {
    return at(values, time - first);
  }

  /** Returns the value of an input at a time, or NaN if it is unknown. */
  public float inputAt(int input, long time) {
    return at(inputs.get(input), time - first);
  }

  /**
   * What was known at a time: the values and inputs before it, and for the horizon those inputs
   * that are known in advance. Forecasters get only such copies, so they cannot see the future.
   */
  public Series before(long origin, ForecastSource source, int horizon) {
    return before(origin, source, horizon, CONTEXT);
  }

  /** Returns the series before the origin, with at most {@code context} values. */
  public Series before(long origin, ForecastSource source, int horizon, int context) {
    long from = Math.max(first, origin - context);
    List<float[]> cut = new ArrayList<>();
    for (int i = 0; i < inputs.size(); i++) {
      long to = origin + (source.inputs().get(i).known() ? horizon : 0);
      cut.add(part(inputs.get(i), from - first, to - first));
    }
    return new Series(id, from, part(values, from - first, origin - first), cut);
  }

  /**
   * Puts the older values of the same series in front, unless they end long before these begin. A
   * series without values only plans the inputs, so it ends where the older one does.
   */
  Series after(Series older) {
    if (first < older.first || first - older.end() > older.length() / 2) {
      return this;
    }
    long end = values.length == 0 ? Math.min(first, older.end()) : end();
    List<float[]> joined =
        IntStream.range(0, inputs.size())
            .mapToObj(i -> joined(older.inputs.get(i), inputs.get(i), first - older.first))
            .toList();
    float[] all = joined(older.values, values, first - older.first);
    return new Series(id, older.first, Arrays.copyOf(all, (int) (end - older.first)), joined);
  }

  /** Returns a copy that ends at {@code end}, with 0 instead of the gaps at these times. */
  Series withZeros(LongPredicate times, long end) {
    float[] all = part(values, 0, end - first);
    for (int i = 0; i < all.length; i++) {
      all[i] = Float.isNaN(all[i]) && times.test(first + i) ? 0 : all[i];
    }
    return new Series(id, first, all, inputs);
  }

  Series from(long start) {
    long cut = Math.max(0, start - first);
    List<float[]> later = inputs.stream().map(input -> part(input, cut, input.length)).toList();
    return new Series(id, first + cut, part(values, cut, values.length), later);
  }

  boolean hasValue() {
    return known().findAny().isPresent();
  }

  /** How many open times have no value. */
  long gaps(LongPredicate closed) {
    return LongStream.range(first, end())
        .filter(time -> Float.isNaN(valueAt(time)) && !closed.test(time))
        .count();
  }

  /** Overlays the older values with the newer ones from the position on, except with NaN. */
  private static float[] joined(float[] older, float[] newer, long position) {
    float[] all = part(older, 0, Math.max(older.length, position + newer.length));
    for (int i = 0; i < newer.length; i++) {
      all[(int) position + i] = Float.isNaN(newer[i]) ? all[(int) position + i] : newer[i];
    }
    return all;
  }

  public DoubleStream known() {
    return IntStream.range(0, values.length).mapToDouble(i -> values[i]).filter(Double::isFinite);
  }

  /**
   * The values without gaps: each gets the value of one season earlier, or else the one before it.
   * Needs at least one value.
   */
  public double[] filled(int season) {
    double[] filled = new double[values.length];
    double start = known().findFirst().orElseThrow();
    for (int i = 0; i < filled.length; i++) {
      double earlier = i == 0 ? start : filled[i >= season ? i - season : i - 1];
      filled[i] = Float.isNaN(values[i]) ? earlier : values[i];
    }
    return filled;
  }

  private static float at(float[] numbers, long position) {
    return position < 0 || position >= numbers.length ? Float.NaN : numbers[(int) position];
  }

  private static float[] part(float[] numbers, long from, long to) {
    float[] part = new float[Math.toIntExact(Math.max(0, to - from))];
    for (int i = 0; i < part.length; i++) {
      part[i] = at(numbers, from + i);
    }
    return part;
  }

  private static String pack(float[] numbers) {
    ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Float.BYTES);
    bytes.asFloatBuffer().put(numbers);
    return Base64.getEncoder().encodeToString(bytes.array());
  }

  private static float[] unpack(String packed) {
    FloatBuffer floats = ByteBuffer.wrap(Base64.getDecoder().decode(packed)).asFloatBuffer();
    float[] numbers = new float[floats.remaining()];
    floats.get(numbers);
    return numbers;
  }
}
