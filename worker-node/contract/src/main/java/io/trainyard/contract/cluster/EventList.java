package io.trainyard.contract.cluster;

import java.util.List;

/** The current alerts, and then the other events. Both are sorted from new to old. */
public record EventList(List<ClusterEvent> events) {
  /** Events are kept for 30 days. */
  public static final int MAX_HOURS = 720;

  /** The most events that are listed if no hours are given. */
  public static final int LATEST_EVENTS = 200;

  public EventList {
    events = List.copyOf(events);
  }
}
