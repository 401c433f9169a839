package io.trainyard.localcluster.script;

import io.trainyard.contract.codec.Words;
import io.trainyard.localcluster.LocalClusterException;

/** A folder cannot be sent. The message is for the command line; the window words the cause. */
public final class NotSentException extends LocalClusterException {
  /** What is wrong with the file or folder. */
  public enum Why {
    KEYS,
    TOO_LARGE,
    DATA_TOO_LARGE,
    UNREADABLE,
    NO_GIT,
    GIT_FAILED,
    DATA_HAS_SCRIPT,
    DATA_NAME_TAKEN
  }

  private final Why why;
  private final String subject;

  NotSentException(Why why, Object subject, String sentence) {
    super(sentence);
    this.why = why;
    this.subject = Words.printable(subject.toString());
  }

  public Why why() {
    return why;
  }

  /** The file or folder. */
  public String subject() {
    return subject;
  }
}
