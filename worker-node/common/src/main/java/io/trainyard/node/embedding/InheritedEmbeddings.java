package io.trainyard.node.embedding;

import io.trainyard.data.item.Split;
import io.trainyard.node.dataset.loading.ChunkReadRetryPolicy;
import io.trainyard.node.dataset.stored.VersionChain;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the embeddings of items in earlier versions of their dataset. One corrected label gives a
 * chunk another id, and so all its items would be encoded again. Blocking; for one thread.
 */
final class InheritedEmbeddings {
  /** Each version costs memory, and a read for each job that it cannot serve. */
  private static final int MAX_VERSIONS = 16;

  private final VersionChain own;
  private final StoredEmbeddings stored;
  private final ChunkReadRetryPolicy retry;
  private @Nullable List<Earlier> earlier;

  /** A version with its jobs by the positions of their first items. */
  private record Earlier(
      VersionChain version, StoredEmbeddings stored, NavigableMap<Integer, EncodingJob> jobs) {}

  InheritedEmbeddings(VersionChain own, StoredEmbeddings stored, ChunkReadRetryPolicy retry) {
    this.own = own;
    this.stored = stored;
    this.retry = retry;
  }

  /** Returns the embeddings that are known, by the index of their item in the job. */
  Map<Integer, ByteBuffer> of(EncodingJob job) {
    if (earlier == null) {
      earlier = own.newestFirst().skip(1).limit(MAX_VERSIONS).map(this::index).toList();
    }
    Map<Integer, ByteBuffer> known = new HashMap<>();
    earlier.forEach(version -> copy(version, job, known));
    return known;
  }

  private Earlier index(VersionChain version) {
    StoredEmbeddings rows = stored.of(version.manifest());
    NavigableMap<Integer, EncodingJob> jobs = new TreeMap<>();
    for (Split split : Split.values()) {
      rows.jobs(split)
          .forEach(job -> jobs.put(version.items().position(split, job.position()), job));
    }
    return new Earlier(version, rows, jobs);
  }

  private void copy(Earlier from, EncodingJob job, Map<Integer, ByteBuffer> known) {
    int first = own.items().position(job.split(), job.position());
    Map<EncodingJob, Optional<StoredEmbeddings.Result>> rows = new HashMap<>();
    for (int item = 0; item < job.items(); item++) {
      int there = known.containsKey(item) ? -1 : own.positionIn(from.version, first + item);
      Map.Entry<Integer, EncodingJob> source = from.jobs.floorEntry(there);
      if (source != null) {
        Optional<StoredEmbeddings.Result> row =
            rows.computeIfAbsent(source.getValue(), old -> retry.call(() -> from.stored.read(old)));
        if (row.isPresent()) {
          known.put(item, row.get().items().item(there - source.getKey()));
        }
      }
    }
  }
}
