package io.trainyard.engine.encoder;

import static org.junit.jupiter.api.Assumptions.abort;

import io.trainyard.contract.encoder.WeightsFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

/**
 * The real weights, from TRAINYARD_WEIGHTS_DIR, from the cache, or downloaded into it. A test that
 * cannot have them is skipped, or fails if TRAINYARD_TEST_REQUIRE_WEIGHTS is set.
 */
public final class PublishedWeights implements WeightsSource {
  private static final Path CACHE =
      Path.of(setting("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"), "trainyard");

  /** The Python that has the publishers' libraries. */
  public static String python() {
    Path python =
        Path.of(setting("TRAINYARD_TEST_PYTHON", CACHE + "/pytorch-benchmark/bin/python"));
    String reason = "needs " + python + ", which infra/benchmarks/check installs";
    return (Files.isExecutable(python) ? python : missing(reason)).toString();
  }

  /** The Python with the packages that the programs of exports name. */
  public static String exportPython() {
    Path python = CACHE.resolve("onnx-python/bin/python");
    String reason = "needs " + python + ", which .ci/run installs";
    return (Files.isExecutable(python) ? python : missing(reason)).toString();
  }

  /** The packages for Node.js that the programs of exports name. */
  public static Path nodeModules() {
    Path modules = CACHE.resolve("onnx-node/node_modules");
    return Files.isDirectory(modules)
        ? modules
        : missing("needs " + modules + ", which .ci/run installs");
  }

  @Override
  public Path path(WeightsFile file) throws IOException {
    Path cached = CACHE.resolve("weights").resolve(file.sha256());
    Path folder = Path.of(setting("TRAINYARD_WEIGHTS_DIR", CACHE + "/weights"));
    for (Path place :
        List.of(
            folder.resolve(file.repository()).resolve(file.name()),
            folder.resolve(file.sha256()),
            cached)) {
      if (Files.exists(place)) {
        return place;
      }
    }
    Path part =
        Files.createTempFile(
            Files.createDirectories(CACHE.resolve("weights")), "download", ".part");
    try {
      download(file, part);
      return Files.move(part, cached, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException | InterruptedException | NoSuchAlgorithmException e) {
      return missing("needs " + file.name() + " of " + file.repository() + ": " + e);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private static void download(WeightsFile file, Path to)
      throws IOException, InterruptedException, NoSuchAlgorithmException {
    String hub = setting("HF_ENDPOINT", "https://huggingface.co");
    URI uri =
        URI.create(
            String.join("/", hub, file.repository(), "resolve", file.revision(), file.name()));
    HttpResponse<InputStream> response =
        HttpClient.newBuilder()
            .followRedirects(HttpClient.Redirect.NORMAL)
            .build()
            .send(
                HttpRequest.newBuilder(uri).timeout(Duration.ofMinutes(2)).build(),
                HttpResponse.BodyHandlers.ofInputStream());
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    try (InputStream in = new DigestInputStream(response.body(), digest)) {
      Files.copy(in, to, StandardCopyOption.REPLACE_EXISTING);
    }
    if (!HexFormat.of().formatHex(digest.digest()).equals(file.sha256())) {
      throw new IOException(uri + " answered " + response.statusCode() + " with other content");
    }
  }

  private static Path missing(String reason) {
    if (System.getenv("TRAINYARD_TEST_REQUIRE_WEIGHTS") != null) {
      throw new AssertionError(reason);
    }
    return abort(reason);
  }

  private static String setting(String variable, String otherwise) {
    return System.getenv().getOrDefault(variable, otherwise);
  }
}
