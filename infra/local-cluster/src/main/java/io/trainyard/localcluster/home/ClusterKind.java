package io.trainyard.localcluster.home;

/**
 * The clusters that Trainyard can start on this computer; BOX is the local cluster with Kafka,
 * Cassandra and Redis.
 */
public enum ClusterKind {
  BOX,
  COMPOSE,
  EMBEDDED;

  /** The environment variable that chooses one. */
  public static final String VARIABLE = "TRAINYARD_CLUSTER";
}
