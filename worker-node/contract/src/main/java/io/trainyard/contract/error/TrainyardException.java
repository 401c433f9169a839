package io.trainyard.contract.error;

import org.jspecify.annotations.Nullable;

/**
 * A failure with an {@link ErrorCode} and a message for the user. The code determines the HTTP
 * status and the exit code of a command.
 */
public class TrainyardException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Problem problem;

  public TrainyardException(ErrorCode code, String detail) {
    this(Problem.of(code, detail), null);
  }

  public TrainyardException(ErrorCode code, String detail, @Nullable Throwable cause) {
    this(Problem.of(code, detail), cause);
  }

  public TrainyardException(Problem problem, @Nullable Throwable cause) {
    super(problem.detail(), cause);
    this.problem = problem;
  }

  /** Creates an exception whose detail is the {@link CodedReason#sentence} of its reason. */
  public static TrainyardException of(ErrorCode code, CodedReason reason, Object... details) {
    return new TrainyardException(
        Problem.of(code, reason.sentence(details)).withReason(reason), null);
  }

  /** Like {@link #of}, for an invalid field of a request. */
  public static TrainyardException ofField(
      ErrorCode code, String field, CodedReason reason, Object... details) {
    return new TrainyardException(
        Problem.of(code, reason.sentence(details), field, null).withReason(reason), null);
  }

  /** Creates an exception for an invalid field of a request. */
  public static TrainyardException ofField(ErrorCode code, String field, String detail) {
    return new TrainyardException(Problem.of(code, detail, field, null), null);
  }

  /**
   * The same failure with its detail as a code, for other languages.
   *
   * @param values what the text contains, in the order that the code defines
   */
  public TrainyardException withReason(ReasonCode reason, Object... values) {
    return new TrainyardException(problem.withReason(CodedReason.of(reason, values)), getCause());
  }

  public Problem problem() {
    return problem;
  }

  public ErrorCode code() {
    return problem.code();
  }
}
