package io.trainyard.contract.dataset;

/**
 * An additional input that a network gets from a list such as {@code wifi|pool} or a code such as
 * {@code C85}, standardised as {@code (value - mean) / deviation}.
 *
 * @param position which run of letters or of digits in the cell, from 0
 * @param text what is looked for, in lower case; empty for a number
 */
public record CellPart(Kind kind, int position, String text, double mean, double deviation) {
  public enum Kind {
    /** 1 if the list has this item, otherwise 0. */
    ITEM,
    /** 1 if the run of letters is this one, otherwise 0. */
    LETTERS,
    /** 1 if the run of digits, without leading zeros, fits a text such as 104xx, otherwise 0. */
    LEADING,
    /** The run of digits as a number; the mean if there is none, or if it is too long. */
    NUMBER
  }

  /** Creates a part that is 1 or 0. */
  public static CellPart flag(Kind kind, int position, String text) {
    return new CellPart(kind, position, text, 0, 1);
  }

  /** Returns its name and its scale. */
  public Feature feature(String column) {
    String name =
        switch (kind) {
          case ITEM -> "has " + text;
          case LETTERS -> "letters " + (position + 1) + ": " + text;
          case LEADING -> text;
          case NUMBER -> "number " + (position + 1);
        };
    return new Feature(column + " (" + name + ")", mean, deviation);
  }
}
