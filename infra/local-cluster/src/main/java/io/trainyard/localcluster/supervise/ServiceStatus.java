package io.trainyard.localcluster.supervise;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.trainyard.localcluster.ServiceKind;
import org.jspecify.annotations.Nullable;

/**
 * The status of one service, as users and JSON see it.
 *
 * @param name unique within the cluster
 * @param pid the process id; absent if the process does not run
 * @param address where clients connect
 * @param why the reason for the last exit, while the state is RESTARTING; while it is STOPPING,
 *     what the process still does
 * @param exitCode of the last process, while the state is RESTARTING; null if it could not start or
 *     hung while it started
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ServiceStatus(
    String name,
    ServiceKind kind,
    @Nullable Long pid,
    String address,
    State state,
    @Nullable String why,
    int restarts,
    @Nullable Integer exitCode) {
  /** The names are part of the JSON, and supervisors of other versions send them. */
  public enum State {
    WAITING,
    STARTING,
    UP,
    /** Its process runs but does not answer. */
    SILENT,
    RESTARTING,
    STOPPING,
    DOWN
  }

  public boolean isUp() {
    return state == State.UP;
  }
}
