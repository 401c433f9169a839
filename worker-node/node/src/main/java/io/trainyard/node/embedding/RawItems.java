package io.trainyard.node.embedding;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkSource;
import io.trainyard.data.item.Split;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the chunks that jobs encode, and holds only the last one. Not thread-safe. */
final class RawItems {
  private final Function<Split, ChunkSource> splits;
  private final Map<Split, ChunkSource> sources = new EnumMap<>(Split.class);
  private @Nullable Held held;

  private record Held(String id, Chunk chunk, ChunkSource source) {}

  RawItems(Function<Split, ChunkSource> splits) {
    this.splits = splits;
  }

  /** The chunk of a job; valid until the next call. */
  Chunk chunkOf(EncodingJob job) {
    if (held != null && held.id().equals(job.key().chunkId())) {
      return held.chunk();
    }
    if (held != null) {
      held.source().recycle(held.chunk());
      held = null;
    }
    ChunkSource source = sources.computeIfAbsent(job.split(), splits);
    held = new Held(job.key().chunkId(), load(source, job.chunk()), source);
    return held.chunk();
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
