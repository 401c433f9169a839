package io.trainyard.node.dataset.stored;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.team.Person;
import org.jspecify.annotations.Nullable;

/** Rules for names of datasets: 1 to 80 printable characters without blanks at the ends. */
public final class DatasetName {
  public static final String MNIST = "mnist";
  public static final String SYNTHETIC = "synthetic-digits";

  private static final int MAX_LENGTH = 80;

  private DatasetName() {}

  /** Returns the name without surrounding blanks; throws INVALID_REQUEST if it is invalid. */
  public static String validate(String name) {
    String trimmed = name.strip();
    if (trimmed.isEmpty() || trimmed.codePointCount(0, trimmed.length()) > MAX_LENGTH) {
      throw invalid("must have 1 to " + MAX_LENGTH + " characters");
    }
    if (!trimmed.codePoints().allMatch(Words::isPrintable)) {
      throw invalid("must contain only printable characters");
    }
    return trimmed;
  }

  /** Validates the name that a person gives, and puts theirs before it unless it is there. */
  public static String of(@Nullable String person, String given) {
    String name = validate(given);
    String prefix = person == null ? "" : person + Person.SEPARATOR;
    return name.startsWith(prefix) ? name : validate(prefix + name);
  }

  /** Returns the name with the beginning of the id, to distinguish datasets of the same name. */
  public static String withIdPrefix(String name, String id) {
    String mark = " " + id.substring(0, 8);
    int[] points = name.codePoints().limit(MAX_LENGTH - mark.length()).toArray();
    return new String(points, 0, points.length).strip() + mark;
  }

  private static TrainyardException invalid(String why) {
    return TrainyardException.ofField(
            ErrorCode.INVALID_REQUEST, "name", "A dataset's name " + why + ".")
        .withReason(ReasonCode.INVALID_NAME, MAX_LENGTH);
  }
}
