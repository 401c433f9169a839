package io.trainyard.client.http;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import java.io.IOException;
import java.net.URI;
import okhttp3.Response;

/** Converts an error answer into an exception with its problem. */
final class Refusal {
  private Refusal() {}

  static boolean hasType(Response answer, String mediaType) {
    return answer.header("Content-Type", "").startsWith(mediaType);
  }

  /** The address of the node that has answered. */
  static URI origin(Response answer) {
    return answer.request().url().uri().resolve("/");
  }

  /**
   * Creates the exception for an error answer, which may come from another program than Trainyard.
   *
   * @param body the complete body of the answer
   */
  static TrainyardException of(Call call, Response answer, byte[] body) {
    if (hasType(answer, Problem.MEDIA_TYPE)) {
      try {
        return new TrainyardException(Json.read(body, Problem.class), null);
      } catch (IOException e) {
        return notTrainyard(call, answer, e);
      }
    }
    return switch (answer.code()) {
      case 413 -> ofProxy(ErrorCode.BODY_TOO_LARGE, answer);
      case 503 -> ofProxy(ErrorCode.MASTER_UNAVAILABLE, answer);
      // The proxy may have passed the request on before it gave up.
      case 502, 504 ->
          ofProxy(
              call.repeatable() ? ErrorCode.MASTER_UNAVAILABLE : ErrorCode.OUTCOME_UNKNOWN, answer);
      default -> notTrainyard(call, answer, null);
    };
  }

  private static TrainyardException ofProxy(ErrorCode code, Response answer) {
    CodedReason reason =
        CodedReason.of(ReasonCode.PROXY_ANSWER, origin(answer).toString(), answer.code());
    return TrainyardException.of(code, reason);
  }

  private static TrainyardException notTrainyard(
      Call call, Response answer, @org.jspecify.annotations.Nullable IOException cause) {
    return new TrainyardException(
        ErrorCode.INTERNAL,
        origin(answer)
            + " answered "
            + call
            + " with status "
            + answer.code()
            + ", which is not an answer of Trainyard; is another program listening there,"
            + " or does a proxy refuse the request?",
        cause);
  }
}
