package io.trainyard.client.http;

import io.trainyard.client.ClientConfig;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.team.Denial;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the exceptions for requests that were not answered. */
final class ConnectionFailures {
  private ConnectionFailures() {}

  /** No node could be reached. */
  static TrainyardException unreachable(
      Call call, ClientConfig config, @Nullable IOException failure) {
    List<URI> nodes = config.addresses();
    if (config.fingerprint() != null) {
      return Denial.HOST_AWAY.of(ErrorCode.MASTER_UNAVAILABLE, nodes.get(0).getAuthority());
    }
    String where = nodes.stream().map(URI::toString).collect(Collectors.joining(" or "));
    if (failure == null || isNobodyThere(failure)) {
      CodedReason reason = CodedReason.of(ReasonCode.NO_MASTER, where);
      return new TrainyardException(
          Problem.of(ErrorCode.MASTER_UNAVAILABLE, reason.sentence()).withReason(reason), failure);
    }
    return new TrainyardException(
        ErrorCode.MASTER_UNAVAILABLE,
        "The master at " + where + " did not answer " + call + ": " + describe(failure) + ".",
        failure);
  }

  /** The request was sent and may or may not have taken effect. */
  static TrainyardException unanswered(Call call, URI node, IOException failure) {
    return new TrainyardException(
        ErrorCode.OUTCOME_UNKNOWN,
        node
            + " received "
            + call
            + " but did not answer ("
            + describe(failure)
            + "); the request may or may not have taken effect.",
        failure);
  }

  /** The answer began but did not end. */
  static TrainyardException interrupted(Call call, URI node, IOException failure) {
    return new TrainyardException(
        ErrorCode.MASTER_UNAVAILABLE,
        node + " did not finish its answer to " + call + "; try again.",
        failure);
  }

  private static boolean isNobodyThere(IOException failure) {
    return failure instanceof ConnectException
        || failure instanceof NoRouteToHostException
        || failure instanceof UnknownHostException
        || String.valueOf(failure.getMessage()).startsWith("Network is unreachable");
  }

  static boolean hasCause(Throwable failure, Class<? extends Throwable> type) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(type::isInstance);
  }

  private static String describe(IOException failure) {
    if (failure instanceof SocketTimeoutException) {
      return "the time limit passed";
    }
    if (hasCause(failure, EOFException.class)) {
      return "it closed the connection";
    }
    String message = failure.getMessage();
    return message == null || message.isBlank() ? "the connection broke" : message;
  }
}
