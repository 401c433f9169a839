package io.trainyard.acceptance;

import java.util.List;
import java.util.Locale;

/** Where a test runs. */
public enum Mode {
  EMBEDDED,
  CLUSTER;

  /** The name of {@link #tested} for a {@code MethodSource}. */
  public static final String TESTED = "io.trainyard.acceptance.Mode#tested";

  /** Both, unless {@code -Dtest.mode} names one. */
  public static List<Mode> tested() {
    String only = System.getProperty("test.mode");
    return only == null ? List.of(values()) : List.of(valueOf(only.toUpperCase(Locale.ROOT)));
  }

  /** For tests that do not break it. */
  TestCluster shared() {
    return this == EMBEDDED ? TestCluster.shared() : TestCluster.sharedCluster();
  }
}
