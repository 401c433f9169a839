package io.trainyard.node.service;

import io.trainyard.contract.cluster.ComputerList;
import io.trainyard.contract.cluster.EventList;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.contract.run.RunTimeline;

/** What the master remembers about its services and computers. Needs no store; thread-safe. */
public interface Monitoring {
  ComputerList computers();

  /** Returns the latest events. */
  EventList events();

  EventList events(int hours);

  LoadHistory load(String name, boolean ofComputer, int hours);

  RunTimeline timeline(String runId);
}
