package io.trainyard.contract.dataset;

/** An additional input that a network gets from a numeric column. Dates and times are in UTC. */
public enum DerivedInput {
  /** 1 if the cell has no value, otherwise 0. */
  GAP("empty", 0, 1),
  /** The hour, from 0 to 23. */
  HOUR("hour", 11.5, 7),
  /** The weekday, from 1 for Monday to 7 for Sunday. */
  WEEKDAY("weekday", 4, 2),
  /** The day of the month, from 1 to 31. */
  DAY("day", 16, 9),
  /** The month, from 1 to 12. */
  MONTH("month", 6.5, 3.5);

  private final String word;
  private final double mean;
  private final double deviation;

  DerivedInput(String word, double mean, double deviation) {
    this.word = word;
    this.mean = mean;
    this.deviation = deviation;
  }

  /** The number that the network gets for a value. */
  public float standardised(int value) {
    return (float) ((value - mean) / deviation);
  }

  /** Returns its name and its scale, which is the same in all datasets. */
  public Feature feature(String column) {
    return new Feature(column + " (" + word + ")", mean, deviation);
  }
}
