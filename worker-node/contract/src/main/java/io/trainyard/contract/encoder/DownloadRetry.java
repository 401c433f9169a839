package io.trainyard.contract.encoder;

/**
 * The pause between two tries of a download.
 *
 * @param hubBusy whether the hub has said that it is busy; otherwise it is slow, or the connection
 *     is lost
 * @param seconds until the next try
 */
public record DownloadRetry(boolean hubBusy, long seconds) {
  /** Returns a text such as "the hub is busy; next try in 40 s". */
  public String words() {
    return "%s; next try in %d s"
        .formatted(hubBusy ? "the hub is busy" : "the hub does not answer", seconds);
  }
}
