package io.trainyard.localcluster.sharing;

import io.trainyard.localcluster.LocalClusterException;

/** A computer cannot join. The message is for the command line; the window words the obstacle. */
public final class JoinException extends LocalClusterException {
  private final Obstacle obstacle;

  /** What prevents the joining. Each obstacle has its own remedy. */
  public enum Obstacle {
    INCOMPLETE,
    /** The other computer does not know the invitation, or no longer. */
    UNKNOWN,
    FULL,
    EXPIRED,
    REVOKED,
    OTHER_VERSION,
    OTHER_COMPUTER,
    NOT_SHARED,
    UNREACHABLE,
    NO_LOCAL_NETWORK,
    IN_USE
  }

  public JoinException(Obstacle obstacle, String sentence) {
    super(sentence);
    this.obstacle = obstacle;
  }

  public JoinException(Obstacle obstacle, String sentence, Throwable cause) {
    super(sentence, cause);
    this.obstacle = obstacle;
  }

  public Obstacle obstacle() {
    return obstacle;
  }
}
