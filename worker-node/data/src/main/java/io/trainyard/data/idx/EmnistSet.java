package io.trainyard.data.idx;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The datasets of EMNIST, which are recognised by the names of their files. Unlike in MNIST, rows
 * and columns of the images are swapped, and the labels are numbers that stand for letters.
 */
enum EmnistSet {
  DIGITS("0123456789"),
  MNIST("0123456789"),
  /** Its labels begin with 1. */
  LETTERS("?ABCDEFGHIJKLMNOPQRSTUVWXYZ"),
  BALANCED("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabdefghnqrt"),
  BYMERGE("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabdefghnqrt"),
  BYCLASS("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz");

  private final String classes;

  EmnistSet(String classes) {
    this.classes = classes;
  }

  static Optional<EmnistSet> ofFile(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return Stream.of(values())
        .filter(set -> lower.startsWith("emnist-" + set.name().toLowerCase(Locale.ROOT) + "-"))
        .findFirst();
  }

  /** The character of a label, or the label itself if it is none of this dataset. */
  String className(int label) {
    return label < classes.length() ? classes.substring(label, label + 1) : String.valueOf(label);
  }
}
