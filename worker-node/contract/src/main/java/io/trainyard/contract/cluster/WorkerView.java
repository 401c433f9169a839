package io.trainyard.contract.cluster;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.run.RunProgress;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A worker, as the master knows it from heartbeats or as the worker itself reports it (GET
 * /status).
 *
 * @param status UP, or LOST if its heartbeats have stopped
 * @param lastSeen time of its latest heartbeat
 * @param run progress of the run that it is training
 * @param helpedRunId the run of another worker that it helps to train while it has a free slot
 * @param computer on which it runs; null from workers that do not know its name
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record WorkerView(
    String status,
    String workerId,
    String address,
    String device,
    int slots,
    int freeSlots,
    List<Integer> partitions,
    @Nullable Instant lastSeen,
    @Nullable RunProgress run,
    @Nullable String helpedRunId,
    @Nullable Computer computer) {
  public WorkerView {
    partitions = List.copyOf(partitions);
  }

  /** Returns false if its heartbeats have stopped. */
  @JsonIgnore
  public boolean isUp() {
    return status.equals("UP");
  }
}
