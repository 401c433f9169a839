package io.trainyard.node.simulation;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.PauseRequested;
import io.trainyard.node.run.JournalEntry;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A simulated cluster with the real logic of masters and workers, and with random faults. The same
 * seed always produces the same events, so failures can be replayed.
 */
final class Simulation {
  private static final Duration RECOVERY_LIMIT = Duration.ofMinutes(40);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

  /** In this time, processes that are still frozen continue. */
  private static final Duration END = Duration.ofSeconds(100);

  private static final Duration SHORT_END = Duration.ofSeconds(75);

  private final long seed;
  private final Scenario scenario;
  private final SimulatedCluster cluster;
  private final SimulatedUsers users;
  private final SimulatedFaultInjector faultInjector;
  private final HelperFaultInjector helperFaults;
  private final ProtocolInvariants protocolInvariants;
  private final SearchCheck searchCheck;

  /**
   * The result of a simulation.
   *
   * @param kinds how many events of each type counted, and how many runs ended in each state
   */
  record Report(
      long seed, List<String> violations, int events, int losses, Map<String, Integer> kinds) {}

  /**
   * What is simulated.
   *
   * @param faultShare of the appends and tasks that go wrong
   * @param sharing whether several workers may train a run together
   */
  private record Scenario(
      int masters,
      int workers,
      double faultShare,
      boolean sharing,
      boolean search,
      int runs,
      Duration faultDuration) {
    static Scenario usual(long seed, int workers, double faultShare) {
      int masters = 1 + (int) (seed % 2);
      return new Scenario(masters, workers, faultShare, false, true, 8, Duration.ofMinutes(4));
    }

    /** Few runs on many workers. */
    static Scenario ofHelpers(long seed, double faultShare) {
      int workers = 4 + (int) (seed % 2);
      boolean search = seed % 4 == 0;
      return new Scenario(1, workers, faultShare, true, search, 3, Duration.ofMinutes(1));
    }
  }

  private Simulation(long seed, Scenario scenario) {
    this.seed = seed;
    this.scenario = scenario;
    this.cluster =
        new SimulatedCluster(seed, scenario.masters(), scenario.workers(), scenario.faultShare());
    this.users = new SimulatedUsers(cluster, scenario.sharing());
    this.faultInjector = new SimulatedFaultInjector(cluster, users::reactToStall);
    this.helperFaults = new HelperFaultInjector(cluster);
    this.protocolInvariants = new ProtocolInvariants(cluster);
    this.searchCheck = new SearchCheck(cluster, protocolInvariants.violations()::add);
    cluster
        .brokerJournal()
        .onEntry((entry, counted) -> {
          protocolInvariants.afterEvent(entry, counted);
          searchCheck.afterEvent(entry, counted);
        });
  }

  /** A cluster with all kinds of faults. The seed determines the number of masters and workers. */
  static Report withFaults(long seed) {
    int workers = 2 + (int) (seed / 2 % 3);
    Simulation simulation =
        new Simulation(seed, Scenario.usual(seed, workers, seed % 5 == 0 ? 0 : 0.05));
    simulation.faultInjector.scheduleNext();
    return simulation.run();
  }

  /** A cluster without faults, in which no attempt may be lost. */
  static Report withoutFaults(long seed) {
    Simulation simulation = new Simulation(seed, Scenario.usual(seed, 3, 0));
    simulation.searchCheck.checkWaitingRuns();
    return simulation.run();
  }

  /** Workers that train runs together and fail at any time; in every fifth cluster, none fails. */
  static Report withHelpers(long seed) {
    boolean faultless = seed % 5 == 0;
    Simulation simulation = new Simulation(seed, Scenario.ofHelpers(seed, faultless ? 0 : 0.02));
    var _ = new HelperCheck(simulation.cluster, simulation.protocolInvariants.violations()::add);
    if (!faultless) {
      simulation.helperFaults.scheduleNext();
      simulation.faultInjector.scheduleNext();
    }
    return simulation.run();
  }

  private Report run() {
    cluster.start();
    users.start(scenario.runs(), scenario.faultDuration().dividedBy(2));
    if (scenario.search()) {
      users.startSearch();
    }
    cluster.time().advance(scenario.faultDuration());
    faultInjector.stop();
    helperFaults.stop();
    users.stopRequests();
    cluster.stopFaults();
    for (Duration waited = Duration.ZERO;
        waited.compareTo(RECOVERY_LIMIT) < 0 && !isDone();
        waited = waited.plus(CHECK_INTERVAL)) {
      cluster.time().advance(CHECK_INTERVAL);
      users.resumeAll();
    }
    cluster.time().advance(scenario.sharing() ? SHORT_END : END);
    protocolInvariants.checkFinalState(users.accepted());
    if (scenario.search()) {
      searchCheck.checkFinalState();
    }
    cluster.end();
    return new Report(
        seed,
        protocolInvariants.violations(),
        cluster.brokerJournal().entries().size(),
        protocolInvariants.lostAttempts(),
        kinds());
  }

  private Map<String, Integer> kinds() {
    Map<String, Integer> kinds = new TreeMap<>(cluster.occurrences());
    for (JournalEntry entry : cluster.brokerJournal().entries()) {
      if (cluster.brokerJournal().decision(entry.offset()).counted()) {
        kinds.merge(entry.event().getClass().getSimpleName(), 1, Integer::sum);
        reason(entry.event()).ifPresent(why -> kinds.merge(why, 1, Integer::sum));
      }
    }
    cluster
        .brokerJournal()
        .registry()
        .runs()
        .values()
        .forEach(run -> kinds.merge(run.state().name(), 1, Integer::sum));
    return kinds;
  }

  /** The first words of the reason for which a search stops or pauses a trial. */
  private static Optional<String> reason(JournalEvent event) {
    String why =
        event instanceof CancelRequested cancel
            ? cancel.why()
            : event instanceof PauseRequested pause ? pause.why() : null;
    return Optional.ofNullable(why).map(text -> text.replaceAll("^(\\S+ \\S+).*", "$1"));
  }

  private boolean isDone() {
    RunRegistry registry = cluster.brokerJournal().registry();
    return users.haveSubmitted()
        && registry.runs().values().stream().allMatch(Run::hasEnded)
        && (!scenario.search() || registry.searches().find(SimulatedUsers.SEARCH).isPresent())
        && registry.searches().active().isEmpty();
  }
}
