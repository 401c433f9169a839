package io.trainyard.data.idx;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdxDatasetReaderTest {
  @TempDir Path folder;

  @Test
  void countsClassesWithoutHoldingOutItems() throws IOException {
    try (ParsedDataset dataset = read(HoldOut.NONE)) {
      assertThat(dataset.balance().counts())
          .containsExactly(
              new ClassCount("0", 4, 0), new ClassCount("1", 0, 0), new ClassCount("2", 4, 0));
      assertThat(dataset.test()).isEmpty();
      assertThat(dataset.training().items()).isEqualTo(8);
    }
  }

  @Test
  void holdsOutAShareOfTheItems() throws IOException {
    try (ParsedDataset dataset = read(new HoldOut(0.5, 3, null))) {
      long test = dataset.test().orElseThrow().items();
      assertThat(test).isBetween(1L, 7L);
      assertThat(dataset.training().items()).isEqualTo(8 - test);
      assertThat(dataset.training().classes()).isEqualTo(3);
      ByteBuffer item = ByteBuffer.allocate(4);
      dataset.training().read(0, item);
      // The images' bytes count up, so the first byte identifies the image.
      int which = (item.get(0) & 0xFF) / 4;
      assertThat(dataset.training().label(0)).isEqualTo(which % 2 == 0 ? 0 : 2);
    }
    assertThat(folder).isDirectoryNotContaining("glob:**.staged");
  }

  private ParsedDataset read(HoldOut holdOut) throws IOException {
    Path images = Files.write(folder.resolve("images"), IdxFileBytes.images(8, 2, 2));
    Path labels =
        Files.write(folder.resolve("labels"), IdxFileBytes.labels(0, 2, 0, 2, 0, 2, 0, 2));
    return IdxDatasetReader.read(
        new IdxFilePaths(images, labels, null, null, ""),
        folder,
        new StagingLimits(1 << 20, () -> {}),
        holdOut);
  }

  @Test
  void turnsEmnistUprightAndNamesItsLetters() throws IOException {
    byte[] pixels = IdxFileBytes.images(12, 28, 28);
    Path images = Files.write(folder.resolve("images"), pixels);
    Path labels =
        Files.write(
            folder.resolve("labels"), IdxFileBytes.labels(1, 2, 1, 2, 1, 2, 1, 2, 1, 2, 1, 2));

    try (ParsedDataset dataset =
        IdxDatasetReader.read(
            new IdxFilePaths(images, labels, null, null, "emnist-letters-train-images.gz"),
            folder,
            new StagingLimits(1 << 20, () -> {}),
            HoldOut.NONE)) {
      assertThat(dataset.balance().names()).containsExactly("A", "B");
      assertThat(dataset.training().label(3)).isEqualTo(1);
      ByteBuffer item = ByteBuffer.allocate(784);
      dataset.training().read(0, item);
      // In the file, the pixel of row 5 and column 2 is the 61st, not the 142nd.
      assertThat(item.get(5 * 28 + 2)).isEqualTo((byte) (2 * 28 + 5));
    }
  }

  @Test
  void readsAllLettersOfEmnistWithTheirTestSet() throws IOException {
    IdxFilePaths files =
        new IdxFilePaths(
            gzipped("train-images.gz", IdxFileBytes.images(52, 28, 28)),
            gzipped("train-labels.gz", letters(52)),
            gzipped("test-images.gz", IdxFileBytes.images(26, 28, 28)),
            gzipped("test-labels.gz", letters(26)),
            "emnist-letters-train-images-idx3-ubyte.gz");

    try (ParsedDataset dataset =
        IdxDatasetReader.read(files, folder, new StagingLimits(1 << 20, () -> {}), HoldOut.NONE)) {
      assertThat(dataset.training().items()).isEqualTo(52);
      assertThat(dataset.testItems()).isEqualTo(26);
      assertThat(dataset.balance().names()).hasSize(26).startsWith("A", "B").endsWith("Z");
      assertThat(dataset.warnings()).isEmpty();
    }
  }

  private Path gzipped(String name, byte[] bytes) throws IOException {
    return IdxFileBytes.write(folder, name, IdxFileBytes.gzip(bytes));
  }

  private static byte[] letters(int count) {
    return IdxFileBytes.labels(IntStream.range(0, count).map(i -> 1 + i % 26).toArray());
  }

  @Test
  void readsTheClassesOfQmnist() throws IOException {
    int[] numbers = new int[12 * 8];
    for (int i = 0; i < 12; i++) {
      numbers[i * 8] = i % 10;
      numbers[i * 8 + 1] = 4000;
    }
    ByteBuffer bytes = ByteBuffer.allocate(numbers.length * 4);
    bytes.asIntBuffer().put(numbers);
    Path images = Files.write(folder.resolve("images"), IdxFileBytes.images(12, 28, 28));
    Path labels =
        Files.write(
            folder.resolve("labels"),
            IdxFileBytes.join(IdxFileBytes.head(0x0c, 12, 8), bytes.array()));

    try (ParsedDataset dataset =
        IdxDatasetReader.read(
            new IdxFilePaths(images, labels, null, null, ""),
            folder,
            new StagingLimits(1 << 20, () -> {}),
            HoldOut.NONE)) {
      assertThat(dataset.training().classes()).isEqualTo(10);
      assertThat(dataset.training().label(11)).isEqualTo(1);
      assertThat(dataset.preparation()).isNull();
    }
  }
}
