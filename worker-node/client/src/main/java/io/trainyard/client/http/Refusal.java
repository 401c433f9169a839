package io.trainyard.client.http;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.compat.NewerJson;
import java.io.IOException;
import java.net.http.HttpResponse;

/** Converts an error answer into an exception with its problem. */
public final class Refusal {
  private Refusal() {}

  static boolean hasType(HttpResponse<?> answer, String mediaType) {
    return answer
        .headers()
        .firstValue("Content-Type")
        .filter(type -> type.startsWith(mediaType))
        .isPresent();
  }

  /**
   * Creates the exception for an error answer, which may come from another program than Trainyard.
   *
   * @param body the complete body of the answer
   */
  public static TrainyardException of(Call call, HttpResponse<?> answer, byte[] body) {
    if (hasType(answer, Problem.MEDIA_TYPE)) {
      try {
        return new TrainyardException(NewerJson.read(body, Problem.class), null);
      } catch (IOException e) {
        return notTrainyard(call, answer, e);
      }
    }
    return switch (answer.statusCode()) {
      case 413 -> ofProxy(ErrorCode.BODY_TOO_LARGE, answer);
      case 503 -> ofProxy(ErrorCode.MASTER_UNAVAILABLE, answer);
      // The proxy may have passed the request on before it gave up.
      case 502, 504 ->
          ofProxy(
              call.repeatable() ? ErrorCode.MASTER_UNAVAILABLE : ErrorCode.OUTCOME_UNKNOWN, answer);
      default -> notTrainyard(call, answer, null);
    };
  }

  private static TrainyardException ofProxy(ErrorCode code, HttpResponse<?> answer) {
    CodedReason reason =
        CodedReason.of(
            ReasonCode.PROXY_ANSWER, answer.uri().resolve("/").toString(), answer.statusCode());
    return new TrainyardException(Problem.of(code, reason.sentence()).withReason(reason), null);
  }

  private static TrainyardException notTrainyard(
      Call call, HttpResponse<?> answer, @org.jspecify.annotations.Nullable IOException cause) {
    return new TrainyardException(
        ErrorCode.INTERNAL,
        answer.uri().resolve("/")
            + " answered "
            + call
            + " with status "
            + answer.statusCode()
            + ", which is not an answer of Trainyard; is another program listening there,"
            + " or does a proxy refuse the request?",
        cause);
  }
}
