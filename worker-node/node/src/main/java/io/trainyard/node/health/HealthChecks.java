package io.trainyard.node.health;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.node.service.KafkaDiagnostics;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Creates the health checks of a node, except {@link CassandraCheck}. */
public final class HealthChecks {
  private HealthChecks() {}

  /** Returns if a service is up, else throws. */
  @FunctionalInterface
  public interface Ping {
    void send() throws Exception;
  }

  /** Checks a service that either answers or does not. */
  static HealthCheck ping(String name, boolean essential, String impact, Ping ping) {
    return new HealthCheck(
        name,
        essential,
        impact,
        () -> {
          long began = System.nanoTime();
          ping.send();
          return result(name, Health.State.UP, millisSince(began), null);
        });
  }

  public static HealthCheck redis(Ping ping) {
    return ping("redis", false, impact(ReasonCode.REDIS_DOWN), ping);
  }

  /** The master, as a worker sees it. */
  public static HealthCheck master(Ping ping) {
    return ping("master", false, impact(ReasonCode.MASTER_DOWN), ping);
  }

  /** Kafka, without which no run can change its state. */
  public static HealthCheck kafka(KafkaDiagnostics kafka) {
    String name = "kafka";
    String impact = impact(ReasonCode.KAFKA_DOWN);
    return new HealthCheck(
        name,
        true,
        impact,
        () -> {
          long began = System.nanoTime();
          KafkaStatus status = kafka.status();
          Health.State state = status.status();
          return switch (state) {
            case UP -> result(name, state, millisSince(began), null);
            case DEGRADED ->
                new Health.Dependency(
                    name,
                    state,
                    millisSince(began),
                    CodedReason.of(ReasonCode.KAFKA_DEGRADED, String.valueOf(status.why()))
                        .sentence(),
                    kafkaProblems(status));
            case DOWN ->
                new Health.Dependency(
                    name,
                    state,
                    null,
                    status.why() + ". " + impact,
                    reasons(ReasonCode.KAFKA_DOWN));
          };
        });
  }

  /**
   * Whether this version can read every journal record.
   *
   * @param needsUpgrade whether the node has read a record of a newer version
   */
  public static HealthCheck journal(BooleanSupplier needsUpgrade) {
    String name = "journal";
    String impact =
        "This node no longer claims or dispatches runs, because its view of them may differ from"
            + " that of other nodes; install the version of the newest node.";
    String why = "UPGRADE NEEDED: the journal has a record that this version cannot read. ";
    return new HealthCheck(
        name,
        true,
        impact,
        () ->
            needsUpgrade.getAsBoolean()
                ? new Health.Dependency(
                    name, Health.State.DOWN, null, why + impact, reasons(ReasonCode.UPGRADE_NEEDED))
                : result(name, Health.State.UP, null, null));
  }

  /**
   * Whether there are workers, as the master sees them, and each can get tasks.
   *
   * @param liveWorkers number of workers that send heartbeats
   * @param taskPartitions number of partitions of the tasks topic; each worker needs one
   */
  public static HealthCheck workers(IntSupplier liveWorkers, IntSupplier taskPartitions) {
    String name = "workers";
    String impact = impact(ReasonCode.WORKERS_DOWN);
    return new HealthCheck(
        name,
        false,
        impact,
        () -> {
          int workers = liveWorkers.getAsInt();
          int served = taskPartitions.getAsInt();
          if (workers == 0) {
            String why = "No worker sends heartbeats. " + impact;
            return degraded(name, why, reasons(ReasonCode.WORKERS_DOWN));
          } else if (workers > served) {
            CodedReason why = CodedReason.of(ReasonCode.WORKERS_WITHOUT_TASKS, served, workers);
            return degraded(name, why.sentence(), List.of(why));
          }
          return result(name, Health.State.UP, null, null);
        });
  }

  private static List<CodedReason> kafkaProblems(KafkaStatus status) {
    List<CodedReason> coded = status.codedReasons();
    if (coded == null) {
      return reasons(ReasonCode.KAFKA_DEGRADED, String.valueOf(status.why()));
    }
    List<CodedReason> problems = new ArrayList<>(reasons(ReasonCode.KAFKA_RUNS_CONTINUE));
    problems.addAll(coded);
    return problems;
  }

  /** The plain English of an outage says only what it means; the check says what it has seen. */
  private static String impact(ReasonCode outage) {
    return CodedReason.of(outage).sentence();
  }

  private static List<CodedReason> reasons(ReasonCode code, Object... values) {
    return List.of(CodedReason.of(code, values));
  }

  private static Health.Dependency degraded(String name, String why, List<CodedReason> reasons) {
    return new Health.Dependency(name, Health.State.DEGRADED, null, why, reasons);
  }

  private static double millisSince(long began) {
    return (System.nanoTime() - began) / 1e6;
  }

  private static Health.Dependency result(
      String name, Health.State state, @Nullable Double millis, @Nullable String why) {
    return new Health.Dependency(name, state, millis, why);
  }
}
