package io.trainyard.contract.telemetry;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.RunProgress;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A record of the heartbeats topic. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
  @JsonSubTypes.Type(value = Heartbeat.OfWorker.class, name = "worker"),
  @JsonSubTypes.Type(value = Heartbeat.Probe.class, name = "probe"),
})
public sealed interface Heartbeat {

  /**
   * A worker's sign of life, sent every 2 s.
   *
   * @param foldedOffset offset of the last journal event that the worker has applied; -1 before the
   *     first
   * @param address address of the worker's REST API, such as {@code http://127.0.0.1:8000}
   * @param device description of the hardware that it computes on
   * @param partitions partitions of the tasks topic that it consumes
   * @param runs progress of the runs that it owns
   * @param claims ids of runs whose claims are not decided yet
   * @param withoutJournal whether the worker cannot read the journal at present
   * @param leaving true in the last heartbeat before an orderly shutdown, else omitted
   * @param computer on which the worker runs; null from workers that do not know its name
   * @param helpedRunId the run of another worker for which it works at present
   */
  record OfWorker(
      Owner owner,
      long foldedOffset,
      String address,
      String device,
      int slots,
      int freeSlots,
      List<Integer> partitions,
      List<RunProgress> runs,
      List<String> claims,
      boolean withoutJournal,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean leaving,
      Instant at,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Computer computer,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String helpedRunId)
      implements Heartbeat {
    public OfWorker {
      partitions = List.copyOf(partitions);
      runs = List.copyOf(runs);
      claims = List.copyOf(claims);
    }

    /** The same heartbeat with the computer on which the worker runs. */
    public OfWorker on(Computer where) {
      return new OfWorker(
          owner,
          foldedOffset,
          address,
          device,
          slots,
          freeSlots,
          partitions,
          runs,
          claims,
          withoutJournal,
          leaving,
          at,
          where,
          helpedRunId);
    }
  }

  /** The master's own record, sent every 2 s, which shows that the topic delivers messages. */
  record Probe(String masterId, long number, long foldedOffset, Instant at) implements Heartbeat {}
}
