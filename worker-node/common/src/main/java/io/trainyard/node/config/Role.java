package io.trainyard.node.config;

import java.util.Locale;

/** The role of a node: masters coordinate, workers train. */
public enum Role {
  MASTER,
  WORKER;

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
