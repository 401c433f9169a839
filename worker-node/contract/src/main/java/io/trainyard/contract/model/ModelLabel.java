package io.trainyard.contract.model;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.regex.Pattern;

/** Checks the labels of models, such as {@code production}. */
public final class ModelLabel {
  private static final Pattern WORD = Pattern.compile("[a-z][a-z0-9._-]{0,62}");

  /** Commands use this word for the newest model. */
  private static final String NEWEST = "last";

  private ModelLabel() {}

  /** Returns the label if it is valid, or throws INVALID_REQUEST. */
  public static String check(String label) {
    if (!WORD.matcher(label).matches() || label.equals(NEWEST)) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST,
          "label",
          CodedReason.of(ReasonCode.INVALID_LABEL),
          Words.printable(label));
    }
    return label;
  }
}
