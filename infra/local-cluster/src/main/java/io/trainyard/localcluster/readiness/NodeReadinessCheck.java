package io.trainyard.localcluster.readiness;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.codec.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;

/**
 * A node is ready when {@code GET /health} returns 200, which it also does for DEGRADED. Later it
 * stays ready while it answers at all: a service that it needs is not its own problem, and {@code
 * /health} would ask all of them each time.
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
   * @param clusterId Kafka's id of this cluster
   */
  NodeReadinessCheck(String address, String clusterId) {
    this.address = address;
    this.clusterId = clusterId;
  }

  @Override
  public boolean isReady() {
    boolean first = !wasReady;
    try {
      Route route = first ? Route.HEALTH : Route.DOCS;
      HttpURLConnection connection =
          (HttpURLConnection) URI.create(address + route.path()).toURL().openConnection();
      connection.setConnectTimeout(CONNECT_MILLIS);
      connection.setReadTimeout(ANSWER_MILLIS);
      connection.setInstanceFollowRedirects(false);
      try {
        boolean ready =
            connection.getResponseCode() == HttpURLConnection.HTTP_OK
                && (!first || isOurs(connection));
        if (first && ready) {
          wasReady = true;
        }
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

  private boolean isOurs(HttpURLConnection connection) throws IOException {
    try (InputStream body = connection.getInputStream()) {
      return clusterId.equals(Json.read(body.readNBytes(MAX_BYTES), Health.class).cluster());
    }
  }
}
