package io.trainyard.contract.run;

import static io.trainyard.contract.error.ErrorCode.INVALID_REQUEST;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.List;

/** Checks the name, tags, notes and priority of a run against their limits. */
public final class RunFieldLimits {
  public static final int MAX_NAME_LENGTH = 80;
  static final int MAX_NOTES_LENGTH = 4_000;
  static final int MAX_PRIORITY = 100;
  public static final int MAX_TAG_LENGTH = 40;
  public static final int MAX_TAGS = 20;

  private RunFieldLimits() {}

  /** Checks a text of one line and removes surrounding spaces. */
  static String line(String field, String given, int longest) {
    if (given.isBlank()
        || given.length() > longest
        || !given.codePoints().allMatch(Words::isPrintable)) {
      throw TrainyardException.ofField(
          INVALID_REQUEST, field, CodedReason.of(ReasonCode.INVALID_NAME, longest), field);
    }
    return given.strip();
  }

  /** Checks the name of a project and removes surrounding spaces. */
  public static String project(String given) {
    return line("project", given, MAX_NAME_LENGTH);
  }

  static List<String> tags(List<String> given) {
    if (given.size() > MAX_TAGS) {
      throw refused("tags", "A run has at most " + MAX_TAGS + " tags.");
    }
    return given.stream().map(tag -> line("tags", tag, MAX_TAG_LENGTH)).distinct().toList();
  }

  /** Checks notes, which may have several lines, and converts line ends and tabs. */
  static String notes(String given) {
    String notes = given.replace("\r\n", "\n").replace("\t", "    ").strip();
    boolean printable = notes.codePoints().allMatch(c -> c == '\n' || Words.isPrintable(c));
    if (notes.length() > MAX_NOTES_LENGTH || !printable) {
      throw refused(
          "notes",
          "notes must have at most "
              + MAX_NOTES_LENGTH
              + " characters, and only printable ones and line breaks.");
    }
    return notes;
  }

  static int priority(int given) {
    if (Math.abs((long) given) > MAX_PRIORITY) {
      throw refused(
          "priority",
          "priority must be a whole number from -"
              + MAX_PRIORITY
              + " to "
              + MAX_PRIORITY
              + ", not "
              + given
              + ".");
    }
    return given;
  }

  static TrainyardException refused(String field, String detail) {
    return TrainyardException.ofField(INVALID_REQUEST, field, detail);
  }
}
