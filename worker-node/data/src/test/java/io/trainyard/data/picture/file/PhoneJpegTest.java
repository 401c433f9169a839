package io.trainyard.data.picture.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.data.picture.PictureArchiveBuilder;
import io.trainyard.data.picture.file.PictureDecoder.HeaderCheck;
import java.awt.Color;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** JPEG files as phones write them: with other data inside and after the picture. */
class PhoneJpegTest {
  private static final byte[] JPEG =
      PictureArchiveBuilder.jpeg(PictureArchiveBuilder.plain(8, 12, Color.RED));

  @Test
  void whatFollowsThePictureChangesNothing() throws Exception {
    byte[] gainMap = PictureArchiveBuilder.withOrientation(JPEG, 6);
    Random random = new Random(46);
    for (int i = 0; i < 20; i++) {
      byte[] video = scanMarkers(random, 100_000);
      ByteBuffer file = ByteBuffer.allocate(JPEG.length + gainMap.length + video.length).put(JPEG);
      file.put(i % 2 == 0 ? gainMap : video).put(i % 2 == 0 ? video : gainMap);

      DecodedPicture picture = decode(file.array());

      assertThat(picture.width()).isEqualTo(12);
      assertThat(picture.pixels().rgb()).isEqualTo(decode(JPEG).pixels().rgb());
    }
  }

  @Test
  void theDataOfCamerasHasNoScans() throws Exception {
    byte[] data = scanMarkers(new Random(1), 60_000);

    assertThat(
            decode(
                    after(
                        ByteBuffer.allocate(60_004).putInt(0xFFE50000 | 60_002).put(data).array(),
                        JPEG))
                .width())
        .isEqualTo(12);
  }

  @Test
  void aProgressivePictureKeepsItsLowerLimitBehindStrayBytes() {
    byte[] huge = JPEG.clone();
    JpegSegment frame =
        JpegSegment.in(huge).filter(segment -> segment.marker() == 0xC0).findFirst().orElseThrow();
    ByteBuffer.wrap(huge)
        .put(frame.start() - 3, (byte) 0xC2)
        .putInt(frame.start() + 1, 9_000 << 16 | 12_000);

    assertThatThrownBy(() -> decode(after(new byte[] {-1, -2, 0, 2, 7, 7}, huge)))
        .hasMessageContaining("has 12000 x 9000 pixels, but 1 to 32000000");
  }

  private static byte[] after(byte[] inserted, byte[] jpeg) {
    return ByteBuffer.allocate(inserted.length + jpeg.length)
        .put(jpeg, 0, 2)
        .put(inserted)
        .put(jpeg, 2, jpeg.length - 2)
        .array();
  }

  private static byte[] scanMarkers(Random random, int bytes) {
    byte[] data = new byte[bytes];
    random.nextBytes(data);
    for (int at = 0; at + 4 < bytes; at += 100) {
      ByteBuffer.wrap(data).putInt(at, 0xFFDA0002);
    }
    return data;
  }

  private static DecodedPicture decode(byte[] file) throws UnreadablePictureException {
    return PictureDecoder.decode(
        file, PicturePreparation.of(Fit.PAD), HeaderCheck.NONE, whole -> whole);
  }
}
