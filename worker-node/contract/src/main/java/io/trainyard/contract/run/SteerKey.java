package io.trainyard.contract.run;

/** What can be changed while a run trains. */
public enum SteerKey {
  /** The learning rate, changed from the next iteration on. */
  LEARNING_RATE,
  /** The total number of epochs. The run always finishes its current epoch. */
  EPOCHS,
  /**
   * Ends the training, so that the network as it is becomes the model. The value is the iteration
   * that the run had reached; after the loss of its worker, it first trains up to there again.
   */
  STOP
}
