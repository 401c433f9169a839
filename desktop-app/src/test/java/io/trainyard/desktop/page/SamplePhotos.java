package io.trainyard.desktop.page;

import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.SampleList;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;

/** Pictures in the shape of photos. */
public final class SamplePhotos {
  private SamplePhotos() {}

  public static byte[] png(int number) {
    BufferedImage image = new BufferedImage(64, 48, BufferedImage.TYPE_INT_RGB);
    Graphics2D pen = image.createGraphics();
    pen.setColor(Color.getHSBColor(number / 7f, 0.4f, 0.8f));
    pen.fillOval(0, 0, 64, 48);
    pen.dispose();
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try {
      ImageIO.write(image, "png", file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return file.toByteArray();
  }

  /** Ten photos of each class. */
  public static SampleList of(String... classes) {
    return new SampleList(
        "id",
        List.of(),
        IntStream.range(0, 10 * classes.length)
            .mapToObj(i -> ItemSample.picture(classes[i % classes.length], png(i)))
            .toList(),
        List.of());
  }
}
