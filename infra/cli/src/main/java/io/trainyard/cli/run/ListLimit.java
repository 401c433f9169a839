package io.trainyard.cli.run;

import io.trainyard.cli.command.UsageException;

final class ListLimit {
  private static final int MAX = 500;

  private ListLimit() {}

  static void check(int limit) {
    if (limit < 1 || limit > MAX) {
      throw new UsageException("--limit must be from 1 to " + MAX + ", not " + limit + ".");
    }
  }
}
