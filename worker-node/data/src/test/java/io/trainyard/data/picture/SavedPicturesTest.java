package io.trainyard.data.picture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pictures as people, their phones and their archivers save them. */
@SuppressWarnings("NullAway.Init")
class SavedPicturesTest {
  @TempDir Path folder;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a class called train, %s/%d.png, bus, train, UTF-8",
    "classes in file names, %s.%d.png, disc, ring, UTF-8",
    "backslashes of PowerShell, shapes\\%s\\%d.png, disc, ring, UTF-8",
    "code page of Windows Explorer, %s/%d.png, Kegel, Tür, IBM850"
  })
  void findsTheClassesInThePaths(
      String kind, String path, String first, String second, Charset names) throws IOException {
    PictureArchiveBuilder pictures = new PictureArchiveBuilder();
    for (int i = 0; i < 12; i++) {
      pictures.add(path.formatted(i < 6 ? first : second, i % 6), oval(16, 16, i));
    }

    try (ParsedDataset dataset = read(pictures.zip(names), UploadOptions.NONE)) {
      assertClasses(dataset, first + " 6", second + " 6");
    }
  }

  @Test
  void findsTheClassesInATableOfFileNames() throws IOException {
    PictureArchiveBuilder pictures = new PictureArchiveBuilder();
    StringBuilder table = new StringBuilder("filename,label\n");
    for (int i = 0; i < 12; i++) {
      String name = (i < 6 ? "d" : "r") + i + ".png";
      pictures.add(name, oval(16, 16, i));
      table.append(name).append(i < 6 ? ",disc\n" : ",ring\n");
    }
    pictures.add("labels.csv", table.toString().getBytes(UTF_8));

    try (ParsedDataset dataset = read(pictures.zip(), UploadOptions.NONE)) {
      assertClasses(dataset, "disc 6", "ring 6");
    }
  }

  @Test
  void warnsAboutRareClasses() throws IOException {
    PictureArchiveBuilder pictures =
        new PictureArchiveBuilder().some("green", 60, Color.GREEN).some("red", 3, Color.RED);

    try (ParsedDataset dataset = read(pictures.zip(), UploadOptions.NONE)) {
      assertClasses(dataset, "green 60", "red 3");
      assertThat(dataset.warnings().toString()).contains("red has only 3 of 63");
    }
  }

  @Test
  void picturesOfPhonesAreUpright() throws IOException {
    // The EXIF orientations of a sensor that is turned by 0 to 3 quarters clockwise.
    int[] orientations = {1, 8, 3, 6};
    PictureArchiveBuilder pictures = new PictureArchiveBuilder();
    for (int i = 0; i < 8; i++) {
      byte[] jpeg = redAtTheTop(i < 4 ? i + 2 : i);
      pictures.add(
          (i < 4 ? "down/" : "up/") + i + ".jpg",
          PictureArchiveBuilder.withOrientation(jpeg, orientations[i % 4]));
    }

    try (ParsedDataset dataset = read(pictures.zip(), UploadOptions.NONE)) {
      assertClasses(dataset, "down 4", "up 4");
      for (int i = 0; i < 8; i++) {
        int row = dataset.training().label(i) == 1 ? 1 : 14;
        int green = item(dataset.training(), i)[3 * (16 * row + 8) + 1] & 0xFF;
        assertThat(green).as("picture %d", i).isLessThan(100);
      }
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"dark on light paper, 32, 32, 0", "wide and resized, 80, 160, 32"})
  void trainingPicturesGiveTheStoredNumbers(String kind, int rows, int columns, int side)
      throws IOException {
    PictureArchiveBuilder pictures = new PictureArchiveBuilder();
    for (int i = 0; i < 12; i++) {
      pictures.add((i % 2 == 0 ? "a/" : "b/") + i + ".png", oval(rows, columns, i));
    }
    UploadOptions options =
        PictureReaderFixture.options(side == 0 ? null : new PictureSize(side, side), false);

    try (ParsedDataset dataset = read(pictures.zip(), options)) {
      assertClasses(dataset, "a 6", "b 6");
      IndexedItems items = dataset.training();
      PicturePreparation preparation =
          (PicturePreparation) Objects.requireNonNull(dataset.preparation());
      for (int i = 0; i < 12; i++) {
        PredictionItem asked =
            PredictionItem.of(
                oval(rows, columns, i), items.itemShape(), preparation, Invert.AUTO, Fit.AUTO);
        assertThat(asked.item()).as("picture %d", i).isEqualTo(item(items, i));
      }
    }
  }

  private static byte[] oval(int rows, int columns, int variant) {
    BufferedImage image =
        PictureArchiveBuilder.plain(rows, columns, BufferedImage.TYPE_BYTE_GRAY, Color.WHITE);
    Graphics2D pen = image.createGraphics();
    pen.setColor(Color.BLACK);
    pen.fillOval(2, rows / 4, columns / 4 + variant, rows / 2);
    pen.dispose();
    return PictureArchiveBuilder.png(image);
  }

  private static byte[] redAtTheTop(int quarterTurns) {
    BufferedImage image = PictureArchiveBuilder.plain(16, 16, Color.WHITE);
    Graphics2D pen = image.createGraphics();
    pen.rotate(quarterTurns * Math.PI / 2, 8, 8);
    pen.setColor(Color.RED);
    pen.fillRect(0, 0, 16, 4);
    pen.dispose();
    return PictureArchiveBuilder.jpeg(image);
  }

  private ParsedDataset read(byte[] zip, UploadOptions options) throws IOException {
    DatasetFile file = DatasetFile.of(Files.write(folder.resolve("a.zip"), zip), "a.zip");
    StagingLimits limits = new StagingLimits(1 << 28, () -> {});
    return new PictureFolderReader()
        .read(new Upload(Upload.SentAs.ARCHIVE, file, Optional.empty(), options, folder, limits));
  }

  private static void assertClasses(ParsedDataset dataset, String... classes) {
    assertThat(dataset.balance().counts())
        .extracting(count -> count.name() + " " + count.items())
        .containsExactly(classes);
    assertThat(dataset.faultCount()).isZero();
  }

  private static byte[] item(IndexedItems items, long index) throws IOException {
    ByteBuffer item = ByteBuffer.allocate(items.itemBytes());
    items.read(index, item);
    return item.array();
  }
}
