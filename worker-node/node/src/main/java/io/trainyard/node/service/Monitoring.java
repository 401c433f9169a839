package io.trainyard.node.service;

import io.trainyard.contract.cluster.ComputerList;
import io.trainyard.contract.cluster.EventList;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.contract.run.RunTimeline;

/** What the master remembers about its services and computers. Never blocks; thread-safe. */
public interface Monitoring {
  ComputerList computers();

  EventList events();

  LoadHistory loadOfService(String name);

  LoadHistory loadOfComputer(String name);

  RunTimeline timeline(String runId);
}
