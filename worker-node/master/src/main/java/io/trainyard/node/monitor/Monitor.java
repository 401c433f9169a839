package io.trainyard.node.monitor;

import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.cluster.ComputerList;
import io.trainyard.contract.cluster.EventList;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.contract.run.RunTimeline;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.config.NodeConfig;
import io.trainyard.node.config.ScriptOffers;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.service.Monitoring;
import io.trainyard.node.service.Workers;
import io.trainyard.node.team.Actions;
import io.trainyard.node.time.CoalescingTask;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Watches the cluster for the master. */
public final class Monitor implements Monitoring, Actions, AutoCloseable {

  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final int LATEST_OF_PEOPLE = 60;

  private final Optional<Computer> own;
  private final ScriptOffers scripts;
  private final String computer;
  private final Workers workers;
  private final Supplier<RunRegistry> registry;
  private final Clock clock;
  private final Path folder;
  private final Timelines timelines;
  private final Object writing = new Object();
  private @Nullable Memory memory;
  private boolean closed;

  /** Refused requests have their own log, so that a flood of them displaces no other events. */
  private record Memory(
      LoadRecorder load,
      EventLog events,
      EventRules rules,
      ActionLog actions,
      ActionLog refusals) {}

  /**
   * @param own the master's computer; empty for containers
   */
  public Monitor(
      NodeConfig config,
      Optional<Computer> own,
      Workers workers,
      Supplier<RunRegistry> registry,
      Clock clock) {
    this.own = own;
    this.scripts = new ScriptOffers(config.home(), System.getenv());
    this.computer = own.map(Computer::name).orElse(config.nodeId());
    this.workers = workers;
    this.registry = registry;
    this.clock = clock;
    this.folder = config.dataDir().resolve("monitor").resolve("format-1");
    this.timelines = new Timelines(folder.resolve("timelines"));
  }

  /** Reads the files at the first use, so that they do not delay the start of the master. */
  private synchronized Memory memory() {
    if (memory == null) {
      LoadRecorder load = new LoadRecorder(computer, folder.resolve("load.jsonl"));
      EventLog events =
          new EventLog(
              ZoneId.systemDefault(),
              folder.resolve("events.jsonl"),
              load.lastLook().orElse(Instant.EPOCH));
      events.forgetOld(clock.instant());
      memory =
          new Memory(
              load,
              events,
              new EventRules(events, computer),
              new ActionLog(ZoneId.systemDefault(), folder.resolve("actions.jsonl")),
              new ActionLog(ZoneId.systemDefault(), folder.resolve("refusals.jsonl")));
    }
    return memory;
  }

  public void start(Observer observer, ScheduledExecutorService thread) {
    CoalescingTask.repeat(thread, INTERVAL, INTERVAL, () -> record(observer.observe()));
  }

  private void record(Observation now) {
    synchronized (writing) {
      // The shutdown interrupts health checks, which must not count as an outage.
      if (!closed) {
        memory().rules().apply(now);
        memory().load().add(now);
        memory().load().save();
        memory().events().save();
        saveActions();
        timelines.save(registry.get().removed());
      }
    }
  }

  @Override
  public void close() {
    synchronized (writing) {
      closed = true;
      saveActions();
      timelines.save(registry.get().removed());
    }
  }

  private void saveActions() {
    memory().actions().save();
    memory().refusals().save();
  }

  @Override
  public void record(ClusterEvent.Code code, String person, String subject) {
    ActionLog log = code.isRefusal() ? memory().refusals() : memory().actions();
    log.add(code, person, subject, clock.instant());
  }

  public void onHeartbeat(Heartbeat heartbeat, Instant at) {
    if (heartbeat instanceof Heartbeat.OfWorker ofWorker) {
      timelines.add(ofWorker, at);
    }
  }

  @Override
  public ComputerList computers() {
    return new ComputerViews(
            own.map(here -> here.with(scripts.get())), workers.list().workers(), registry.get())
        .list();
  }

  /** Limits the events of people, so that they do not displace those of the services. */
  @Override
  public EventList events() {
    Instant from = clock.instant().minus(Duration.ofHours(EventList.MAX_HOURS));
    return new EventList(
        withPeople(memory().events().list().events(), from, LATEST_OF_PEOPLE)
            .limit(EventList.LATEST_EVENTS)
            .toList());
  }

  @Override
  public EventList events(int hours) {
    Instant from = clock.instant().minus(Duration.ofHours(hours));
    return new EventList(
        withPeople(memory().events().since(from), from, ActionLog.MAX_EVENTS).toList());
  }

  private Stream<ClusterEvent> withPeople(List<ClusterEvent> ofServices, Instant from, int most) {
    return Stream.concat(
            ofServices.stream(),
            Stream.of(memory().actions(), memory().refusals())
                .flatMap(log -> log.since(from).stream().limit(most)))
        .sorted(EventLog.ORDER);
  }

  @Override
  public LoadHistory load(String name, boolean ofComputer, int hours) {
    return memory().load().history(name, ofComputer, hours, clock.instant(), memory().events());
  }

  @Override
  public RunTimeline timeline(String runId) {
    return new RunTimeline(timelines.of(runId));
  }
}
