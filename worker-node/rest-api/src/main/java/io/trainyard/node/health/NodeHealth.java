package io.trainyard.node.health;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.cluster.Health;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.node.service.HealthProbe;
import io.trainyard.store.HealthCheck;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs all health checks in parallel, for at most 2 s and at most once a second. A check that hangs
 * occupies one thread and is not started again until it returns. Thread-safe.
 */
public final class NodeHealth implements HealthProbe, AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration MAX_AGE = Duration.ofSeconds(1);

  private final Identity identity;
  private final IntSupplier replicationFactor;
  private final List<HealthCheck> checks;
  private final LongSupplier nanos;
  private final Duration timeout;
  private final ExecutorService threads;
  private final List<HealthCheckRunner> runners;
  private @Nullable Health last;
  private long lastAt;

  /**
   * The node that is checked.
   *
   * @param cluster Kafka's id of its cluster; null if it is not configured
   * @param mode as in {@link Health}
   */
  public record Identity(
      String node, String role, String version, @Nullable String cluster, @Nullable String mode) {}

  /**
   * @param replicationFactor the number of replicas that the cluster keeps of each blob
   * @param nanos a monotonic clock
   */
  public NodeHealth(
      Identity identity,
      IntSupplier replicationFactor,
      List<HealthCheck> checks,
      LongSupplier nanos) {
    this(identity, replicationFactor, checks, nanos, TIMEOUT);
  }

  NodeHealth(
      Identity identity,
      IntSupplier replicationFactor,
      List<HealthCheck> checks,
      LongSupplier nanos,
      Duration timeout) {
    this.identity = identity;
    this.replicationFactor = replicationFactor;
    this.checks = List.copyOf(checks);
    this.nanos = nanos;
    this.timeout = timeout;
    this.runners = checks.stream().map(check -> new HealthCheckRunner(check, nanos)).toList();
    this.threads = Executors.newFixedThreadPool(checks.size(), DaemonThreads.named("health"));
  }

  public NodeHealth bindTo(MeterRegistry meters) {
    registerMeters(this, checks.stream().map(HealthCheck::name).toList(), meters);
    return this;
  }

  @Override
  public synchronized Health check() {
    if (last == null || nanos.getAsLong() - lastAt >= MAX_AGE.toNanos()) {
      last = checkAll();
      lastAt = nanos.getAsLong();
    }
    return last;
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }

  private Health checkAll() {
    runners.forEach(runner -> runner.startIfIdle(threads));
    long deadline = System.nanoTime() + timeout.toNanos();
    List<Health.Dependency> found = new ArrayList<>();
    Health.State worst = Health.State.UP;
    for (int i = 0; i < checks.size(); i++) {
      Duration left = Duration.ofNanos(deadline - System.nanoTime());
      Health.Dependency dependency = runners.get(i).awaitResult(left);
      found.add(dependency);
      Health.State weight = overallEffect(checks.get(i), dependency.status());
      worst = weight.compareTo(worst) > 0 ? weight : worst;
    }
    return new Health(
        worst,
        identity.node,
        identity.role,
        identity.version,
        replicationFactor.getAsInt(),
        found,
        identity.cluster,
        identity.mode);
  }

  private static Health.State overallEffect(HealthCheck check, Health.State state) {
    return state == Health.State.DOWN && !check.essential() ? Health.State.DEGRADED : state;
  }

  /** Publishes the health as metrics. Reading one blocks like the check that /health shows. */
  static void registerMeters(HealthProbe probe, List<String> dependencies, MeterRegistry meters) {
    Gauge.builder(MetricNames.HEALTH_STATE, probe, health -> gaugeValue(health.check().status()))
        .strongReference(true)
        .register(meters);
    for (String name : dependencies) {
      Gauge.builder(
              MetricNames.DEPENDENCY_STATE, probe, health -> dependencyState(health.check(), name))
          .tag(MetricNames.DEPENDENCY, name)
          .strongReference(true)
          .register(meters);
    }
  }

  private static double dependencyState(Health health, String dependency) {
    return health.dependencies().stream()
        .filter(found -> found.name().equals(dependency))
        .mapToDouble(found -> gaugeValue(found.status()))
        .findFirst()
        .orElse(Double.NaN);
  }

  private static double gaugeValue(Health.State state) {
    return switch (state) {
      case UP -> 0;
      case DEGRADED -> 1;
      case DOWN -> 2;
    };
  }
}
