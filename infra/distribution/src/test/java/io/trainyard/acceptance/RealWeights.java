package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trainyard.acceptance.ShellCommand.Result;
import io.trainyard.contract.encoder.Encoder;

/** The published weights of encoders, which a test cluster has to download. */
public final class RealWeights {
  private static final String REQUIRED = "TRAINYARD_TEST_REQUIRE_WEIGHTS";

  private RealWeights() {}

  /** Stores them in the cluster. False if they cannot be had and the environment allows that. */
  static boolean fetch(TestCluster cluster, Encoder encoder) {
    Result fetched = cluster.trainyard("encoder", "fetch", encoder.key());
    if (System.getenv(REQUIRED) != null || !fetched.err().contains("are not available")) {
      assertThat(fetched.exitCode()).as(fetched.err()).isZero();
    }
    return fetched.exitCode() == 0;
  }

  /** Skips the test if they cannot be had. */
  public static void assume(TestCluster cluster, Encoder encoder) {
    assumeTrue(
        fetch(cluster, encoder),
        "The test needs the weights of " + encoder.key() + ", which cannot be fetched.");
  }
}
