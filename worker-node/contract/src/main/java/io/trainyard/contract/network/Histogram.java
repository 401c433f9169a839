package io.trainyard.contract.network;

import java.util.List;

/**
 * A distribution in bins of equal width from {@code min} to {@code max}.
 *
 * @param perMille the share of the values in each bin, in thousandths, rounded up
 */
public record Histogram(double min, double max, List<Integer> perMille) {
  public Histogram {
    perMille = List.copyOf(perMille);
  }
}
