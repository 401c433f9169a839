package io.trainyard.localcluster;

import java.util.Locale;

/** One process of the local cluster. The services of each kind have numbers from 1. */
public record Service(ServiceKind kind, int number) {
  public Service {
    if (number < 1) {
      throw new IllegalArgumentException("services are numbered from 1, not " + number);
    }
  }

  public static Service named(String name) {
    int dash = name.lastIndexOf('-');
    String kind = dash < 0 ? name : name.substring(0, dash);
    return new Service(
        ServiceKind.valueOf(kind.toUpperCase(Locale.ROOT)),
        dash < 0 ? 1 : Integer.parseInt(name.substring(dash + 1)));
  }

  /**
   * Returns a name that is unique in the cluster, such as {@code worker-1}. A service of which
   * there is only one has no number.
   */
  public String name() {
    return switch (kind) {
      case REDIS, GATEWAY, TUNNEL -> kind.label();
      case KAFKA, CASSANDRA, MASTER, WORKER -> kind.label() + "-" + number;
    };
  }

  /**
   * Returns the address where it listens. Each Cassandra node has its own loopback address; the
   * gateway listens on all addresses of the computer.
   */
  public String host() {
    return switch (kind) {
      case CASSANDRA -> "127.0.0." + number;
      case GATEWAY -> "0.0.0.0";
      case KAFKA, REDIS, MASTER, WORKER, TUNNEL -> "127.0.0.1";
    };
  }
}
