package io.trainyard.localcluster.readiness;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.codec.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;

/**
 * A node is ready when {@code GET /health} returns 200, which it also does for DEGRADED. Later it
 * stays ready when it answers that a service which it needs is down: that is not its own problem.
 */
final class NodeReadinessCheck implements ReadinessCheck {
  private static final int CONNECT_MILLIS = 2000;

  /** The node itself waits two seconds for the services that it checks. */
  private static final int ANSWER_MILLIS = 4000;

  private static final int MAX_BYTES = 1 << 20;

  private final String address;
  private final String clusterId;
  private volatile boolean wasReady;

  /**
   * Creates the check.
   *
   * @param clusterId Kafka's id of this cluster
   */
  NodeReadinessCheck(String address, String clusterId) {
    this.address = address;
    this.clusterId = clusterId;
  }

  @Override
  public boolean isReady() {
    try {
      HttpURLConnection connection =
          (HttpURLConnection) URI.create(address + "/health").toURL().openConnection();
      connection.setConnectTimeout(CONNECT_MILLIS);
      connection.setReadTimeout(ANSWER_MILLIS);
      connection.setInstanceFollowRedirects(false);
      try {
        boolean ready = answers(connection) && isOurs(connection);
        wasReady |= ready;
        return ready;
      } finally {
        connection.disconnect();
      }
    } catch (IOException e) {
      return false;
    }
  }

  /** The next process must become ready by itself. */
  @Override
  public void reset() {
    wasReady = false;
  }

  private boolean answers(HttpURLConnection connection) throws IOException {
    int status = connection.getResponseCode();
    return status == HttpURLConnection.HTTP_OK
        || (wasReady && status == HttpURLConnection.HTTP_UNAVAILABLE);
  }

  private boolean isOurs(HttpURLConnection connection) throws IOException {
    InputStream error = connection.getErrorStream();
    try (InputStream body = error == null ? connection.getInputStream() : error) {
      return clusterId.equals(Json.read(body.readNBytes(MAX_BYTES), Health.class).cluster());
    }
  }
}
