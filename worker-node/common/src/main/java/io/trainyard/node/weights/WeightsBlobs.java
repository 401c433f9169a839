package io.trainyard.node.weights;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.store.blob.BlobContent;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobStore;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps each file of an encoder as a blob, whose id is the pinned hash. */
public record WeightsBlobs(BlobStore blobs) implements WeightsStore {
  /** The attribute of a blob that a user has uploaded. */
  public static final String UPLOADED = "uploaded";

  /** Weights stay until a user frees them: a cluster without a network could not get them again. */
  public static Set<String> referenced() {
    return Stream.of(Encoder.values())
        .flatMap(encoder -> encoder.files().stream())
        .map(WeightsFile::sha256)
        .collect(Collectors.toSet());
  }

  @Override
  public boolean has(WeightsFile file) {
    return blobs.find(file.sha256()).filter(blob -> !blob.isDamaged()).isPresent();
  }

  @Override
  public Optional<Path> inPlace(WeightsFile file) {
    return blobs.fileOf(file.sha256());
  }

  @Override
  public void markUploaded(WeightsFile file) {
    blobs.annotate(file.sha256(), UPLOADED, "true");
  }

  @Override
  public boolean copyTo(WeightsFile file, OutputStream out) throws IOException {
    return has(file) && blobs.copyTo(file.sha256(), out);
  }

  @Override
  public void put(WeightsFile file, BlobContent content) throws IOException {
    Map<String, String> origin = Map.of("repository", file.repository(), "file", file.name());
    try {
      if (!blobs.putVerified(BlobKind.WEIGHTS, content, origin).id().equals(file.sha256())) {
        throw new IOException(file.name() + " has changed while it was stored");
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }
}
