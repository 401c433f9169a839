package io.trainyard.contract.cluster;

import java.util.List;

/** The current alerts, and then the other events. Both are sorted from new to old. */
public record EventList(List<ClusterEvent> events) {
  public EventList {
    events = List.copyOf(events);
  }
}
