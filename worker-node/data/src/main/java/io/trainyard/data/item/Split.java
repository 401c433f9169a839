package io.trainyard.data.item;

public enum Split {
  /** The items that the network trains on. */
  TRAINING,
  /** The items that are evaluated after each epoch. */
  VALIDATION,
  /** The items that are evaluated once, at the end. */
  TEST
}
