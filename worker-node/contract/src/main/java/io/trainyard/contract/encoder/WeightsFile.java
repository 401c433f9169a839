package io.trainyard.contract.encoder;

/**
 * A file of an encoder, as its publisher offers it on huggingface.co.
 *
 * @param repository such as {@code facebook/dinov2-small}
 * @param revision the commit of the repository that has this content
 * @param name the path in the repository
 * @param sha256 in hex; also the id of the blob in which the cluster stores the file
 */
public record WeightsFile(
    String repository, String revision, String name, long bytes, String sha256) {
  public static final String USUAL_HUB = "https://huggingface.co";

  /** Where a hub offers a revision of this file. */
  public String address(String hub, String wanted) {
    return "%s/%s/resolve/%s/%s".formatted(hub, repository, wanted, name);
  }
}
