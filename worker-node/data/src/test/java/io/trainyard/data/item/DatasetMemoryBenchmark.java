package io.trainyard.data.item;

import io.trainyard.contract.dataset.NumberFormat;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Measures one epoch of the data path for infra/benchmarks/README.md, without stores and without a
 * network; run it by hand. The argument is a folder on the disk to measure. Prints the largest heap
 * that survived a garbage collection, and the items per second without these collections. Needs
 * {@code -XX:MarkSweepDeadRatio=0}, without which a collection leaves some garbage in place.
 */
final class DatasetMemoryBenchmark {
  private static final int MNIST_ITEMS = 60_000;
  private static final int WINDOW = 32;
  private static final int BATCH = 128;
  private static final ItemShape SHAPE = ItemShape.of(28, 28);
  private static final ChunkCodec CODEC =
      ChunkCodec.of(SHAPE, NumberFormat.BYTE, TextSlots.NONE, new LabelCodec.ClassIndex(10));

  private final AtomicLong peakBytes = new AtomicLong();
  private final AtomicLong collectingNanos = new AtomicLong();
  private final long baseBytes = liveBytes();
  private final int items;

  private DatasetMemoryBenchmark(int timesMnist) {
    this.items = timesMnist * MNIST_ITEMS;
  }

  public static void main(String[] args) throws IOException {
    TemporaryFiles files = new TemporaryFolder(Path.of(args[0]), 0);
    ExecutorService fetcher = Executors.newSingleThreadExecutor();
    try {
      System.out.println("items storage heap-MB items/s");
      Storage held =
          (source, items) -> {
            List<Chunk> chunks = new ArrayList<>();
            for (int i = 0; i < source.chunks(); i++) {
              chunks.add(source.load(i));
            }
            return new InMemorySplitData(chunks);
          };
      Storage inHeap =
          (source, items) -> new StreamedSplitData(source, items, WINDOW, fetcher, null);
      Storage inFile =
          (source, items) -> new StreamedSplitData(source, items, WINDOW, fetcher, files);
      new DatasetMemoryBenchmark(1).measure("warm-up", inFile);
      new DatasetMemoryBenchmark(1).measure("held", held);
      for (int times : new int[] {1, 10, 100}) {
        new DatasetMemoryBenchmark(times).measure("streamed", inFile);
      }
      new DatasetMemoryBenchmark(10).measure("streamed-without-disk", inHeap);
    } finally {
      fetcher.shutdownNow();
    }
  }

  private interface Storage {
    SplitData of(ChunkSource source, int items) throws IOException;
  }

  private void measure(String name, Storage storage) throws IOException {
    Batch batch = new Batch(BATCH, IntStream.range(0, SHAPE.size()).toArray());
    long start = System.nanoTime();
    long read = 0;
    try (BatchLoader stream = storage.of(new BlankChunks(), items).shuffled(42, 1)) {
      while (stream.next(batch)) {
        if (read % (1_000 * BATCH) == 0) {
          sampleHeap();
        }
        read += batch.items();
      }
    }
    double seconds = (System.nanoTime() - start - collectingNanos.get()) / 1e9;
    System.out.printf(
        Locale.ROOT, "%d %s %.0f %.0f%n", read, name, peakBytes.get() / 1e6, read / seconds);
  }

  private void sampleHeap() {
    long start = System.nanoTime();
    peakBytes.accumulateAndGet(liveBytes() - baseBytes, Math::max);
    collectingNanos.addAndGet(System.nanoTime() - start);
  }

  private static long liveBytes() {
    ManagementFactory.getMemoryMXBean().gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  /** Each chunk is a new array, so that the heap shows how many the stream keeps. */
  private final class BlankChunks implements ChunkSource {
    @Override
    public int chunks() {
      return (items + CODEC.itemsPerChunk() - 1) / CODEC.itemsPerChunk();
    }

    @Override
    public Chunk load(int index) {
      int count = Math.min(CODEC.itemsPerChunk(), items - index * CODEC.itemsPerChunk());
      Chunk chunk = CODEC.unpack(new byte[count * (Character.BYTES + SHAPE.size())]);
      if (index % 4 == 0) {
        // The peak: this chunk has arrived while the one before it is still being written.
        sampleHeap();
      }
      return chunk;
    }
  }
}
