package io.trainyard.data.picture.table;

import java.util.BitSet;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the pixels that are the same in all pictures. Not thread-safe. */
public final class ConstantPixels {
  private final BitSet varying = new BitSet();
  private int[] first = {};

  public void add(int[] pixels) {
    if (first.length == 0) {
      first = pixels;
    }
    for (int at = varying.nextClearBit(0); at < pixels.length; at = varying.nextClearBit(at + 1)) {
      varying.set(at, pixels[at] != first[at]);
    }
  }

  /** Returns the value of each constant pixel by its position. */
  public Map<Integer, Integer> values() {
    return IntStream.range(0, first.length)
        .filter(at -> !varying.get(at))
        .boxed()
        .collect(Collectors.toMap(at -> at, at -> first[at]));
  }
}
