package io.trainyard.node.service;

public enum MnistSourceChoice {
  /** The folder, the cache or a mirror, in this order; never synthetic digits. */
  AUTO,
  /** Generated digits, stored as {@code synthetic-digits}. */
  SYNTHETIC
}
