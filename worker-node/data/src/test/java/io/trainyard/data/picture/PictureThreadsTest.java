package io.trainyard.data.picture;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.threads.ComputeThreads;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pictures are read on several threads. */
class PictureThreadsTest extends PictureReaderFixture {
  private static final int PICTURES = PictureBatches.MAX_PICTURES + 44;

  @Test
  void oneAndFiveThreadsGiveTheSameDataset() throws IOException {
    PictureArchiveBuilder pictures = new PictureArchiveBuilder();
    for (int i = 0; i < PICTURES; i++) {
      // Large ones are overtaken by their followers.
      int side = i % 7 == 0 ? 300 : 12;
      BufferedImage image = PictureArchiveBuilder.plain(side, side + 4, new Color(i * 50_021));
      byte[] file =
          i % 2 == 0 ? PictureArchiveBuilder.png(image) : PictureArchiveBuilder.jpeg(image);
      pictures.add("abc".charAt(i % 3) + "/" + i + ".png", i % 50 == 1 ? new byte[9] : file);
    }
    byte[] zip = pictures.zip();

    assertThat(contents(zip, 5)).isEqualTo(contents(zip, 1));
  }

  private List<Object> contents(byte[] zip, int threads) throws IOException {
    ComputeThreads before = new ComputeThreads(threads).install();
    try (ParsedDataset dataset = read(zip, UploadOptions.NONE)) {
      assertThat(dataset.faultCount()).isEqualTo(6);
      assertThat(dataset.items()).isEqualTo(PICTURES - 6);
      List<Object> contents = new ArrayList<>(List.of(dataset.firstFaults(), dataset.warnings()));
      IndexedItems items = dataset.training();
      for (int i = 0; i < items.items(); i++) {
        ByteBuffer item = ByteBuffer.allocate(items.itemBytes());
        items.read(i, item);
        contents.add(List.of(item.flip(), items.label(i)));
      }
      return contents;
    } finally {
      before.install().close();
    }
  }
}
