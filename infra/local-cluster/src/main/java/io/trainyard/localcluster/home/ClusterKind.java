package io.trainyard.localcluster.home;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The clusters that Trainyard can start on this computer; BOX is the local cluster with Kafka,
 * Cassandra and Redis.
 */
public enum ClusterKind {
  BOX,
  COMPOSE,
  EMBEDDED;

  public static final String VARIABLE = "TRAINYARD_CLUSTER";

  /** Returns empty if the variable is not set, or names none. */
  public static Optional<ClusterKind> chosenIn(Map<String, String> environment) {
    String name = environment.getOrDefault(VARIABLE, "").strip();
    return Stream.of(values()).filter(kind -> kind.name().equalsIgnoreCase(name)).findFirst();
  }
}
