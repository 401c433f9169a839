package io.trainyard.contract.codec;

/** The format with which a version marks its database, its tables and its backups. */
public final class DataFormat {
  /**
   * Rises with every release, even if no table changes. An older version does not see what newer
   * records refer to, so it would delete that as unused.
   */
  public static final int CURRENT = 9;

  private DataFormat() {}
}
