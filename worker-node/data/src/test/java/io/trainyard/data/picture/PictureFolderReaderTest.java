package io.trainyard.data.picture;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.staging.ParsedDataset;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

/** How pictures and their classes are read. */
class PictureFolderReaderTest extends PictureReaderFixture {
  @Test
  void readsAFolderForEachClass() throws IOException {
    PictureArchiveBuilder pictures =
        new PictureArchiveBuilder().some("set/red", 4, Color.RED).some("set/green", 3, Color.GREEN);
    pictures.add("set/.DS_Store", new byte[3]).add("__MACOSX/set/red/0.png", new byte[3]);

    try (ParsedDataset dataset = read(pictures, UploadOptions.NONE)) {
      assertThat(dataset.training().itemShape().dimensions()).containsExactly(8, 8, 3);
      assertThat(dataset.balance().counts())
          .containsExactly(new ClassCount("green", 3, 0), new ClassCount("red", 4, 0));
      assertThat(dataset.faultCount()).isZero();
      assertThat(bytes(dataset.training(), 1)).startsWith(255, 0, 1, 255, 0, 1);
      assertThat(dataset.training().label(1)).isEqualTo(1);
    }
    assertThat(folder).isDirectoryNotContaining("glob:**.staged");
  }

  private static int[] bytes(IndexedItems items, long index) throws IOException {
    ByteBuffer item = ByteBuffer.allocate(items.itemBytes());
    items.read(index, item);
    int[] values = new int[item.position()];
    Arrays.setAll(values, i -> item.get(i) & 0xFF);
    return values;
  }

  @Test
  void keepsTheStoredValuesOfGreyPictures() throws IOException {
    Color dim = new Color(77, 77, 77);
    PictureArchiveBuilder pictures = new PictureArchiveBuilder();
    for (int i = 0; i < 4; i++) {
      int type = i % 2 == 0 ? BufferedImage.TYPE_BYTE_GRAY : BufferedImage.TYPE_INT_RGB;
      BufferedImage image = PictureArchiveBuilder.plain(5, 6, type, dim);
      if (type == BufferedImage.TYPE_BYTE_GRAY) {
        image.getRaster().setSamples(0, 0, 6, 5, 0, new int[30]);
        image.getRaster().setSample(1, 0, 0, 77);
      }
      pictures.add("a/" + i + ".png", PictureArchiveBuilder.png(image));
      pictures.add("b/" + i + ".png", PictureArchiveBuilder.png(image));
    }

    try (ParsedDataset dataset = read(pictures, UploadOptions.NONE)) {
      assertThat(dataset.training().itemShape().dimensions()).containsExactly(5, 6);
      assertThat(bytes(dataset.training(), 0)).startsWith(0, 77, 0);
      assertThat(bytes(dataset.training(), 2)).startsWith(77, 77, 77);
    }
  }

  @Test
  void scalesAndConvertsToGreyOnRequest() throws IOException {
    PictureArchiveBuilder pictures = new PictureArchiveBuilder();
    for (int i = 0; i < 4; i++) {
      pictures.add(
          "a/" + i + ".png",
          PictureArchiveBuilder.png(PictureArchiveBuilder.plain(20 + i, 30, Color.WHITE)));
      pictures.add(
          "b/" + i + ".jpg",
          PictureArchiveBuilder.jpeg(PictureArchiveBuilder.plain(6, 6 + i, Color.BLUE)));
    }

    try (ParsedDataset dataset =
        read(pictures, PictureReaderFixture.options(new PictureSize(10, 12), true))) {
      assertThat(dataset.training().itemShape().dimensions()).containsExactly(10, 12);
      assertThat(dataset.faultCount()).isZero();
      assertThat(bytes(dataset.training(), 0)).containsOnly(255);
      assertThat(bytes(dataset.training(), 1)[60]).isBetween(24, 34);
      assertThat(dataset.preparation()).isEqualTo(PicturePreparation.of(Fit.PAD));
    }
  }

  @Test
  void reportsPicturesThatCannotBeRead() throws IOException {
    byte[] good = PictureArchiveBuilder.png(PictureArchiveBuilder.plain(8, 8, Color.RED));
    PictureArchiveBuilder pictures =
        new PictureArchiveBuilder().some("red", 10, Color.RED).some("green", 10, Color.GREEN);
    pictures
        .add("red/empty.png", new byte[0])
        .add("red/cut.png", Arrays.copyOf(good, good.length / 2))
        .add("red/page.jpg", "<html>".getBytes(StandardCharsets.UTF_8))
        .add("red/page2.jpg", "<html>".getBytes(StandardCharsets.UTF_8))
        .add("red/giant.png", withSize(good, 50_000, 50_000));

    try (ParsedDataset dataset = read(pictures, UploadOptions.NONE)) {
      assertThat(dataset.items()).isEqualTo(20);
      assertThat(dataset.faultCount()).isEqualTo(5);
      assertThat(dataset.firstFaults())
          .extracting(DatasetFault::words)
          .containsExactly(
              "red/empty.png is empty",
              "red/cut.png is damaged or in a variant that cannot be decoded",
              "red/page.jpg is a web page: download the file again, like 1 other file",
              "red/giant.png has 50000 x 50000 pixels, but 1 to 64000000 in all are allowed; scale"
                  + " it down");
    }
  }

  @Test
  void leavesOutOtherFilesAndPicturesWithoutAClass() throws IOException {
    byte[] good = PictureArchiveBuilder.png(PictureArchiveBuilder.plain(8, 8, Color.RED));
    PictureArchiveBuilder pictures =
        new PictureArchiveBuilder().some("red", 4, Color.RED).some("green", 4, Color.GREEN);
    pictures
        .add("cover.png", good)
        .add("red/notes.txt", "hello".getBytes(StandardCharsets.UTF_8))
        .add("red/inner.zip", new PictureArchiveBuilder().some("x", 1, Color.RED).zip())
        .add("LICENSE", "free".getBytes(StandardCharsets.UTF_8))
        .add("red/@eaDir/0.png/SYNOPHOTO_THUMB_M.jpg", new byte[3])
        .add("red/Thumbs.db", new byte[3])
        .add("__MACOSX/red/._0.png", new byte[3]);

    try (ParsedDataset dataset = read(pictures, UploadOptions.NONE)) {
      assertThat(dataset.items()).isEqualTo(8);
      assertThat(dataset.faultCount()).isZero();
      assertThat(dataset.warnings())
          .containsExactly(
              "2 pictures without a class were left out, such as cover.png.",
              "2 files that are no pictures were left out, such as red/notes.txt.");
      assertThat(dataset.warnings()).allMatch(note -> ImportNote.find(note).isPresent());
    }
  }

  @Test
  void scalesPicturesOfDifferentSizes() throws IOException {
    PictureArchiveBuilder mixed = new PictureArchiveBuilder();
    PictureArchiveBuilder nearlyEqual =
        new PictureArchiveBuilder().some("red", 5, Color.RED).some("green", 5, Color.GREEN);
    for (int i = 0; i < 8; i++) {
      byte[] file =
          PictureArchiveBuilder.png(
              PictureArchiveBuilder.plain(100 + i, 300 - i, new Color(200 + i, 0, 0)));
      mixed.add((i % 2 == 0 ? "red/" : "green/") + i + ".png", file);
      nearlyEqual.add(i == 0 ? "red/large.png" : "x.txt", file);
    }

    try (ParsedDataset dataset = read(mixed, UploadOptions.NONE)) {
      assertThat(dataset.training().itemShape().dimensions()).containsExactly(224, 224, 3);
      assertThat(dataset.warnings())
          .containsExactly(
              "8 of 8 pictures were scaled to 224x224 and keep their proportions (resize changes the"
                  + " size).");
    }
    try (ParsedDataset dataset = read(nearlyEqual, UploadOptions.NONE)) {
      assertThat(dataset.training().itemShape().dimensions()).containsExactly(8, 8, 3);
      assertThat(dataset.warnings().toString()).contains("1 of 11 pictures were scaled to 8x8");
    }
  }

  @Test
  void readsTheSplitsOfTheFolders() throws IOException {
    PictureArchiveBuilder pictures =
        new PictureArchiveBuilder()
            .some("train/red", 4, Color.RED)
            .some("train/green", 4, Color.GREEN)
            .some("valid/red", 1, Color.RED)
            .some("valid/green", 2, Color.GREEN)
            .some("test/red", 2, Color.RED);

    try (ParsedDataset dataset = read(pictures, UploadOptions.NONE)) {
      assertThat(dataset.training().items()).isEqualTo(8);
      assertThat(dataset.validation().orElseThrow().items()).isEqualTo(3);
      assertThat(dataset.validation().orElseThrow().itemShape())
          .isEqualTo(dataset.training().itemShape());
      assertThat(dataset.testItems()).isEqualTo(2);
      assertThat(dataset.balance().counts())
          .containsExactly(new ClassCount("green", 6, 0), new ClassCount("red", 5, 2));
    }
  }

  @Test
  void readsClassesFromATableOrFromTheNames() throws IOException {
    PictureArchiveBuilder flat = new PictureArchiveBuilder();
    StringBuilder table = new StringBuilder("id,width,breed\n");
    for (int i = 0; i < 12; i++) {
      flat.add("flat/" + (i % 3 == 0 ? "a" : "b") + i + ".png", shade(i));
      table.append(i % 3 == 0 ? "a" : "b").append(i).append(",8,").append(i % 2).append("x\n");
    }

    try (ParsedDataset dataset = read(flat, UploadOptions.NONE)) {
      assertThat(dataset.balance().counts())
          .containsExactly(new ClassCount("a", 4, 0), new ClassCount("b", 8, 0));
      assertThat(dataset.warnings()).containsExactly("The names of the pictures give the classes.");
    }
    flat.add("flat/train.csv", table.toString().getBytes(StandardCharsets.UTF_8));
    try (ParsedDataset dataset = read(flat, UploadOptions.NONE)) {
      assertThat(dataset.balance().counts())
          .containsExactly(new ClassCount("0x", 6, 0), new ClassCount("1x", 6, 0));
      assertThat(dataset.warnings())
          .contains("The table flat/train.csv gives the classes.")
          .noneMatch(warning -> warning.contains("left out: flat/train.csv"));
    }
  }

  private static byte[] shade(int blue) {
    return PictureArchiveBuilder.png(PictureArchiveBuilder.plain(8, 8, new Color(9, 9, blue)));
  }

  @Test
  void readsNamesOfWindowsAndMac() throws IOException {
    PictureArchiveBuilder pictures = new PictureArchiveBuilder();
    for (int i = 0; i < 4; i++) {
      pictures
          .add("Bilder\\W\u00FCrfel\\" + i + ".png", shade(i))
          .add("Bilder/Wu\u0308rfel/" + (i + 4) + ".png", shade(i))
          .add("Bilder\\Kreis\\" + i + ".png", shade(i));
    }

    for (String charset : List.of("UTF-8", "IBM850")) {
      String composed = charset.equals("UTF-8") ? "" : "/Wu\u0308rfel/";
      try (ParsedDataset dataset =
          read(pictures.without(composed).zip(Charset.forName(charset)), UploadOptions.NONE)) {
        assertThat(dataset.balance().names()).containsExactly("Kreis", "W\u00FCrfel");
      }
    }
  }

  /** The same picture with another size in its header. */
  private static byte[] withSize(byte[] png, int rows, int columns) {
    ByteBuffer bytes = ByteBuffer.wrap(png.clone());
    bytes.putInt(16, columns).putInt(20, rows);
    CRC32 crc = new CRC32();
    crc.update(bytes.array(), 12, 17);
    bytes.putInt(29, (int) crc.getValue());
    return bytes.array();
  }

  @Test
  void convertsAnItemBackToAPicture() throws IOException {
    try (ParsedDataset dataset =
        read(
            new PictureArchiveBuilder().some("red", 4, Color.RED).some("green", 4, Color.GREEN),
            UploadOptions.NONE)) {
      ByteBuffer item = ByteBuffer.allocate(dataset.training().itemBytes());
      dataset.training().read(0, item);

      byte[] png = PictureData.encodePng(dataset.training().itemShape(), item, 64).orElseThrow();

      BufferedImage image = ImageIO.read(new ByteArrayInputStream(png));
      assertThat(List.of(image.getWidth(), image.getHeight())).containsExactly(8, 8);
      assertThat(new Color(image.getRGB(3, 3))).isEqualTo(Color.RED);
    }
  }
}
