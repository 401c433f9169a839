package io.trainyard.store.cassandra;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.store.HealthCheck;
import io.trainyard.store.cassandra.ReplicationReport.Summary;
import io.trainyard.store.cassandra.session.CassandraRingState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

public final class CassandraCheck {
  private static final String NAME = "cassandra";
  private static final String IMPACT = CodedReason.of(ReasonCode.CASSANDRA_DOWN).sentence();

  private CassandraCheck() {}

  public static HealthCheck of(
      Supplier<CassandraRingState> ring, Function<CassandraRingState, Summary> replication) {
    return new HealthCheck(NAME, true, IMPACT, () -> check(ring, replication));
  }

  /**
   * DOWN if no node answers, DEGRADED if some do not, or if data has too few replicas.
   *
   * @param ring asks every node
   * @param replication finds the data with one replica and the lost data
   */
  public static Health.Dependency check(
      Supplier<CassandraRingState> ring, Function<CassandraRingState, Summary> replication) {
    long began = System.nanoTime();
    CassandraRingState state = ring.get();
    if (state.answering() == 0) {
      return new Health.Dependency(
          NAME,
          Health.State.DOWN,
          null,
          "No node of Cassandra answers. " + IMPACT,
          List.of(CodedReason.of(ReasonCode.CASSANDRA_DOWN)));
    }
    Summary summary = replication.apply(state);
    double millis = (System.nanoTime() - began) / 1e6;
    if (state.isComplete() && summary.equals(Summary.ALL_INTACT)) {
      return Health.Dependency.of(NAME, Health.State.UP, millis, null);
    }
    List<CodedReason> reasons = codedReasons(state, summary);
    String why = reasons.stream().map(CodedReason::sentence).collect(Collectors.joining(" "));
    return new Health.Dependency(NAME, Health.State.DEGRADED, millis, why, reasons);
  }

  private static List<CodedReason> codedReasons(CassandraRingState state, Summary summary) {
    List<CodedReason> reasons = new ArrayList<>();
    if (state.answering() < state.expected()) {
      reasons.add(
          CodedReason.of(ReasonCode.CASSANDRA_NODES_DOWN, state.answering(), state.expected()));
      if (!state.silentNodes().isEmpty()) {
        String names = String.join(", ", state.silentNodes());
        reasons.add(CodedReason.of(ReasonCode.CASSANDRA_NODES_SILENT, names));
      }
    } else if (!state.isComplete()) {
      reasons.add(CodedReason.of(ReasonCode.CASSANDRA_NODES_SEPARATE));
    }
    if (summary.underReplicated() > 0) {
      reasons.add(CodedReason.of(ReasonCode.COPIES_MISSING, summary.underReplicated()));
    }
    if (summary.lost() > 0) {
      reasons.add(
          CodedReason.of(
              ReasonCode.DATA_LOST, Words.first(summary.descriptions(), summary.lost())));
    }
    return reasons;
  }
}
