package io.trainyard.localcluster.supervise;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.jspecify.annotations.Nullable;

/**
 * The status of one service, as users and JSON see it.
 *
 * @param name unique within the cluster
 * @param kind {@code kafka}, {@code cassandra}, {@code redis}, {@code master} or {@code worker}
 * @param pid the process id; absent if the process does not run
 * @param address where clients connect
 * @param state WAITING, STARTING, UP, SILENT, RESTARTING, STOPPING or DOWN
 * @param why the reason for the last exit, while the state is RESTARTING
 * @param restarts how often the service was restarted
 * @param exitCode of the last process, while the state is RESTARTING; null if it could not start or
 *     hung while it started
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ServiceStatus(
    String name,
    String kind,
    @Nullable Long pid,
    String address,
    String state,
    @Nullable String why,
    int restarts,
    @Nullable Integer exitCode) {
  /** A service that is not restarting. */
  public ServiceStatus(
      String name,
      String kind,
      @Nullable Long pid,
      String address,
      String state,
      @Nullable String why,
      int restarts) {
    this(name, kind, pid, address, state, why, restarts, null);
  }

  public boolean isUp() {
    return state.equals("UP");
  }
}
