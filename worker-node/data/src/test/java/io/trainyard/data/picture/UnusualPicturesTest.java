package io.trainyard.data.picture;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.awt.Color;
import java.awt.Transparency;
import java.awt.color.ColorSpace;
import java.awt.image.BufferedImage;
import java.awt.image.ComponentColorModel;
import java.awt.image.DataBuffer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnusualPicturesTest {
  @TempDir Path folder;

  @Test
  void deeperFoldersAreNamedAndCanBecomeTheClasses() throws IOException {
    byte[] zip =
        new PictureArchiveBuilder()
            .some("train/Fruit/Apple", 3, Color.RED)
            .some("train/Fruit/Lime", 3, Color.GREEN)
            .some("train/Herbs", 3, Color.GREEN)
            .some("test/Fruit/Lime", 1, Color.GREEN)
            .some("test/Herbs", 1, Color.GREEN)
            .zip();

    try (ParsedDataset outer = read(zip, Map.of())) {
      assertThat(classes(outer)).containsExactly("Fruit", "Herbs");
      assertThat(outer.warnings()).contains(ImportNote.DEEPER_FOLDERS.sentence("Fruit/Apple", 2));
    }
    try (ParsedDataset inner = read(zip, Map.of("label", "2"))) {
      assertThat(inner.balance().counts())
          .containsExactly(
              new ClassCount("Apple", 3, 0),
              new ClassCount("Herbs", 3, 1),
              new ClassCount("Lime", 3, 1));
      assertThat(inner.warnings()).noneMatch(note -> note.contains("deeper"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Windows-932, 表示, ソース",
    "GB18030, 合格, 不合格",
    "Windows-949, 강아지, 고양이",
    "IBM866, кошки, собаки",
    "Windows-1251, кошки, собаки",
    "IBM850, Vögel, Äpfel",
    "IBM850, chèvre, éléphant"
  })
  void namesAreReadInTheCodePageOfTheirLanguage(String codePage, String one, String other)
      throws IOException {
    byte[] zip =
        new PictureArchiveBuilder()
            .some(one, 3, Color.RED)
            .some(other, 3, Color.GREEN)
            .zip(Charset.forName(codePage));

    try (ParsedDataset dataset = read(zip, Map.of())) {
      assertThat(classes(dataset)).containsExactlyInAnyOrder(one, other);
      assertThat(dataset.warnings()).anyMatch(note -> note.startsWith("The names in a.zip"));
    }
  }

  @ParameterizedTest
  @CsvSource({"png, 1, 4095", "tiff, 1, 4095", "png, 3, 1023", "png, 1, 65535"})
  void theUsedBitsAreSpreadWithOneScaleForAllPictures(String format, int bands, int white)
      throws IOException {
    PictureArchiveBuilder pictures = new PictureArchiveBuilder();
    byte[] dim = PictureArchiveBuilder.encoded(format, deep(bands, white / 5));
    for (int i = 0; i < 20; i++) {
      pictures.add((i < 10 ? "a/" : "b/") + i + "." + format, dim);
    }
    pictures.add(
        "b/bright." + format, PictureArchiveBuilder.encoded(format, deep(bands, white - 1)));
    pictures.add("b/last." + format, dim);

    try (ParsedDataset dataset = read(pictures.zip(), Map.of())) {
      ByteBuffer stored = ByteBuffer.allocate(dataset.training().itemBytes());
      dataset.training().read(0, stored);
      PicturePreparation preparation =
          (PicturePreparation) Objects.requireNonNull(dataset.preparation());
      byte[] predicted =
          PredictionItem.of(
                  dim,
                  dataset.training().itemShape(),
                  preparation,
                  PictureUse.Invert.AUTO,
                  PictureUse.Fit.AUTO)
              .item();

      assertThat(stored.array()).containsOnly(51).isEqualTo(predicted);
      assertThat(dataset.warnings().stream().anyMatch(note -> note.contains("16 bits")))
          .isEqualTo(white < 65535);
    }
  }

  @ParameterizedTest
  @CsvSource({"150, 168x224", "9000, 168x224", "25000, 96x128", "400000, 48x64"})
  void photosStayLargeEnoughForAnEncoderUnlessThereAreVeryMany(int pictures, String size) {
    assertThat(ItemSizeChoice.choose(List.of(new PictureSize(3000, 4000)), pictures))
        .hasToString(size);
  }

  private static BufferedImage deep(int bands, int value) {
    ColorSpace space = ColorSpace.getInstance(bands == 1 ? ColorSpace.CS_GRAY : ColorSpace.CS_sRGB);
    ComponentColorModel model =
        new ComponentColorModel(space, false, false, Transparency.OPAQUE, DataBuffer.TYPE_USHORT);
    BufferedImage image =
        new BufferedImage(model, model.createCompatibleWritableRaster(4, 4), false, null);
    int[] samples = new int[4 * 4 * bands];
    Arrays.fill(samples, value);
    image.getRaster().setPixels(0, 0, 4, 4, samples);
    return image;
  }

  private static List<String> classes(ParsedDataset dataset) {
    return dataset.balance().counts().stream().map(ClassCount::name).toList();
  }

  private ParsedDataset read(byte[] zip, Map<String, String> fields) throws IOException {
    return new PictureFolderReader()
        .read(
            new Upload(
                Upload.SentAs.ARCHIVE,
                DatasetFile.of(Files.write(folder.resolve("a.zip"), zip), "a.zip"),
                Optional.empty(),
                UploadOptions.of(fields),
                folder,
                new StagingLimits(1 << 28, () -> {})));
  }
}
