package io.trainyard.data.staging;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates the exceptions for files that are rejected as a whole, and for new items. */
public final class DatasetErrors {
  private DatasetErrors() {}

  public static TrainyardException invalidFile(String sentence) {
    return invalidFile(sentence, null);
  }

  public static TrainyardException invalidFile(String sentence, @Nullable Throwable cause) {
    return new TrainyardException(ErrorCode.INVALID_DATASET, sentence, cause);
  }

  public static TrainyardException invalidFile(ReasonCode code, Object... values) {
    return TrainyardException.of(ErrorCode.INVALID_DATASET, CodedReason.of(code, values));
  }

  public static TrainyardException invalidItem(ReasonCode code, Object... values) {
    return TrainyardException.of(ErrorCode.INVALID_ITEM, CodedReason.of(code, values));
  }

  public static TrainyardException damagedFile(String name, Throwable cause) {
    CodedReason reason = CodedReason.of(ReasonCode.FILE_DAMAGED, name);
    return invalidFile(reason.sentence(), cause).withReason(ReasonCode.FILE_DAMAGED, name);
  }

  public static TrainyardException invalidOption(String field, ReasonCode code, Object... values) {
    return TrainyardException.ofField(
        ErrorCode.INVALID_DATASET, field, CodedReason.of(code, values));
  }

  public static TrainyardException invalidOption(String field, String sentence) {
    return TrainyardException.ofField(ErrorCode.INVALID_DATASET, field, sentence);
  }

  /** Asks for the option label, and offers these columns. */
  public static TrainyardException unclearLabel(String question, List<String> columns) {
    Problem problem = Problem.of(ErrorCode.INVALID_DATASET, question, "label", null);
    return new TrainyardException(columns.isEmpty() ? problem : problem.withChoices(columns), null)
        .withReason(ReasonCode.CLASSES_UNCLEAR);
  }

  /**
   * Too many items are invalid; the message lists the first ones.
   *
   * @param remedy a sentence that says what to do
   */
  public static TrainyardException faultyItems(
      long faults, long items, List<DatasetFault> first, String remedy) {
    String named = first.stream().map(DatasetFault::words).collect(Collectors.joining("; "));
    String more = first.size() == UploadPreview.FAULTS_SHOWN ? "; and more" : "";
    TrainyardException refusal =
        invalidFile(
            "%d of %d items are faulty: %s%s. %s"
                .formatted(faults, faults + items, named, more, remedy));
    return withFaults(refusal, faults, faults + items, first);
  }

  /**
   * Adds the number of invalid items and the first of them as a code.
   *
   * @param first the first invalid items; the exception stays as it is if there are none
   */
  public static TrainyardException withFaults(
      TrainyardException refusal, long faults, long items, List<DatasetFault> first) {
    if (first.isEmpty()) {
      return refusal;
    }
    DatasetFault fault = first.get(0);
    String place = fault.line() == null ? fault.file() : fault.file() + ":" + fault.line();
    return refusal.withReason(ReasonCode.FAULTY_ITEMS, faults, items, place, fault.why());
  }
}
