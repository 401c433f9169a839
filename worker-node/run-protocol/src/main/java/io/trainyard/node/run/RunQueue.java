package io.trainyard.node.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The runs that wait for a slot. Each person has a lane in the order of their priorities, and the
 * lanes take turns. Only the host's runs with a positive priority go before all lanes. Immutable.
 *
 * @param lanes ids of runs by {@link Run#person}; no lane is empty
 * @param turns the journal offset at which a worker last claimed a run of each person
 */
public record RunQueue(
    PMap<String, PSortedMap<QueuePosition, String>> lanes, PMap<String, Long> turns) {
  static final RunQueue EMPTY = new RunQueue(HashTreePMap.empty(), HashTreePMap.empty());

  private static final String URGENT = "";

  /**
   * @param round how many runs of its person are on workers or before it
   */
  private record Place(String runId, long round, int rank) {}

  public static boolean isUrgent(Run run) {
    return run.spec().submittedBy() == null && run.priority() > 0;
  }

  public int size() {
    return lanes.values().stream().mapToInt(Map::size).sum();
  }

  /** Returns -1 for a person who has had no turn. */
  public long lastTurn(String person) {
    return turns.getOrDefault(person, -1L);
  }

  public boolean hasRunOf(String person) {
    return lanes.containsKey(person);
  }

  /** Returns the queue after a change of a run; {@code before} is null for a new run. */
  RunQueue with(@Nullable Run before, Run run, long offset) {
    RunQueue next =
        before == null ? this : withLane(before, lane(before).minus(before.queuePosition()));
    if (run.phase() instanceof RunPhase.Queued) {
      return next.withLane(run, next.lane(run).plus(run.queuePosition(), run.id()));
    }
    boolean claimed =
        before != null
            && before.phase() instanceof RunPhase.Open
            && run.phase() instanceof RunPhase.Owned;
    return claimed ? new RunQueue(next.lanes, turns.plus(run.person(), offset)) : next;
  }

  /**
   * Returns all ids, the next to start first. That is a run of the person with the fewest runs on
   * workers, and among these of the one whose last turn was longest ago.
   *
   * @param onWorkers the number of runs on workers, by person
   */
  Collection<String> inOrder(Supplier<Map<String, Long>> onWorkers) {
    if (lanes.size() == 1) {
      return lanes.values().iterator().next().values();
    }
    Map<String, Long> busy = onWorkers.get();
    List<Place> places = new ArrayList<>();
    List<String> people = lanes.keySet().stream().sorted(byTurn()).toList();
    for (int rank = 0; rank < people.size(); rank++) {
      String person = people.get(rank);
      long round = person.equals(URGENT) ? Long.MIN_VALUE : busy.getOrDefault(person, 0L);
      for (String runId : lane(person).values()) {
        places.add(new Place(runId, round++, rank));
      }
    }
    places.sort(Comparator.comparingLong(Place::round).thenComparingInt(Place::rank));
    return places.stream().map(Place::runId).toList();
  }

  int countAhead(Run run, Supplier<Map<String, Long>> onWorkers) {
    return lanes.size() == 1
        ? lane(run).headMap(run.queuePosition()).size()
        : Math.max(0, List.copyOf(inOrder(onWorkers)).indexOf(run.id()));
  }

  private Comparator<String> byTurn() {
    return Comparator.comparingLong(this::lastTurn)
        .thenComparingLong(person -> lane(person).firstKey().submittedOffset());
  }

  private static String laneOf(Run run) {
    return isUrgent(run) ? URGENT : run.person();
  }

  private PSortedMap<QueuePosition, String> lane(Run run) {
    return lane(laneOf(run));
  }

  private PSortedMap<QueuePosition, String> lane(String person) {
    return lanes.getOrDefault(person, TreePMap.empty());
  }

  private RunQueue withLane(Run run, PSortedMap<QueuePosition, String> lane) {
    return new RunQueue(
        lane.isEmpty() ? lanes.minus(laneOf(run)) : lanes.plus(laneOf(run), lane), turns);
  }
}
