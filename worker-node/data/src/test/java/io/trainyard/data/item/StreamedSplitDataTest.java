package io.trainyard.data.item;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.NumberFormat;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "workers do not run there")
@SuppressWarnings("NullAway.Init")
class StreamedSplitDataTest {
  private static final int ITEMS = 32;
  private static final int ITEMS_PER_CHUNK = 3;
  private static final int ITEM_BYTES = Character.BYTES + 2 * Float.BYTES;
  private static final int WINDOW = 4;

  /** What version 0.1.0 reads with seed 7 in epoch 1. Its runs resume only with the same order. */
  private static final List<Integer> RELEASED_ORDER =
      List.of(
          20, 15, 28, 27, 29, 16, 23, 22, 21, 17, 19, 18, 10, 8, 30, 11, 31, 7, 0, 6, 1, 2, 9, 13,
          3, 5, 26, 25, 12, 14, 4, 24);

  @TempDir Path folder;

  private final List<RandomAccessFile> opened = new ArrayList<>();
  private final List<WeakReference<Chunk>> loaded = new ArrayList<>();
  private int recycled;

  @Test
  void keepsTheReleasedOrderInAFile() throws IOException {
    assertThat(read(open(this::createFile))).isEqualTo(RELEASED_ORDER);
    assertThat(opened).hasSize(1);
  }

  @Test
  void keepsTheReleasedOrderInMemory() throws IOException {
    assertThat(read(open(null))).isEqualTo(RELEASED_ORDER);
  }

  @Test
  void continuesAfterSkippedItems() throws IOException {
    for (int skipped = 0; skipped <= ITEMS; skipped++) {
      BatchLoader stream = open(this::createFile);

      assertThat(stream.skip(skipped)).isEqualTo(skipped);

      assertThat(read(stream)).isEqualTo(RELEASED_ORDER.subList(skipped, ITEMS));
    }
  }

  @Test
  void aLaterPassSkipsWindowsWithoutLoadingThem() throws IOException {
    SplitData split =
        new StreamedSplitData(new NumberedChunks(), ITEMS, WINDOW, Runnable::run, null);
    read(split.shuffled(7, 2));
    loaded.clear();
    BatchLoader stream = split.shuffled(7, 1);

    stream.skip(25);

    assertThat(read(stream)).isEqualTo(RELEASED_ORDER.subList(25, ITEMS));
    assertThat(loaded).as("the last window, and the chunk fetched at the start").hasSize(3 + 1);
  }

  @Test
  void rewindsOnlyWithinItsWindow() throws IOException {
    BatchLoader stream = open(this::createFile);
    stream.skip(17);

    assertThat(stream.rewind(10)).isFalse();
    assertThat(stream.rewind(3)).isTrue();

    assertThat(read(stream)).isEqualTo(RELEASED_ORDER.subList(14, ITEMS));
  }

  @Test
  void keepsOnlyTheNextChunkInMemory() throws IOException {
    try (BatchLoader stream = open(this::createFile)) {
      stream.skip(1);
      System.gc();

      assertThat(loaded).hasSize(WINDOW + 1).filteredOn(chunk -> chunk.get() != null).hasSize(1);
    }
  }

  @Test
  void recyclesEachShuffledChunkOnce() throws IOException {
    read(open(bytes -> new SmallFile(45)));

    assertThat(recycled).isEqualTo(loaded.size());
  }

  @Test
  void recyclesEachChunkOnceWhenReadingInOrder() throws IOException {
    SplitData data =
        new StreamedSplitData(new NumberedChunks(), ITEMS, WINDOW, Runnable::run, null);

    assertThat(read(data.inOrder())).isSorted().hasSize(ITEMS);
    assertThat(recycled).isEqualTo(loaded.size());
  }

  @Test
  void needsDiskSpaceForOneWindow() throws IOException {
    try (BatchLoader stream = open(this::createFile)) {
      stream.skip(ITEMS);

      assertThat(opened.get(0).length()).isEqualTo(WINDOW * ITEMS_PER_CHUNK * ITEM_BYTES);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 7, 30, 45, 60, 119})
  void continuesInMemoryWhenTheDiskBecomesFull(int freeBytes) throws IOException {
    assertThat(read(open(bytes -> new SmallFile(freeBytes)))).isEqualTo(RELEASED_ORDER);
  }

  @Test
  void continuesInMemoryIfTheFolderCannotBeUsed() throws IOException {
    Path notAFolder = Files.createFile(folder.resolve("file"));

    assertThat(read(open(new TemporaryFolder(notAFolder, 0)))).isEqualTo(RELEASED_ORDER);
  }

  @Test
  void leavesTheReserveOfTheDiskFree() {
    TemporaryFiles files = new TemporaryFolder(folder, Long.MAX_VALUE / 2);

    assertThatThrownBy(() -> files.create(1))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("MB are free");
  }

  @Test
  void anOpenFileHasNoNameThatAKilledProcessCouldLeaveBehind() throws IOException {
    try (BatchLoader stream = open(this::createFile)) {
      stream.skip(1);

      assertThat(opened.get(0).length()).isPositive();
      assertThat(folder).isEmptyDirectory();
    }
  }

  @Test
  void closesTheFileInTheMiddleOfAnEpoch() throws IOException {
    try (BatchLoader stream = open(this::createFile)) {
      stream.skip(1);
    }

    assertThat(opened.get(0).getFD().valid()).isFalse();
  }

  @Test
  void anInterruptStaysSetAndDoesNotDisturbReading() throws IOException {
    Thread.currentThread().interrupt();
    try {
      assertThat(read(open(this::createFile))).isEqualTo(RELEASED_ORDER);
      assertThat(opened).hasSize(1);
      assertThat(Thread.currentThread().isInterrupted()).isTrue();
    } finally {
      Thread.interrupted();
    }
  }

  private RandomAccessFile createFile(long bytes) throws IOException {
    RandomAccessFile file = new TemporaryFolder(folder, 0).create(bytes);
    opened.add(file);
    return file;
  }

  private BatchLoader open(@Nullable TemporaryFiles files) {
    return new StreamedSplitData(new NumberedChunks(), ITEMS, WINDOW, Runnable::run, files)
        .shuffled(7, 1);
  }

  /** The numbers of the remaining items; checks the rest of each item, and closes the stream. */
  private static List<Integer> read(BatchLoader stream) throws IOException {
    List<Integer> numbers = new ArrayList<>();
    Batch batch = new Batch(5, new int[] {0, 1});
    try (stream) {
      while (stream.next(batch)) {
        for (int i = 0; i < batch.items(); i++) {
          int number = (int) batch.features()[2 * i];
          assertThat(batch.features()[2 * i + 1]).isEqualTo(number / 7f);
          assertThat(batch.labels()[i]).isEqualTo(number % 10);
          numbers.add(number);
        }
      }
    }
    return numbers;
  }

  /** Creates each chunk when it is loaded, so that only the stream can keep it in memory. */
  private final class NumberedChunks implements ChunkSource {
    @Override
    public int chunks() {
      return (ITEMS + ITEMS_PER_CHUNK - 1) / ITEMS_PER_CHUNK;
    }

    @Override
    public Chunk load(int index) {
      int first = index * ITEMS_PER_CHUNK;
      int end = Math.min(ITEMS, first + ITEMS_PER_CHUNK);
      ByteBuffer raw = ByteBuffer.allocate((end - first) * ITEM_BYTES);
      IntStream.range(first, end)
          .forEach(item -> raw.putShort((short) (item % 10)).putFloat(item).putFloat(item / 7f));
      Chunk chunk =
          new Chunk(
              raw.array(), new LabelCodec.ClassIndex(10), NumberFormat.FLOAT, 2, TextSlots.NONE);
      loaded.add(new WeakReference<>(chunk));
      return chunk;
    }

    /** Destroys the items, so that every test fails if a chunk is recycled too early. */
    @Override
    public void recycle(Chunk chunk) {
      Arrays.fill(chunk.raw(), (byte) -1);
      recycled++;
    }
  }

  /** Like a file on a full disk, it writes what fits and then fails. */
  private final class SmallFile extends RandomAccessFile {
    private final int limit;

    SmallFile(int limit) throws IOException {
      super(folder.resolve("small").toFile(), "rw");
      this.limit = limit;
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      int fitting = (int) Math.min(length, limit - getFilePointer());
      super.write(bytes, from, fitting);
      if (fitting < length) {
        throw new IOException("No space left on device");
      }
    }
  }
}
