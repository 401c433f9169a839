package io.trainyard.contract.internal.label;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.List;

/** Why files give no dataset with boxes, or why such a dataset cannot take a change. */
public enum BoxRefusal {
  /** The upload has no boxes in a known format (its name). */
  NONE,
  /** No annotation fits a picture (a name in one of them). */
  UNMATCHED,
  /** There are no boxes, and a file cannot be read (the file, the format). */
  UNREADABLE,
  /** There are no boxes, and a line is faulty (its place, an import note that says why). */
  FAULTY,
  /** A table seems to have boxes, but not the known columns (the file). */
  COLUMNS,
  /** A file has boxes in a layout without a reader (the file). */
  LAYOUT,
  /** There are too many boxes (the most). */
  TOO_MANY,
  NONE_TO_TRAIN,
  /** An option does not apply to boxes (its field). */
  OPTION,
  /** A change gives or confirms a label, although boxes come only with their pictures. */
  LABEL;

  public String code() {
    return "BOXES_" + name();
  }

  public CodedReason reason(Object... values) {
    return new CodedReason(code(), List.of(values));
  }

  public TrainyardException of(Object... values) {
    return TrainyardException.of(ErrorCode.INVALID_DATASET, reason(values));
  }

  public TrainyardException ofField(String field) {
    return TrainyardException.ofField(ErrorCode.INVALID_DATASET, field, reason(field));
  }
}
