package io.trainyard.contract.model;

import io.trainyard.contract.codec.Words;
import java.util.List;
import java.util.stream.DoubleStream;

/** A predicted number, with a range that holds the true one about nine times in ten. */
public record PredictedNumber(double value, double low, double high) {
  /** The names of the columns for {@link #cells()}. */
  public static final List<String> COLUMNS = List.of("prediction", "low", "high");

  private static final int DIGITS_OF_RANGE = 4;
  private static final int MAX_DIGITS = 15;

  /** The three numbers as text, with enough digits to tell them apart. */
  public List<String> cells() {
    double shared = Math.log10(Math.abs(value) / (high - low));
    int digits = (int) Math.min(MAX_DIGITS, DIGITS_OF_RANGE + (shared > 0 ? Math.ceil(shared) : 0));
    return DoubleStream.of(value, low, high)
        .mapToObj(number -> Words.number(number, digits))
        .toList();
  }
}
