package io.trainyard.contract.cluster;

import java.util.List;

/** The alerts that last, and then the other events; each the newest first. */
public record EventList(List<ClusterEvent> events) {
  public EventList {
    events = List.copyOf(events);
  }
}
