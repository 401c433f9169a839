package io.trainyard.node.embedding;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.data.item.Split;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.node.dataset.loading.SplitChunks;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.EmbeddingKey;
import java.util.ArrayList;
import java.util.List;

/**
 * Consecutive items of one chunk, which one worker encodes and stores as one row.
 *
 * @param chunk the index of the chunk in its split
 * @param position the index of the first item in its split
 */
public record EncodingJob(Split split, int chunk, long position, EmbeddingKey key) {
  /** Returns the jobs of a split, in the order of its items. */
  public static List<EncodingJob> of(DatasetManifest manifest, Split split, Embedding embedding) {
    SplitChunks chunks = SplitChunks.of(manifest, split);
    List<String> ids = chunks.split().chunks();
    String step = embedding.id();
    int most = embedding.itemsPerJob();
    List<EncodingJob> jobs = new ArrayList<>();
    for (int chunk = 0; chunk < ids.size(); chunk++) {
      for (int first = 0; first < chunks.items(chunk); first += most) {
        int items = Math.min(most, chunks.items(chunk) - first);
        long position = (long) chunk * chunks.itemsPerChunk() + first;
        jobs.add(
            new EncodingJob(
                split, chunk, position, new EmbeddingKey(ids.get(chunk), step, first, items)));
      }
    }
    return jobs;
  }

  public int items() {
    return key.items();
  }

  long end() {
    return position + items();
  }

  /** Returns a name that all jobs with the same result have, also those of other runs. */
  String name() {
    String text = key.chunkId() + ":" + key.firstItem() + ":" + key.items() + ":" + key.embedding();
    return Checksums.sha256OfText(text);
  }
}
