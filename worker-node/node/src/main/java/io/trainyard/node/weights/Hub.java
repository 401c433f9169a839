package io.trainyard.node.weights;

import io.trainyard.contract.download.Download;
import io.trainyard.contract.download.DownloadException;
import io.trainyard.contract.download.Downloader;
import io.trainyard.contract.encoder.WeightsFile;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;

/** huggingface.co, or the mirror that HF_ENDPOINT names. Blocking; thread-safe. */
public final class Hub {
  private static final String ADVICE =
      "check the network and HTTPS_PROXY, or take the files from a folder with `trainyard encoder"
          + " fetch --from`";

  private final String endpoint;
  private final Downloader downloader;

  public Hub(Map<String, String> environment, Downloader downloader) {
    String named = environment.getOrDefault("HF_ENDPOINT", "").strip().replaceFirst("/+$", "");
    this.endpoint = named.isEmpty() ? WeightsFile.USUAL_HUB : named;
    this.downloader = downloader;
  }

  void download(WeightsFile file, Path target, Download.Progress progress)
      throws WeightsUnavailableException, InterruptedException {
    Download.Check check = part -> WeightsFolder.matches(file, part);
    request(
        file,
        address ->
            downloader.fetch(
                new Download(address, target, file.bytes(), file.bytes(), check), progress));
  }

  /** Throws, within a few seconds, unless the hub begins to send the file. */
  void probe(WeightsFile file) throws WeightsUnavailableException, InterruptedException {
    request(file, downloader::probe);
  }

  @FunctionalInterface
  private interface Request {
    void send(URI address) throws DownloadException, InterruptedException;
  }

  private void request(WeightsFile file, Request request)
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
      throw e.kind() == DownloadException.Kind.DISK
          ? new WeightsUnavailableException(e.getMessage(), WeightsFinder.DISK_ADVICE, e)
          : new WeightsUnavailableException(
              "the master tried " + pinned.getHost() + ", but " + e.getMessage(), ADVICE, e);
    }
  }

  private URI address(WeightsFile file, String revision) throws WeightsUnavailableException {
    try {
      return Downloader.address(file.address(endpoint, revision));
    } catch (DownloadException e) {
      throw new WeightsUnavailableException(
          "HF_ENDPOINT is not an address such as " + WeightsFile.USUAL_HUB,
          "correct it and restart the cluster",
          e);
    }
  }
}
