package io.trainyard.engine.train;

/** The phases of a training, whose times are measured separately. */
public enum TrainingPhase {
  /** The phase that loads and decodes data, and builds batches. */
  LOAD,
  TRAIN,
  VALIDATE,
  TEST,
  SAVE
}
