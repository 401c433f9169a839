package io.trainyard.data.picture.file;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.data.picture.PictureArchiveBuilder;
import io.trainyard.data.picture.file.PictureDecoder.HeaderCheck;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(value = 180, threadMode = ThreadMode.SEPARATE_THREAD)
class ExifOrientationTest {
  private static final BufferedImage PICTURE = PictureArchiveBuilder.plain(2, 3, Color.RED);
  private static final byte[] JPEG = PictureArchiveBuilder.jpeg(PICTURE);
  private static final byte[] PNG = PictureArchiveBuilder.png(PICTURE);
  private static final int ORIENTATION = 0x112;
  private static final int ON_ITS_SIDE = 6;
  private static final int SHORT = 3;
  private static final int LONG = 4;
  private static final int FIRST_DIRECTORY = 8;

  /** The orientation, pointers to other directories, and tags that hold other formats. */
  private static final int[] TAGS = {ORIENTATION, 0x14A, 0x8769, 0x8825, 0x2BC, 0x8773, 0x927C};

  @ParameterizedTest
  @EnumSource(names = {"JPEG", "PNG"})
  void damagedDataNeverRejectsAPicture(PictureFormat format) throws Exception {
    Random random = new Random(31);
    for (int i = 0; i < 1_000; i++) {
      byte[] file = withExif(format, damagedExif(random));

      RgbPixels pixels =
          PictureDecoder.decode(
                  file, PicturePreparation.of(Fit.PAD), HeaderCheck.NONE, whole -> whole)
              .pixels();

      assertThat(pixels.rows() * pixels.columns()).as("case %d", i).isEqualTo(6);
      assertThat(allocatedFor(format, file)).as("case %d", i).isLessThan(1 << 20);
    }
  }

  @Test
  void skipsTagsThatShareALargeValue() {
    int tags = 60_001;
    ByteBuffer exif = ByteBuffer.allocate(4 << 20);
    putHeader(exif, tags);
    for (int i = 1; i < tags; i++) {
      putTag(exif, TAGS[i % TAGS.length], LONG, 1_000_000, FIRST_DIRECTORY);
    }
    putTag(exif, ORIENTATION, SHORT, 1, ON_ITS_SIDE << 16);
    byte[] file = withExif(PictureFormat.PNG, exif.array());

    assertThat(ExifOrientation.of(PictureFormat.PNG, file)).isEqualTo(ON_ITS_SIDE);
    assertThat(allocatedFor(PictureFormat.PNG, file)).isLessThan(1 << 20);
  }

  @Test
  void readsOnlyTheFirstOfManyDirectories() {
    ByteBuffer exif = ByteBuffer.allocate(4 << 20);
    putHeader(exif, 1);
    putTag(exif, ORIENTATION, SHORT, 1, ON_ITS_SIDE << 16);
    while (exif.remaining() > 100) {
      exif.putInt(exif.position() + Integer.BYTES).putShort((short) 1);
      putTag(exif, ORIENTATION, SHORT, 1, 1 << 16);
    }
    byte[] file = withExif(PictureFormat.PNG, exif.array());

    assertThat(ExifOrientation.of(PictureFormat.PNG, file)).isEqualTo(ON_ITS_SIDE);
    assertThat(allocatedFor(PictureFormat.PNG, file)).isLessThan(1 << 20);
  }

  private static byte[] damagedExif(Random random) {
    int tags = random.nextInt(20);
    ByteBuffer exif = ByteBuffer.allocate(300);
    putHeader(exif, tags);
    for (int i = 0; i < tags; i++) {
      putTag(
          exif,
          TAGS[random.nextInt(TAGS.length)],
          random.nextInt(15),
          number(random),
          number(random));
    }
    exif.putInt(number(random));
    for (int i = random.nextInt(4); i > 0; i--) {
      exif.put(random.nextInt(exif.position()), (byte) random.nextInt());
    }
    return Arrays.copyOf(exif.array(), random.nextBoolean() ? 300 : random.nextInt(300));
  }

  /** A count or an offset: tiny, back to the directory, inside the data, or of any size. */
  private static int number(Random random) {
    int[] kinds = {random.nextInt(3), FIRST_DIRECTORY, random.nextInt(300), random.nextInt()};
    return kinds[random.nextInt(kinds.length)];
  }

  private static void putHeader(ByteBuffer exif, int tags) {
    exif.put(ascii("MM\0*")).putInt(FIRST_DIRECTORY).putShort((short) tags);
  }

  private static void putTag(ByteBuffer exif, int id, int type, int count, int value) {
    exif.putShort((short) id).putShort((short) type).putInt(count).putInt(value);
  }

  private static byte[] withExif(PictureFormat format, byte[] exif) {
    if (format == PictureFormat.JPEG) {
      ByteBuffer file = ByteBuffer.allocate(JPEG.length + exif.length + 10).put(JPEG, 0, 2);
      file.putShort((short) 0xFFE1).putShort((short) (exif.length + 8)).put(ascii("Exif\0\0"));
      return file.put(exif).put(JPEG, 2, JPEG.length - 2).array();
    }
    int header = 33;
    ByteBuffer file = ByteBuffer.allocate(PNG.length + exif.length + 12).put(PNG, 0, header);
    file.putInt(exif.length).put(ascii("eXIf")).put(exif).putInt(0);
    return file.put(PNG, header, PNG.length - header).array();
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  private static long allocatedFor(PictureFormat format, byte[] file) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    assertThat(ExifOrientation.of(format, file)).isBetween(1, 8);
    return threads.getCurrentThreadAllocatedBytes() - before;
  }
}
