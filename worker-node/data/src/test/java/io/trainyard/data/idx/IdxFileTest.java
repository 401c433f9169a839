package io.trainyard.data.idx;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.data.item.ItemShape;
import io.trainyard.data.staging.StagingLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdxFileTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void readsItemsByIndexFromPlainAndCompressedFiles(boolean packed) throws IOException {
    byte[] bytes = IdxFileBytes.images(5, 2, 3);
    Path file = IdxFileBytes.write(folder, "images", packed ? IdxFileBytes.gzip(bytes) : bytes);

    try (IdxFile images = open(file)) {
      ByteBuffer items = ByteBuffer.allocate(12);
      images.read(4, items);
      images.read(1, items);

      assertThat(images.items()).isEqualTo(5);
      assertThat(images.header().itemShape()).isEqualTo(ItemShape.of(2, 3));
      assertThat(items.array()).containsExactly(24, 25, 26, 27, 28, 29, 6, 7, 8, 9, 10, 11);
    }
  }

  @Test
  void acceptsItemsOfOneToFourDimensions() throws IOException {
    assertThat(shapeOf(IdxFileBytes.images(2, 7))).isEqualTo(ItemShape.of(7));
    assertThat(shapeOf(IdxFileBytes.images(2, 4, 4, 3))).isEqualTo(ItemShape.of(4, 4, 3));
    assertThat(shapeOf(IdxFileBytes.images(2, 2, 2, 2, 2))).isEqualTo(ItemShape.of(2, 2, 2, 2));
  }

  @Test
  void deletesUnpackedFilesWhenClosed() throws IOException {
    Path file =
        IdxFileBytes.write(folder, "images.gz", IdxFileBytes.gzip(IdxFileBytes.images(3, 2, 2)));
    Path staging = Files.createDirectory(folder.resolve("staging"));

    try (IdxFile images =
        IdxFile.open(IdxFileRole.TRAIN_IMAGES, file, staging, StagingLimits.MAX_FILE_BYTES)) {
      assertThat(images.items()).isEqualTo(3);
      assertThat(filesIn(staging)).isEqualTo(1);
    }

    assertThat(filesIn(staging)).isZero();
  }

  private ItemShape shapeOf(byte[] bytes) throws IOException {
    try (IdxFile images = open(IdxFileBytes.write(folder, "shaped", bytes))) {
      return images.header().itemShape();
    }
  }

  private IdxFile open(Path file) throws IOException {
    return IdxFile.open(IdxFileRole.TRAIN_IMAGES, file, folder, StagingLimits.MAX_FILE_BYTES);
  }

  private static long filesIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.count();
    }
  }
}
