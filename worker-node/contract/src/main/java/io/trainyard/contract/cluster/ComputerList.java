package io.trainyard.contract.cluster;

import java.util.List;

/** The computers of a cluster; that of the master first. */
public record ComputerList(List<ComputerView> computers) {
  public ComputerList {
    computers = List.copyOf(computers);
  }
}
