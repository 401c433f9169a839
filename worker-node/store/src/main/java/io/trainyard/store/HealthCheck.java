package io.trainyard.store;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Checks one service that the node depends on. Thread-safe.
 *
 * @param essential whether an outage makes the node DOWN, not just DEGRADED
 * @param impact one sentence: what an outage of this service means for runs
 * @param probe finds the service's state; may block and throw
 */
public record HealthCheck(
    String name, boolean essential, String impact, Callable<Health.Dependency> probe) {

  /** Returns normally if a service is up, and throws otherwise. */
  @FunctionalInterface
  public interface Ping {
    void send() throws Exception;
  }

  public static HealthCheck ofPing(String name, boolean essential, String impact, Ping ping) {
    return new HealthCheck(
        name,
        essential,
        impact,
        () -> {
          long began = System.nanoTime();
          ping.send();
          double millis = (System.nanoTime() - began) / 1e6;
          return Health.Dependency.of(name, Health.State.UP, millis, null);
        });
  }

  /** Checks a service without which runs can continue. */
  public static HealthCheck ofPing(String name, ReasonCode outage, Ping ping) {
    return ofPing(name, false, CodedReason.of(outage).sentence(), ping);
  }

  /** The code for a service that does not answer; null for checks within the node. */
  public @Nullable ReasonCode outageCode() {
    return switch (name) {
      case "kafka" -> ReasonCode.KAFKA_DOWN;
      case "cassandra" -> ReasonCode.CASSANDRA_DOWN;
      case "redis" -> ReasonCode.REDIS_DOWN;
      case "master" -> ReasonCode.MASTER_DOWN;
      default -> null;
    };
  }
}
