package io.trainyard.node.monitor;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.ComputerList;
import io.trainyard.contract.cluster.EventList;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.contract.run.RunTimeline;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.service.Monitoring;
import io.trainyard.node.service.Workers;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches the cluster for the master. */
public final class Monitor implements Monitoring {
  private static final Logger LOG = LoggerFactory.getLogger(Monitor.class);
  private static final long INTERVAL_SECONDS = 5;

  private final Optional<Computer> own;
  private final Workers workers;
  private final Supplier<RunRegistry> registry;
  private final EventLog events = new EventLog(ZoneId.systemDefault());
  private final Timelines timelines = new Timelines();
  private final EventRules rules;
  private final LoadRecorder load;

  /**
   * @param node the id of the master
   * @param own the master's computer; empty for containers
   */
  public Monitor(
      String node, Optional<Computer> own, Workers workers, Supplier<RunRegistry> registry) {
    this.own = own;
    this.workers = workers;
    this.registry = registry;
    String computer = own.map(Computer::name).orElse(node);
    this.rules = new EventRules(events, computer);
    this.load = new LoadRecorder(computer);
  }

  public void start(Observer observer, ScheduledExecutorService thread) {
    var unused =
        thread.scheduleWithFixedDelay(
            () -> look(observer), INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
  }

  private void look(Observer observer) {
    try {
      Observation now = observer.observe();
      rules.apply(now);
      load.add(now);
    } catch (RuntimeException e) {
      // An uncaught exception would cancel all later observations.
      LOG.warn("the cluster could not be observed", e);
    }
  }

  public void onHeartbeat(Heartbeat heartbeat, Instant at) {
    if (heartbeat instanceof Heartbeat.OfWorker ofWorker) {
      timelines.add(ofWorker, at);
    }
  }

  @Override
  public ComputerList computers() {
    return new ComputerViews(own, workers.list().workers(), registry.get()).list();
  }

  @Override
  public EventList events() {
    return events.list();
  }

  @Override
  public LoadHistory loadOfService(String name) {
    return load.ofService(name);
  }

  @Override
  public LoadHistory loadOfComputer(String name) {
    return load.ofComputer(name);
  }

  @Override
  public RunTimeline timeline(String runId) {
    return timelines.of(runId);
  }
}
