package io.trainyard.node.config;

/** How clients authenticate. */
public enum AuthMode {
  TOKEN,
  /** No authentication; allowed only on a loopback address. */
  NONE
}
