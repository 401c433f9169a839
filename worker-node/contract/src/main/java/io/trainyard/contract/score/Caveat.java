package io.trainyard.contract.score;

/**
 * What a reader must know about the items on which an estimate was measured. The texts are the keys
 * {@code verdict.caveat.NAME} of {@code sentences.properties}.
 */
public enum Caveat {
  /** Trainyard has generated the items. */
  SYNTHETIC,
  /** The model was trained on the held-out items, or on copies of them. */
  LEARNED_ITEMS,
  /** The model was trained on other items of the same individuals. */
  LEARNED_INDIVIDUALS,
  /** The rows follow a time, but the held-out rows are not the latest. */
  MIXED_PERIODS,
  /** The error grows within the latest rows, and so will be higher still for later ones. */
  GROWING_ERROR,
  /** Most backtests of a forecast start in a long pause, which is over now. */
  AFTER_PAUSE,
  /** Test items that would have flattered the score are not counted, so the estimate holds. */
  LEARNED_NOT_COUNTED;

  public boolean voidsTheVerdict() {
    return this != LEARNED_NOT_COUNTED;
  }
}
