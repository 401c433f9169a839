package io.trainyard.localcluster;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

public enum ServiceKind {
  KAFKA,
  CASSANDRA,
  REDIS,
  MASTER,
  WORKER,
  /** Lets other computers join the cluster. */
  GATEWAY,
  /** Connects this computer with the cluster of another one. */
  TUNNEL;

  @JsonValue
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public boolean isNode() {
    return this == MASTER || this == WORKER;
  }
}
