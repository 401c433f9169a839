package io.trainyard.localcluster;

/**
 * What the user asked cannot be done on this computer. The message is one sentence for the user and
 * says what to do about it.
 */
public class LocalClusterException extends RuntimeException {
  public LocalClusterException(String sentence) {
    super(sentence);
  }

  public LocalClusterException(String sentence, Throwable cause) {
    super(sentence, cause);
  }
}
