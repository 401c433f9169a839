package io.trainyard.node.search;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.Search;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/**
 * Decides what a master appends for the searches. A pure function of the run registry and the free
 * workers, so several masters do not disturb each other, and a new one goes on.
 */
public final class SearchPlan {
  private SearchPlan() {}

  /**
   * The workers that trials can use. The numbers are counted only if a decision needs them.
   *
   * @param free slots for trials that start now
   * @param unassigned slots without a run
   * @param waiting users' runs that wait for a slot, in the order of the queue
   */
  public record Capacity(IntSupplier free, IntSupplier unassigned, List<Run> waiting) {
    public Capacity {
      waiting = List.copyOf(waiting);
    }
  }

  /**
   * Returns the events to append now.
   *
   * @param now by the broker's clock
   * @param pending whether an event of a run is still on its way to the journal
   */
  public static List<JournalEvent> events(
      RunRegistry registry, Instant now, Capacity capacity, Predicate<String> pending) {
    List<JournalEvent> events = new ArrayList<>();
    for (Search search : registry.searches().active()) {
      events.addAll(new TrialControls(registry, search, now).events());
    }
    if (!capacity.waiting().isEmpty()) {
      int unassigned = capacity.unassigned().getAsInt();
      events.addAll(TrialPreemption.events(registry, capacity.waiting(), unassigned));
    }
    events.addAll(TrialStarts.events(registry, capacity, pending));
    return events;
  }
}
