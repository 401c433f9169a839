package io.trainyard.localcluster.doctor;

import io.trainyard.contract.dataset.MnistFileName;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.localcluster.install.JavaDownload;
import io.trainyard.system.download.DownloadException;
import io.trainyard.system.download.Downloader;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Begins each download that Trainyard may need, in the same way as the real one. A failure is a
 * warning, because Trainyard also works offline.
 *
 * @param java the download of Java, if a local cluster would need it
 */
record DownloadsCheck(Map<String, String> environment, Optional<JavaDownload> java) {
  static final String NAME = "Network";

  /**
   * @param wanted whether the user has asked for the check; a proxy implies it
   */
  DoctorFinding examine(boolean wanted) throws InterruptedException {
    boolean proxy = !(variable("HTTPS_PROXY", "") + variable("https_proxy", "")).isEmpty();
    if (!wanted && !proxy) {
      return DoctorFinding.ok(
          NAME, "No proxy is set; `trainyard doctor --network` tries the downloads");
    }
    Downloader downloader = new Downloader(environment);
    Map<String, List<String>> sources = sources();
    List<String> failures = new ArrayList<>();
    for (var source : sources.entrySet()) {
      failure(downloader, source.getValue())
          .ifPresent(why -> failures.add(source.getKey() + " from " + why));
    }
    if (failures.isEmpty()) {
      return DoctorFinding.ok(NAME, "Downloads work: " + String.join(", ", sources.keySet()));
    }
    String found = "Cannot download " + String.join("; ", failures);
    return DoctorFinding.warning(
        NAME,
        found,
        found.contains("SSL_CERT_FILE")
            ? Shell.HERE.set("SSL_CERT_FILE", "/path/to/authority.pem")
            : Shell.HERE.set("HTTPS_PROXY", "http://user:password@proxy.example:8080"));
  }

  /** The addresses of each download; one of them must work. */
  private Map<String, List<String>> sources() {
    Map<String, List<String>> sources = new LinkedHashMap<>();
    sources.put(
        "MNIST",
        Stream.of(variable("TRAINYARD_MNIST_MIRRORS", MnistFileName.USUAL_MIRRORS).split(","))
            .map(mirror -> folder(mirror) + "/" + MnistFileName.TEST_LABELS.packed())
            .toList());
    WeightsFile weights = Encoder.DINOV2_SMALL.files().get(0);
    String hub = folder(variable("HF_ENDPOINT", WeightsFile.USUAL_HUB));
    sources.put(
        "encoders",
        Stream.of(weights.revision(), "main")
            .map(revision -> weights.address(hub, revision))
            .toList());
    java.ifPresent(download -> sources.put("Java 17", List.of(download.address())));
    return sources;
  }

  private static Optional<String> failure(Downloader downloader, List<String> addresses)
      throws InterruptedException {
    List<String> failures = new ArrayList<>();
    for (String address : addresses) {
      String host = "its mirror";
      try {
        URI uri = Downloader.address(address);
        host = uri.getHost();
        downloader.probe(uri);
        return Optional.empty();
      } catch (DownloadException e) {
        if (e.server() == DownloadException.Server.BUSY) {
          // The server can be reached, and a real download would wait until it is no longer busy.
          return Optional.empty();
        }
        failures.add(host + ": " + e.getMessage());
      }
    }
    return failures.stream().findFirst();
  }

  private static String folder(String address) {
    return address.strip().replaceFirst("/+$", "");
  }

  private String variable(String name, String usual) {
    String value = environment.getOrDefault(name, "");
    return value.isBlank() ? usual : value;
  }
}
