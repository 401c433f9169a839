package io.trainyard.node.script.ranks;

/** The ranks of a script cannot go on. The message is a sentence for its user. */
final class BrokenExchangeException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  BrokenExchangeException(String sentence) {
    super(sentence);
  }

  /** For what Trainyard's own back end never sends. */
  static void require(boolean holds, String fault) {
    if (!holds) {
      throw new BrokenExchangeException("Its message is malformed: " + fault + ".");
    }
  }
}
