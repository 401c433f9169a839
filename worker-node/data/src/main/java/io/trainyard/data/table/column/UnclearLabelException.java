package io.trainyard.data.table.column;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.TrainyardException;
import java.util.Map;

/**
 * The question for the label of a table that has one column of classes, but also a number such as a
 * price. Version 0.1.0 took the classes, so a caller that cannot ask may do the same.
 */
public final class UnclearLabelException extends TrainyardException {
  private final String classes;
  private final String number;

  UnclearLabelException(TrainyardException question, String classes, String number) {
    super(question.problem(), null);
    this.classes = classes;
    this.number = number;
  }

  /** Returns the options with the guessed column of classes as the label. */
  public UploadOptions guess(UploadOptions options) {
    return options.with(Map.of("label", classes));
  }

  public DataWarning warning() {
    return DataWarning.of(ImportNote.LABEL_GUESSED, Map.of("label", number), classes, number);
  }
}
