package io.trainyard.node.embedding;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkSource;
import io.trainyard.data.item.Split;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Holds the chunks of the jobs that are being encoded. For one thread. */
final class RawItems {
  /** A read needs buffers of several times the size of its chunk. */
  private static final int READS_AT_ONCE = 4;

  private final Function<Split, ChunkSource> splits;
  private final Map<Split, ChunkSource> sources = new EnumMap<>(Split.class);
  private final Map<String, Held> held = new HashMap<>();
  private final Set<String> warmed = ConcurrentHashMap.newKeySet();

  private record Held(Chunk chunk, ChunkSource source) {}

  RawItems(Function<Split, ChunkSource> splits) {
    this.splits = splits;
  }

  /**
   * Returns the chunk of each job; valid until the next call. Reads several at a time.
   *
   * @param step called meanwhile; throws to stop
   */
  List<Chunk> chunksOf(List<EncodingJob> jobs, Runnable step) {
    Map<String, EncodingJob> wanted = new LinkedHashMap<>();
    jobs.forEach(job -> wanted.putIfAbsent(job.key().chunkId(), job));
    for (String id : List.copyOf(held.keySet())) {
      if (wanted.remove(id) == null) {
        Held unwanted = Objects.requireNonNull(held.remove(id));
        unwanted.source().recycle(unwanted.chunk());
      }
    }
    read(List.copyOf(wanted.values()), step);
    return jobs.stream()
        .map(job -> Objects.requireNonNull(held.get(job.key().chunkId())).chunk())
        .toList();
  }

  /** Reads the chunks without holding them. Any thread may call. */
  void warmCache(List<EncodingJob> jobs) {
    for (EncodingJob job : jobs) {
      if (warmed.add(job.key().chunkId())) {
        var _ = load(splits.apply(job.split()), job.chunk());
      }
    }
  }

  private void read(List<EncodingJob> jobs, Runnable step) {
    List<ChunkSource> from =
        jobs.stream().map(job -> sources.computeIfAbsent(job.split(), splits)).toList();
    List<Chunk> chunks =
        StoppableWork.map(
            jobs.size(), READS_AT_ONCE, step, i -> load(from.get(i), jobs.get(i).chunk()));
    for (int i = 0; i < jobs.size(); i++) {
      held.put(jobs.get(i).key().chunkId(), new Held(chunks.get(i), from.get(i)));
    }
  }

  private static Chunk load(ChunkSource source, int index) {
    try {
      return source.load(index);
    } catch (IOException e) {
      // Its code says whether another attempt can succeed.
      if (e.getCause() instanceof TrainyardException known) {
        throw known;
      }
      throw new UncheckedIOException(e);
    }
  }
}
