package io.trainyard.node.monitor;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.internal.supervisor.ServiceReport;
import io.trainyard.node.metrics.LoadMeter;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.node.service.HealthProbe;
import io.trainyard.node.service.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks at the cluster. Blocking, for as long as the health checks take. */
public record Observer(
    HealthProbe health,
    Workers workers,
    LoadMeter load,
    MeterRegistry meters,
    Path home,
    Clock clock) {
  private static final Logger LOG = LoggerFactory.getLogger(Observer.class);

  /** An older report is that of a supervisor which has ended. */
  private static final Duration FRESH = Duration.ofMinutes(1);

  Observation observe() {
    Health checked = health.check();
    // Streams stay open for as long as their clients like.
    List<Timer> requests =
        meters.find(MetricNames.HTTP_REQUESTS).timers().stream()
            .filter(timer -> !Route.LOG_STREAM.path().equals(timer.getId().getTag("route")))
            .toList();
    return new Observation(
        clock.instant(),
        checked,
        workers.list().workers(),
        load.latest(),
        report(),
        requests.stream().mapToLong(Timer::count).sum(),
        requests.stream().mapToDouble(timer -> timer.totalTime(TimeUnit.MILLISECONDS)).sum());
  }

  private Optional<ServiceReport> report() {
    Path file = home.resolve(ServiceReport.FILE);
    try {
      return Files.exists(file)
          ? Optional.of(Json.read(Files.readAllBytes(file), ServiceReport.class))
              .filter(report -> report.at().plus(FRESH).isAfter(clock.instant()))
          : Optional.empty();
    } catch (IOException e) {
      LOG.debug("the supervisor's report cannot be read just now", e);
      return Optional.empty();
    }
  }
}
