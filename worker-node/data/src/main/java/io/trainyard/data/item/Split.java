package io.trainyard.data.item;

/** The parts of a dataset. */
public enum Split {
  /** The items that the network learns from. */
  TRAINING,
  /** Evaluated after each epoch. */
  VALIDATION,
  /** Evaluated once, at the end. */
  TEST
}
