package io.trainyard.node.dataset;

import io.trainyard.contract.dataset.ChunkMap;
import io.trainyard.contract.dataset.ChunkMap.ChunkPlace;
import io.trainyard.contract.dataset.ChunkMap.Part;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.node.cache.BlobCache;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the copies of the chunks of a dataset. Blocking. Safe for use by any thread. */
record ChunkCopyCounter(BlobStore blobs, BlobCache cache) {

  ChunkMap locate(String dataset, DatasetManifest manifest) {
    Optional<Set<String>> cached = cache.findCached(ChunkGarbageCollector.chunkIds(manifest));
    Set<String> held = cached.orElse(Set.of());
    List<ChunkPlace> places = new ArrayList<>();
    add(places, Part.TRAINING, manifest.training(), held);
    add(places, Part.VALIDATION, manifest.validation(), held);
    add(places, Part.TEST, manifest.test(), held);
    return new ChunkMap(dataset, blobs.replicas(), cached.isPresent(), places);
  }

  private void add(List<ChunkPlace> places, Part part, DatasetSplit split, Set<String> held) {
    for (String id : split.chunks()) {
      Optional<BlobRecord> row = blobs.find(id);
      places.add(
          new ChunkPlace(
              id,
              part,
              row.map(BlobRecord::rawBytes).orElse(0L),
              row.map(BlobRecord::storedBytes).orElse(0L),
              row.map(this::copies).orElse(0),
              held.contains(id)));
    }
  }

  /** Returns the number of nodes that are known to have an intact copy. */
  private int copies(BlobRecord row) {
    if (row.isDamaged()) {
      return 0;
    }
    return row.underReplicated() ? 1 : blobs.replicas();
  }
}
