package io.trainyard.node.dataset;

import io.trainyard.contract.codec.Complete;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.CorruptBlobException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the manifests that are stored without a row in the table of datasets. Slow. */
public record LostDatasets(DatasetCatalog catalog) {
  private static final Logger LOG = LoggerFactory.getLogger(LostDatasets.class);

  /** A restored record does not say that it is a script's file, which can have gigabytes. */
  private static final int MAX_MANIFEST_BYTES = 32 << 20;

  /** Returns the chunks of these manifests. Throws if the result could be incomplete. */
  public Set<String> chunks() {
    List<BlobRecord> blobs = catalog.blobs().allWithRestored();
    Set<String> listed =
        catalog.table().allWithQuorum().stream()
            .map(row -> row.view().id())
            .collect(Collectors.toSet());
    return blobs.stream()
        .filter(blob -> !listed.contains(blob.id()))
        .flatMap(blob -> manifestIn(blob).stream())
        .flatMap(manifest -> manifest.blobs().stream())
        .collect(Collectors.toSet());
  }

  /** Returns empty for other blobs, such as held-out predictions, which have the same kind. */
  public Optional<DatasetManifest> manifestIn(BlobRecord blob) {
    if (blob.kind() != BlobKind.MANIFEST
        || blob.rawBytes() > MAX_MANIFEST_BYTES
        || blob.attributes().containsKey(BlobRecord.RUN)) {
      return Optional.empty();
    }
    try {
      Optional<ByteBuffer> json = catalog.blobs().readRaw(blob.id());
      return json.isEmpty()
          ? Optional.empty()
          : Optional.ofNullable(Json.read(Checksums.toArray(json.get()), DatasetManifest.class))
              .filter(manifest -> Complete.lacks(manifest).isEmpty());
    } catch (IOException | CorruptBlobException e) {
      LOG.atDebug().addKeyValue("blob", blob.id()).setCause(e).log("A blob is no manifest");
      return Optional.empty();
    }
  }
}
