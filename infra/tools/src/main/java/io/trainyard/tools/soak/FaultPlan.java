package io.trainyard.tools.soak;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A random sequence of faults, the same for the same seed and topology. It draws the kind of
 * service first, so that it picks Redis as often as all Kafka brokers together. For one thread.
 */
final class FaultPlan {
  private static final int SHORTEST_FREEZE = 5;
  private static final int LONGEST_FREEZE = 60;

  private final SplittableRandom random;
  private final List<Service> services;
  private final List<ServiceKind> kinds;

  FaultPlan(long seed, Topology topology) {
    this.random = new SplittableRandom(seed);
    this.services = topology.services();
    this.kinds = services.stream().map(Service::kind).distinct().toList();
  }

  PlannedFault next() {
    ServiceKind hit = one(kinds);
    Service service = one(services.stream().filter(s -> s.kind() == hit).toList());
    PlannedFault.Kind kind = one(List.of(PlannedFault.Kind.values()));
    int seconds = random.nextInt(SHORTEST_FREEZE, LONGEST_FREEZE + 1);
    return new PlannedFault(
        kind,
        service.name(),
        kind == PlannedFault.Kind.FREEZE ? Duration.ofSeconds(seconds) : Duration.ZERO);
  }

  private <T> T one(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
