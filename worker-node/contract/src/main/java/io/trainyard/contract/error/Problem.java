package io.trainyard.contract.error;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The body of an error answer: a problem of RFC 9457, {@value #MEDIA_TYPE}.
 *
 * @param type a URI for the kind of problem, {@code urn:trainyard:problem:<code>}
 * @param detail what happened and what can be done about it, in one or two sentences
 * @param field the invalid field of the request, if any
 * @param runId the run concerned, if any
 * @param choices the values that the field may have, if the user has to select one
 * @param codedReason the same as {@code detail}, for other languages; null if only the sentence
 *     describes the problem
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Problem(
    String type,
    String title,
    int status,
    ErrorCode code,
    String detail,
    @Nullable String field,
    @Nullable String runId,
    @Nullable List<String> choices,
    @Nullable CodedReason codedReason) {

  public static final String MEDIA_TYPE = "application/problem+json";

  public Problem {
    Objects.requireNonNull(code, "code");
    Objects.requireNonNull(detail, "detail");
    choices = choices == null ? null : List.copyOf(choices);
  }

  /** Returns a copy with the values among which the user has to select one. */
  public Problem withChoices(List<String> values) {
    return new Problem(type, title, status, code, detail, field, runId, values, codedReason);
  }

  /** Returns a copy that also has its detail as a code with values. */
  public Problem withReason(CodedReason reason) {
    return new Problem(type, title, status, code, detail, field, runId, choices, reason);
  }

  public static Problem of(ErrorCode code, String detail) {
    return of(code, detail, null, null);
  }

  public static Problem of(
      ErrorCode code, String detail, @Nullable String field, @Nullable String runId) {
    return new Problem(
        "urn:trainyard:problem:" + code.name().toLowerCase(java.util.Locale.ROOT),
        code.title(),
        code.status(),
        code,
        detail,
        field,
        runId,
        null,
        null);
  }
}
