package io.trainyard.localcluster.home;

/** The clusters that Trainyard can start on this computer; BOX is the local cluster. */
public enum ClusterKind {
  BOX,
  COMPOSE;

  /** The environment variable that chooses one. */
  public static final String VARIABLE = "TRAINYARD_CLUSTER";
}
