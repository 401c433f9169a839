package io.trainyard.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.Health.State;
import io.trainyard.node.metrics.MetricNames;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeHealthMetersTest {
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private State found = State.UP;

  @Test
  void metricsShowTheSameHealthAsTheRoute() {
    NodeHealth.registerMeters(this::health, List.of("redis", "kafka"), registry);

    assertThat(state()).isZero();
    found = State.DEGRADED;
    assertThat(state()).isEqualTo(1);
    assertThat(dependency("redis")).isEqualTo(1);
    assertThat(dependency("kafka")).isNaN();
  }

  private Health health() {
    List<Health.Dependency> dependencies = List.of(Health.Dependency.of("redis", found, 1.0, null));
    return new Health(found, "master", "master", "1", 2, dependencies, null, null);
  }

  private double state() {
    return registry.get(MetricNames.HEALTH_STATE).gauge().value();
  }

  private double dependency(String name) {
    return registry
        .get(MetricNames.DEPENDENCY_STATE)
        .tag(MetricNames.DEPENDENCY, name)
        .gauge()
        .value();
  }
}
