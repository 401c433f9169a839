package io.trainyard.data.picture;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.StagingLimits;
import io.trainyard.data.threads.ComputeThreads;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Prints how files far beyond the limits are refused. {@link PictureLimitsTest} starts it. */
final class PictureLimitsMain {
  private static final int MEGABYTE = 1 << 20;

  /** A picture of 16x12 pixels with changed bytes that ask for 65,536 groups of tables. */
  private static final String LARGE_TABLES =
      "UklGRkQAAABXRUJQVlA4TDcAAAAvD8ACAB8gECBOpOqTIE0gQHwo8Z+gRIJAAQEQIVugiPmP5siGAWEB0SQnOcn7"
          + "HkJE/6Pg2/QDAA==";

  private final Path archive;

  private PictureLimitsMain(Path folder) {
    this.archive = folder.resolve("a.zip");
  }

  public static void main(String[] arguments) throws IOException {
    new ComputeThreads(16).install();
    PictureLimitsMain limits = new PictureLimitsMain(Path.of(arguments[0]));
    ask("640 million pixels", png(32_000, 20_000));
    ask("160 million pixels of WebP", webp(12_800, 12_500));
    ask("a WebP that claims large tables", Base64.getDecoder().decode(LARGE_TABLES));
    ask("a JPEG of 200 million pixels", greyJpeg(16_320, 12_240));
    ask("a JPEG of 400 million pixels", greyJpeg(20_000, 20_000));
    ask("2000 scans", scans(2000));
    ask("a strip of 640 MB", tiff(20_000, 32_000));
    limits.add("a file of 320 MB", new byte[MEGABYTE], new int[] {320, 1});
    limits.add("640 MB in all", new byte[MEGABYTE], equal(22, 30));
    limits.add("10 billion pixels in all", png(10_000, 6_000), equal(170, 1));
    limits.addPhotos("16 photos on 16 threads", 16);
    limits.addManyEntries("5 million entries", 5_000_000);
  }

  private static void ask(String name, byte[] file) {
    PicturePreparation preparation = PicturePreparation.of(PicturePreparation.Fit.PAD);
    try {
      PredictionItem.of(file, ItemShape.of(8, 8), preparation, Invert.AUTO, Fit.AUTO);
      print(name, "accepted");
    } catch (InvalidPictureException e) {
      print(name, String.valueOf(e.getMessage()).replaceAll("^The picture |\\.$", ""));
    }
  }

  private static void print(String name, String answer) {
    System.out.println(name + ": " + answer);
  }

  private static int[] equal(int files, int blocks) {
    return IntStream.generate(() -> blocks).limit(files).toArray();
  }

  /**
   * Adds an archive.
   *
   * @param blocks for each file, how often it repeats the block
   */
  private void add(String name, byte[] block, int[] blocks) throws IOException {
    try (OutputStream file = Files.newOutputStream(archive);
        ZipOutputStream zip = new ZipOutputStream(file)) {
      zip.setLevel(1);
      for (int i = 0; i < blocks.length; i++) {
        zip.putNextEntry(new ZipEntry((i % 2 == 0 ? "a/" : "b/") + (i + 1) + ".png"));
        for (int j = 0; j < blocks[i]; j++) {
          zip.write(block);
        }
        zip.closeEntry();
      }
    }
    read(name);
  }

  /** Each takes 20 MB while it is decoded. */
  private void addPhotos(String name, int count) throws IOException {
    PictureArchiveBuilder photos = new PictureArchiveBuilder();
    byte[] photo = greyJpeg(4000, 4000);
    IntStream.range(0, count)
        .forEach(i -> photos.add("ab".charAt(i % 2) + "/" + i + ".jpg", photo));
    photos.write(archive);
    read(name);
  }

  /** Adds an archive whose end has the numbers of such a directory; its entries are only zeros. */
  private void addManyEntries(String name, int entries) throws IOException {
    int directory = entries * 47;
    try (RandomAccessFile file = new RandomAccessFile(archive.toFile(), "rw")) {
      file.setLength(0);
      file.seek(directory);
      ByteBuffer end = ByteBuffer.allocate(22).order(ByteOrder.LITTLE_ENDIAN);
      end.put("PK\5\6".getBytes(StandardCharsets.US_ASCII)).putInt(0);
      file.write(end.putInt(-1).putInt(directory).array());
    }
    read(name);
  }

  private void read(String name) throws IOException {
    try {
      new PictureFolderReader()
          .read(
              new Upload(
                  Upload.SentAs.ARCHIVE,
                  DatasetFile.of(archive, "a.zip"),
                  Optional.empty(),
                  UploadOptions.NONE,
                  archive.resolveSibling("."),
                  new StagingLimits(Integer.MAX_VALUE, () -> {})))
          .close();
      print(name, "accepted");
    } catch (TrainyardException e) {
      print(name, String.valueOf(e.getMessage()));
    }
  }

  /** A PNG that claims a size, without its pixels. */
  private static byte[] png(int columns, int rows) {
    byte[] png = PictureArchiveBuilder.png(new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB));
    ByteBuffer.wrap(png).putInt(16, columns).putInt(20, rows);
    CRC32 sum = new CRC32();
    sum.update(png, 12, 17);
    ByteBuffer.wrap(png).putInt(29, (int) sum.getValue());
    return png;
  }

  private static byte[] webp(int columns, int rows) {
    byte[] webp = Base64.getDecoder().decode(LARGE_TABLES);
    ByteBuffer.wrap(webp)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(21, (columns - 1) | (rows - 1) << 14);
    return webp;
  }

  /** Each table has one code, a zero bit, so that zeros are blocks of one grey. */
  private static byte[] greyJpeg(int columns, int rows) {
    ByteBuffer jpeg = ByteBuffer.allocate(200 + columns * rows / 256);
    jpeg.putShort((short) 0xFFD8).putInt(0xFFDB0043).put(new byte[65]);
    jpeg.putInt(0xFFC0000B).put((byte) 8).putInt(rows << 16 | columns).putInt(0x01011100);
    for (int table : new int[] {0x00, 0x10}) {
      jpeg.putInt(0xFFC40014).put((byte) table).put((byte) 1).put(new byte[16]);
    }
    return jpeg.putInt(0xFFDA0008).putInt(0x01010000).put((byte) 63).array();
  }

  private static byte[] scans(int count) {
    ByteBuffer jpeg = ByteBuffer.allocate(2 + 4 * count).putShort((short) 0xFFD8);
    while (jpeg.hasRemaining()) {
      jpeg.putInt(0xFFDA0002);
    }
    return jpeg.array();
  }

  /** A TIFF header with width, height, bits, and place and length of the only strip. */
  private static byte[] tiff(int columns, int rows) {
    int[][] tags = {{256, columns}, {257, rows}, {258, 8}, {273, 8}, {279, 1}};
    ByteBuffer tiff = ByteBuffer.allocate(74);
    tiff.put("MM\0*".getBytes(StandardCharsets.US_ASCII)).putInt(8).putShort((short) tags.length);
    for (int[] tag : tags) {
      tiff.putShort((short) tag[0]).putShort((short) 3).putInt(1).putInt(tag[1] << Short.SIZE);
    }
    return tiff.array();
  }
}
