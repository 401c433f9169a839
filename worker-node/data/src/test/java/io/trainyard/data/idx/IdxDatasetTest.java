package io.trainyard.data.idx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.data.staging.StagingLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdxDatasetTest {
  @TempDir Path folder;

  @Test
  void combinesImagesAndLabels() throws IOException {
    try (IdxDataset dataset =
        open(
            IdxFileBytes.images(3, 2, 2),
            IdxFileBytes.labels(0, 2, 1),
            IdxFileBytes.images(1, 2, 2),
            IdxFileBytes.labels(1))) {
      ByteBuffer item = ByteBuffer.allocate(4);
      dataset.training().read(1, item);

      assertThat(item.array()).containsExactly(4, 5, 6, 7);
      assertThat(dataset.training().label(1)).isEqualTo(2);
      assertThat(dataset.training().classes()).isEqualTo(3);
      assertThat(dataset.test().orElseThrow().items()).isEqualTo(1);
      assertThat(dataset.warnings()).isEmpty();
    }
  }

  @Test
  void readsLabelsOfTwoAndFourBytes() throws IOException {
    byte[] shorts =
        IdxFileBytes.join(IdxFileBytes.head(0x0b, 2), new byte[] {3, (byte) 0xe7, 0, 5});
    byte[] ints = IdxFileBytes.join(IdxFileBytes.head(0x0c, 1), new byte[] {0, 0, 1, 0});
    try (IdxDataset dataset =
        open(IdxFileBytes.images(2, 2, 2), shorts, IdxFileBytes.images(1, 2, 2), ints)) {
      assertThat(dataset.training().label(0)).isEqualTo(999);
      assertThat(dataset.training().label(1)).isEqualTo(5);
      assertThat(dataset.test().orElseThrow().label(0)).isEqualTo(256);
      assertThat(dataset.training().classes()).isEqualTo(1000);
    }
  }

  @Test
  void warnsAboutUnusedLabelsAndLabelsOnlyInTheTestSet() throws IOException {
    try (IdxDataset dataset =
        open(
            IdxFileBytes.images(2, 2, 2),
            IdxFileBytes.labels(0, 3),
            IdxFileBytes.images(1, 2, 2),
            IdxFileBytes.labels(5))) {
      assertThat(dataset.training().classes()).isEqualTo(6);
      assertThat(dataset.warnings())
          .containsExactly(
              "Labels 5 occur only in the test set.",
              "Labels 1, 2, 4 are unused: no item has them.");
    }
  }

  @Test
  void rejectsFilesThatDoNotFitTogether() {
    assertThatThrownBy(() ->
            open(
                IdxFileBytes.images(3, 2, 2),
                IdxFileBytes.labels(0, 1),
                IdxFileBytes.images(1, 2, 2),
                IdxFileBytes.labels(1)))
        .isInstanceOf(InvalidIdxFileException.class)
        .hasMessageContaining("2 labels for 3 images");
    assertThatThrownBy(() ->
            open(
                IdxFileBytes.images(2, 2, 2),
                IdxFileBytes.labels(0, 1),
                IdxFileBytes.images(1, 2, 3),
                IdxFileBytes.labels(1)))
        .isInstanceOf(InvalidIdxFileException.class)
        .hasMessageContaining("items of 2x3, but the training set's are 2x2");
    assertThatThrownBy(() ->
            open(
                IdxFileBytes.labels(0, 1),
                IdxFileBytes.images(2, 2, 2),
                IdxFileBytes.images(1, 2, 2),
                IdxFileBytes.labels(1)))
        .isInstanceOf(InvalidIdxFileException.class)
        .hasMessageContaining("swapped");
  }

  @Test
  void rejectsASingleClass() {
    assertThatThrownBy(() ->
            open(
                IdxFileBytes.images(2, 2, 2),
                IdxFileBytes.labels(4, 4),
                IdxFileBytes.images(1, 2, 2),
                IdxFileBytes.labels(1)))
        .isInstanceOf(InvalidIdxFileException.class)
        .hasMessageContaining("only the label 4");
  }

  @Test
  void requiresEnoughItemsToHoldOutATestSet() throws IOException {
    Path images = IdxFileBytes.write(folder, "i", IdxFileBytes.images(3, 2, 2));
    Path labels = IdxFileBytes.write(folder, "l", IdxFileBytes.labels(0, 1, 2));

    assertThatThrownBy(() ->
            IdxDataset.open(
                new IdxFilePaths(images, labels, null, null, ""),
                folder,
                StagingLimits.MAX_FILE_BYTES))
        .isInstanceOf(InvalidIdxFileException.class)
        .hasMessageContaining("too few");
  }

  private IdxDataset open(
      byte[] trainImages, byte[] trainLabels, byte[] testImages, byte[] testLabels)
      throws IOException {
    return IdxDataset.open(
        new IdxFilePaths(
            IdxFileBytes.write(folder, "a", trainImages),
            IdxFileBytes.write(folder, "b", trainLabels),
            IdxFileBytes.write(folder, "c", IdxFileBytes.gzip(testImages)),
            IdxFileBytes.write(folder, "d", testLabels),
            ""),
        folder,
        StagingLimits.MAX_FILE_BYTES);
  }
}
