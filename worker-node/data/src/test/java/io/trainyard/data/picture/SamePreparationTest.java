package io.trainyard.data.picture;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each training picture, asked from its original file, gives exactly the stored numbers. */
class SamePreparationTest {
  private static final int PICTURES = 30;

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void predictionsUseTheStoredNumbers(long seed) throws IOException {
    Random random = new Random(seed);
    boolean colours = random.nextBoolean();
    List<byte[]> files = new ArrayList<>();
    for (int i = 0; i < PICTURES; i++) {
      files.add(
          file(picture(random, 1 + random.nextInt(90), 1 + random.nextInt(90), colours), random));
    }
    PictureSize size = new PictureSize(1 + random.nextInt(40), 1 + random.nextInt(40));

    assertSameNumbers(files, PictureReaderFixture.options(size, random.nextBoolean()), Fit.PAD);
  }

  @Test
  void digitsLikeThoseOfMnistAreDrawings() throws IOException {
    Random random = new Random(5);
    List<byte[]> files = new ArrayList<>();
    for (int i = 0; i < PICTURES; i++) {
      files.add(PictureArchiveBuilder.png(digit(random, 0)));
    }

    assertSameNumbers(files, UploadOptions.NONE, Fit.DRAWING);
    // One dark digit on light paper would be inverted, so the set is stored as ordinary pictures.
    files.set(7, PictureArchiveBuilder.png(digit(random, 255)));
    assertSameNumbers(files, UploadOptions.NONE, Fit.PAD);
  }

  private static BufferedImage digit(Random random, int paper) {
    BufferedImage image = new BufferedImage(28, 28, BufferedImage.TYPE_BYTE_GRAY);
    for (int i = 0; i < 784; i++) {
      boolean ink = i / 28 > 4 && i / 28 < 23 && i % 28 > 4 && i % 28 < 23;
      image.getRaster().setSample(i % 28, i / 28, 0, ink ? random.nextInt(256) : paper);
    }
    return image;
  }

  private void assertSameNumbers(List<byte[]> files, UploadOptions options, Fit fit)
      throws IOException {
    PictureArchiveBuilder archive = new PictureArchiveBuilder();
    for (int i = 0; i < files.size(); i++) {
      archive.add(i % 10 + "/" + i, files.get(i));
    }
    DatasetFile zip = DatasetFile.of(archive.write(folder.resolve("a.zip")), "a.zip");
    StagingLimits limits = new StagingLimits(1 << 28, () -> {});
    try (ParsedDataset dataset =
        new PictureFolderReader()
            .read(
                new Upload(
                    Upload.SentAs.ARCHIVE, zip, Optional.empty(), options, folder, limits))) {
      PicturePreparation preparation =
          (PicturePreparation) Objects.requireNonNull(dataset.preparation());
      assertThat(preparation.fit()).isEqualTo(fit);
      IndexedItems items = dataset.training();
      assertThat(items.items()).isEqualTo(files.size());
      for (int i = 0; i < files.size(); i++) {
        ByteBuffer stored = ByteBuffer.allocate(items.itemBytes());
        items.read(i, stored);
        PredictionItem asked =
            PredictionItem.of(
                files.get(i),
                items.itemShape(),
                preparation,
                PictureUse.Invert.AUTO,
                PictureUse.Fit.AUTO);
        assertThat(asked.item()).as("picture %d", i).isEqualTo(stored.array());
      }
    }
  }

  private static BufferedImage picture(Random random, int width, int height, boolean colours) {
    int[] types =
        colours
            ? new int[] {BufferedImage.TYPE_INT_RGB, BufferedImage.TYPE_INT_ARGB}
            : new int[] {BufferedImage.TYPE_BYTE_GRAY, BufferedImage.TYPE_USHORT_GRAY};
    BufferedImage image = new BufferedImage(width, height, types[random.nextInt(types.length)]);
    int base = random.nextInt();
    for (int i = 0; i < width * height; i++) {
      // Smooth areas with some noise, so that borders have a typical colour.
      image.setRGB(i % width, i / width, base ^ (random.nextInt(9) == 0 ? random.nextInt() : 0));
    }
    return image;
  }

  private static byte[] file(BufferedImage image, Random random) {
    boolean jpeg =
        !image.getColorModel().hasAlpha() && image.getType() != BufferedImage.TYPE_USHORT_GRAY;
    return jpeg && random.nextBoolean()
        ? PictureArchiveBuilder.withOrientation(
            PictureArchiveBuilder.jpeg(image), 1 + random.nextInt(8))
        : PictureArchiveBuilder.png(image);
  }
}
