package io.trainyard.store.cassandra.session;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.NoNodeAvailableException;
import com.datastax.oss.driver.api.core.connection.ClosedConnectionException;
import com.datastax.oss.driver.api.core.connection.HeartbeatException;
import com.datastax.oss.driver.api.core.servererrors.OverloadedException;
import com.datastax.oss.driver.api.core.servererrors.QueryConsistencyException;
import com.datastax.oss.driver.api.core.servererrors.UnavailableException;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Distinguishes driver failures that a retry or a weaker consistency may avoid from other ones. */
public final class CassandraFailures {
  private CassandraFailures() {}

  /** Whether nodes were down. At first this shows as a timeout, later as Unavailable or others. */
  static boolean isUnavailable(Throwable failure) {
    Throwable cause = unwrap(failure);
    return cause instanceof UnavailableException
        || cause instanceof QueryConsistencyException
        || cause instanceof DriverTimeoutException
        || cause instanceof AllNodesFailedException
        || cause instanceof OverloadedException
        || cause instanceof HeartbeatException
        || cause instanceof ClosedConnectionException;
  }

  /** Returns whether a request was sent, but got no answer in time. */
  static boolean isSlow(TrainyardException failure) {
    Throwable cause = failure.getCause();
    return cause instanceof TimeoutException
        || (cause != null && isUnavailable(cause) && !isDown(failure));
  }

  /** Returns whether a request was not even tried, because the nodes are known to be down. */
  static boolean isDown(TrainyardException failure) {
    return failure.getCause() instanceof NoNodeAvailableException
        || failure.getCause() instanceof UnavailableException;
  }

  static Throwable unwrap(Throwable failure) {
    Throwable cause = failure.getCause();
    boolean wrapper =
        failure instanceof CompletionException || failure instanceof ExecutionException;
    return wrapper && cause != null ? unwrap(cause) : failure;
  }

  public static TrainyardException toTrainyardException(Throwable failure) {
    Throwable cause = unwrap(failure);
    if (cause instanceof TrainyardException known) {
      return known;
    }
    if (isUnavailable(cause) || cause instanceof TimeoutException) {
      return new TrainyardException(
          ErrorCode.CASSANDRA_UNAVAILABLE,
          "Cassandra did not answer (" + cause.getClass().getSimpleName() + "). Try again.",
          cause);
    }
    String what =
        cause instanceof DriverException ? "Cassandra rejected a request" : "Storing failed";
    return new TrainyardException(ErrorCode.INTERNAL, what + ": " + cause.getMessage(), cause);
  }
}
