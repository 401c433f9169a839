package io.trainyard.localcluster.control;

import io.trainyard.localcluster.LocalClusterException;
import java.util.List;

/** The supervisor was launched, but did not become ready. */
public final class StartFailedException extends LocalClusterException {
  private final transient List<String> excerpt;

  StartFailedException(String sentence, List<String> excerpt) {
    super(sentence);
    this.excerpt = List.copyOf(excerpt);
  }

  /** The last log lines of the process that failed. */
  public List<String> excerpt() {
    return excerpt;
  }
}
