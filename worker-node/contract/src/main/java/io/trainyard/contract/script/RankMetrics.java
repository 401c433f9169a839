package io.trainyard.contract.script;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names of the metrics that the master adds to a script with ranks. */
public final class RankMetrics {
  /** The share of the time in which all ranks wait for the link, from 0 to 1. */
  public static final String LINK = "auto/ranks/link";

  /** How many times as fast as the fastest computer alone they work through the data. */
  public static final String SPEED_UP = "auto/ranks/speed_up";

  private static final Pattern NAME = Pattern.compile("auto/rank(s|\\d+)/(\\w+)");

  private RankMetrics() {}

  /** The share of the time in which it waits for slower ranks, from 0 to 1. */
  public static String waits(int rank) {
    return "auto/rank" + rank + "/waits";
  }

  /** The share of its computer's processors, for all ranks of the worker that this one begins. */
  public static String processors(int rank) {
    return "auto/rank" + rank + "/processors";
  }

  /** The same for the memory, in MB. */
  public static String memory(int rank) {
    return "auto/rank" + rank + "/memory";
  }

  /** Returns what a metric measures, such as "waits"; empty unless it is one of these. */
  public static Optional<String> quantity(String name) {
    return Optional.of(NAME.matcher(name)).filter(Matcher::matches).map(it -> it.group(2));
  }
}
