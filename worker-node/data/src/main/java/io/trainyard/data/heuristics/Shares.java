package io.trainyard.data.heuristics;

/** Compares fractions in whole numbers, so that rounding never decides a borderline case. */
public final class Shares {
  private Shares() {}

  /** Returns whether the part is more than half. */
  public static boolean isMost(long part, long all) {
    return exceeds(part, all, 50);
  }

  public static boolean isHalfOrMore(long part, long all) {
    return reaches(part, all, 50);
  }

  public static boolean isThirdOrMore(long part, long all) {
    return 3 * part >= all;
  }

  /** Returns whether the part is nine tenths or more. */
  public static boolean isNearlyAll(long part, long all) {
    return reaches(part, all, 90);
  }

  public static boolean reaches(long part, long all, int percent) {
    return 100 * part >= percent * all;
  }

  public static boolean exceeds(long part, long all, int percent) {
    return 100 * part > percent * all;
  }
}
