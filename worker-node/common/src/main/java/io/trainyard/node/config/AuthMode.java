package io.trainyard.node.config;

public enum AuthMode {
  TOKEN,
  /** No authentication; allowed only on a loopback address. */
  NONE
}
