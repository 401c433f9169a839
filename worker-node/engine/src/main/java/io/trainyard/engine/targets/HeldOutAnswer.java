package io.trainyard.engine.targets;

import io.trainyard.data.item.Split;

/**
 * The answer for an item from a network that did not learn it.
 *
 * @param index the position of the item in its split
 * @param label its class or its number
 * @param answer the {@link Target#outputs} numbers
 * @param fold which of the model's networks has answered, from 0; 0 for a test item, which their
 *     mean has answered
 */
@SuppressWarnings("ArrayRecordComponent") // Answers are many, and are never compared.
public record HeldOutAnswer(Split split, long index, double label, float[] answer, int fold) {
  /** An answer of the only network, or of the mean of all. */
  public HeldOutAnswer(Split split, long index, double label, float[] answer) {
    this(split, index, label, answer, 0);
  }
}
