package io.trainyard.node.master.weights;

import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.node.master.weights.WeightsUnavailableException.Obstacle;
import io.trainyard.node.weights.WeightsFolder;
import io.trainyard.system.download.Download;
import io.trainyard.system.download.DownloadException;
import io.trainyard.system.download.Downloader;
import io.trainyard.system.download.Patience;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** huggingface.co, or the mirror that HF_ENDPOINT names. Blocking; thread-safe. */
public final class Hub {
  private static final String ADVICE =
      "check the network and HTTPS_PROXY (a firewall must allow huggingface.co and *.hf.co, or your"
          + " mirror), or take the files from a folder with `trainyard encoder fetch --from`";

  private static final String BUSY_ADVICE =
      "try again later, or restart the cluster with an access token in HF_TOKEN";

  private static final String SLOW_ADVICE = "try again; the download resumes where it stopped";

  /** The retries outlast a short loss of Wi-Fi, and three of the hub's periods for rate limits. */
  private static final Patience PATIENCE =
      new Patience(Duration.ofSeconds(30), Duration.ofMinutes(15));

  /** This is half of the time in which the master answers a submission. */
  private static final Duration PROBE_LIMIT = Duration.ofSeconds(4);

  private final String endpoint;
  private final String token;
  private final Downloader downloader;
  private final Duration probeLimit;

  public Hub(Map<String, String> environment, Downloader downloader) {
    this(environment, downloader, PROBE_LIMIT);
  }

  Hub(Map<String, String> environment, Downloader downloader, Duration probeLimit) {
    String named = environment.getOrDefault("HF_ENDPOINT", "").strip().replaceFirst("/+$", "");
    this.endpoint = named.isEmpty() ? WeightsFile.USUAL_HUB : named;
    this.token = environment.getOrDefault("HF_TOKEN", "");
    this.downloader = downloader.withPatience(PATIENCE);
    this.probeLimit = probeLimit;
  }

  void download(WeightsFile file, Path destination, Download.Progress progress)
      throws WeightsUnavailableException, InterruptedException {
    Download.Check check = part -> WeightsFolder.matches(file, part);
    request(
        file,
        Obstacle.NO_WAY,
        address ->
            downloader
                .withToken(address, token)
                .fetch(
                    new Download(address, destination, file.bytes(), file.bytes(), check),
                    progress));
  }

  /** Throws, within a few seconds, unless the hub begins to send the file. */
  void probe(WeightsFile file) throws WeightsUnavailableException, InterruptedException {
    long deadline = System.nanoTime() + probeLimit.toNanos();
    request(
        file,
        Obstacle.NO_ANSWER,
        address ->
            downloader
                .withToken(address, token)
                .probe(address, Duration.ofNanos(deadline - System.nanoTime())));
  }

  @FunctionalInterface
  private interface Request {
    void send(URI address) throws DownloadException, InterruptedException;
  }

  /**
   * Tries the pinned revision, and then the newest.
   *
   * @param ifCutOff what it means if connections end without an answer: nothing for one probe, but
   *     no way for a whole download
   */
  private void request(WeightsFile file, Obstacle ifCutOff, Request request)
      throws WeightsUnavailableException, InterruptedException {
    URI pinned = address(file, file.revision());
    try {
      try {
        request.send(pinned);
      } catch (DownloadException e) {
        if (e.kind() != DownloadException.Kind.NOT_OFFERED) {
          throw e;
        }
        // Some mirrors have only the newest revision. The hash shows whether it is the same file.
        request.send(address(file, "main"));
      }
    } catch (DownloadException e) {
      throw unavailable(pinned, e, ifCutOff);
    }
  }

  private static WeightsUnavailableException unavailable(
      URI address, DownloadException e, Obstacle ifCutOff) {
    if (e.kind() == DownloadException.Kind.DISK) {
      return new WeightsUnavailableException(e.getMessage(), WeightsFinder.DISK_ADVICE, e);
    }
    String why = "the master tried " + address.getHost() + ", but " + e.getMessage();
    return switch (e.server()) {
      case UNREACHABLE -> new WeightsUnavailableException(Obstacle.NO_WAY, why, ADVICE, e);
      case CUT_OFF -> new WeightsUnavailableException(ifCutOff, why, ADVICE, e);
      case SILENT -> new WeightsUnavailableException(Obstacle.NO_ANSWER, why, ADVICE, e);
      case BUSY -> new WeightsUnavailableException(why, BUSY_ADVICE, e);
      case ANSWERED ->
          e.kind() == DownloadException.Kind.TEMPORARY
              ? new WeightsUnavailableException(why, SLOW_ADVICE, e)
              : new WeightsUnavailableException(Obstacle.NO_WAY, why, ADVICE, e);
    };
  }

  private URI address(WeightsFile file, String revision) throws WeightsUnavailableException {
    try {
      return Downloader.address(file.address(endpoint, revision));
    } catch (DownloadException e) {
      throw new WeightsUnavailableException(
          Obstacle.NO_WAY,
          "HF_ENDPOINT is not an address such as " + WeightsFile.USUAL_HUB,
          "correct it and restart the cluster",
          e);
    }
  }
}
