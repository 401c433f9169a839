package io.trainyard.tools.soak;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.cluster.AuditReport;
import io.trainyard.tools.soak.ReceivedMetricPoints.MissedPoints;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The output of {@code soak --json}.
 *
 * @param seed gives the same faults again, although not at exactly the same times
 * @param minutes duration of load and faults
 * @param accepted number of accepted submissions
 * @param refused number of refused submissions by error code
 * @param orders number of accepted and refused requests for runs by kind
 * @param unheard metrics that did not arrive in the live stream; null if that is unknown
 * @param audit null if the audit could not run
 * @param processes what the processes used early and late in their life; empty without /proc
 * @param disk the size of the data at the start, in the middle and at the end
 * @param diskParts the size of each part of the data early and late
 * @param topics the size of each Kafka topic early and late, on all brokers together
 * @param violations a sentence for each violated invariant
 * @param home the folder with data and logs; null if it was deleted
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record SoakReport(
    String status,
    long seed,
    int minutes,
    String dataset,
    List<FaultRecord> faults,
    int accepted,
    Map<String, Integer> refused,
    Map<String, Integer> orders,
    RunOutcomeCounts tally,
    ClusterStreamListener.StreamCounts stream,
    @Nullable MissedPoints unheard,
    @Nullable AuditReport audit,
    List<ResourceUse> processes,
    List<DiskUse> disk,
    List<StoredSize> diskParts,
    List<StoredSize> topics,
    List<String> violations,
    @Nullable String home) {
  static final String OK = "ok";
  static final String VIOLATIONS = "violations";

  SoakReport {
    faults = List.copyOf(faults);
    refused = Map.copyOf(refused);
    orders = Map.copyOf(orders);
    processes = List.copyOf(processes);
    disk = List.copyOf(disk);
    diskParts = List.copyOf(diskParts);
    topics = List.copyOf(topics);
    violations = List.copyOf(violations);
  }

  boolean ok() {
    return violations.isEmpty();
  }

  /**
   * The size of the cluster's folder at one moment.
   *
   * @param minute minutes since the soak started
   * @param runs number of runs that the cluster had accepted
   */
  record DiskUse(double minute, long bytes, int runs) {}
}
