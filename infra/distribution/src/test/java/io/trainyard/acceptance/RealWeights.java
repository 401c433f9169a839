package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trainyard.acceptance.ShellCommand.Result;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.system.download.Download;
import io.trainyard.system.download.DownloadException;
import io.trainyard.system.download.Downloader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/** The published weights of encoders, which a test cluster finds in the cache or downloads. */
public final class RealWeights {
  static final String REQUIRED = "TRAINYARD_TEST_REQUIRE_WEIGHTS";

  static final String FOLDER_VARIABLE = "TRAINYARD_WEIGHTS_DIR";

  /** Where the checks keep their downloads. */
  static final Path CACHE =
      Path.of(
          System.getenv()
              .getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"),
          "trainyard");

  /** The tests of the engine fill it. */
  static final String FOLDER =
      System.getenv().getOrDefault(FOLDER_VARIABLE, CACHE.resolve("weights").toString());

  private RealWeights() {}

  /** Stores them in the cluster. False if they cannot be had and the environment allows that. */
  static boolean fetch(TestCluster cluster, Encoder encoder) {
    Result fetched = cluster.trainyard("encoder", "fetch", encoder.key());
    if (System.getenv(REQUIRED) != null || !fetched.err().contains("are not available")) {
      assertThat(fetched.exitCode()).as(fetched.err()).isZero();
    }
    return fetched.exitCode() == 0;
  }

  /** The bytes of a file, for a hub of the test's own. Skips the test if they cannot be had. */
  static byte[] download(WeightsFile file, Path folder) throws IOException, InterruptedException {
    Path cached = Path.of(FOLDER, file.sha256());
    if (Files.exists(cached)) {
      return Files.readAllBytes(cached);
    }
    String hub = System.getenv().getOrDefault("HF_ENDPOINT", WeightsFile.USUAL_HUB);
    URI address = Downloader.address(file.address(hub, file.revision()));
    Path target = folder.resolve(file.sha256());
    try {
      // The master checks the hash.
      new Downloader(System.getenv())
          .fetch(
              new Download(address, target, file.bytes(), file.bytes(), part -> true),
              (bytes, of) -> {});
    } catch (DownloadException e) {
      assumeTrue(
          System.getenv(REQUIRED) != null, "The test needs " + address + ", but " + e.getMessage());
      throw e;
    }
    return Files.readAllBytes(target);
  }

  /** Puts them into the cache of a home that does not run. Skips the test if they cannot be had. */
  public static void cacheIn(Path home, Encoder encoder) throws IOException, InterruptedException {
    Path cache = Files.createDirectories(home.resolve("cache/weights"));
    for (WeightsFile file : encoder.files()) {
      Files.write(cache.resolve(file.sha256()), download(file, cache));
    }
  }

  /** Skips the test if they cannot be had. */
  public static void assume(TestCluster cluster, Encoder encoder) {
    assumeTrue(
        fetch(cluster, encoder),
        "The test needs the weights of " + encoder.key() + ", which cannot be fetched.");
  }

  /** The Python of an environment that the script `check` in a folder installs. */
  static String python(String environment, String folder) {
    Path python = CACHE.resolve(environment + "/bin/python");
    assumeTrue(
        Files.isExecutable(python) || System.getenv(REQUIRED) != null,
        "The test needs " + python + ", which " + folder + "/check installs.");
    return python.toString();
  }
}
