package io.trainyard.data.picture;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.kind.Item;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

class PictureItemPreparerTest {
  @Test
  void otherPicturesAreDecodedWhileAHeicIsConverted() throws Exception {
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(8, 8, BufferedImage.TYPE_INT_RGB), "png", png);
    CompletableFuture<Boolean> started = new CompletableFuture<>();
    CompletableFuture<byte[]> converted = new CompletableFuture<>();
    PictureItemPreparer preparer =
        new PictureItemPreparer(
            new ItemShape(List.of(8, 8)),
            new PicturePreparation(
                PicturePreparation.Fit.STRETCH, null, null, null, null, null, null),
            file -> {
              started.complete(true);
              return converted.join();
            });

    CompletableFuture<?> heic = prepare(preparer, "....ftypheic".getBytes(StandardCharsets.UTF_8));
    try {
      started.get(30, SECONDS);
      assertThat(prepare(preparer, png.toByteArray()).get(30, SECONDS)).isNotNull();
    } finally {
      converted.complete(png.toByteArray());
    }

    assertThat(heic.get(30, SECONDS)).isNotNull();
  }

  private static CompletableFuture<?> prepare(PictureItemPreparer preparer, byte[] file) {
    Item picture = Item.Picture.of(file, Invert.AUTO, Fit.AUTO);
    return CompletableFuture.supplyAsync(
        () -> preparer.prepare(picture), work -> new Thread(work).start());
  }
}
