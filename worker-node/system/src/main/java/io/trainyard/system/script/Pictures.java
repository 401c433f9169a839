package io.trainyard.system.script;

import io.trainyard.contract.script.ScriptLimits;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.MemoryCacheImageInputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/** Checks the pictures of scripts against {@link ScriptLimits}, and scales larger ones down. */
public final class Pictures {
  /** Larger pictures are not even decoded. */
  static final long MAX_SOURCE_PIXELS = 100_000_000;

  private static final double SHRINKING = 0.7;

  private interface Reading<T> {
    T from(ImageReader reader) throws IOException;
  }

  private Pictures() {}

  /** Whether this is a PNG, JPEG or GIF file within the limits. Decodes no pixels. */
  public static boolean fits(byte[] file) {
    return file.length <= ScriptLimits.MAX_PICTURE_BYTES
        && read(file, reader -> hasFewPixels(file, reader)).orElse(false);
  }

  /**
   * Returns the file itself if it {@link #fits}, or else a smaller copy of its first frame. Returns
   * empty for another format, a damaged file, or more than {@link #MAX_SOURCE_PIXELS}.
   */
  public static Optional<byte[]> fitted(byte[] file) {
    return fits(file) ? Optional.of(file) : read(file, Pictures::shrunk);
  }

  private static boolean hasFewPixels(byte[] file, ImageReader reader) throws IOException {
    long width = 0;
    long height = 0;
    int frames = 1;
    if (file[0] == 'G') {
      // A viewer draws each frame of a GIF on a canvas of the size in the header.
      ByteBuffer header = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
      width = header.getChar(6);
      height = header.getChar(8);
      frames = Math.max(1, reader.getNumImages(true));
    }
    for (int frame = 0; frame < frames; frame++) {
      width = Math.max(width, reader.getWidth(frame));
      height = Math.max(height, reader.getHeight(frame));
    }
    return Math.max(width, height) <= ScriptLimits.MAX_PICTURE_SIDE
        && width * height * frames <= ScriptLimits.MAX_ANIMATION_PIXELS;
  }

  private static byte[] shrunk(ImageReader reader) throws IOException {
    // Drawing would otherwise connect to the display.
    System.getProperties().putIfAbsent("java.awt.headless", "true");
    if ((long) reader.getWidth(0) * reader.getHeight(0) > MAX_SOURCE_PIXELS) {
      throw new IOException("too many pixels");
    }
    int side = Math.max(reader.getWidth(0), reader.getHeight(0));
    int every = Math.ceilDiv(side, ScriptLimits.MAX_PICTURE_SIDE);
    ImageReadParam sparse = reader.getDefaultReadParam();
    sparse.setSourceSubsampling(every, every, 0, 0);
    BufferedImage picture = scaled(reader.read(0, sparse), 1);
    byte[] file = encoded(picture, "png");
    while (file.length > ScriptLimits.MAX_PICTURE_BYTES) {
      file = encoded(picture, "jpeg");
      picture = scaled(picture, SHRINKING);
    }
    return file;
  }

  private static BufferedImage scaled(BufferedImage picture, double factor) {
    int width = (int) Math.ceil(picture.getWidth() * factor);
    int height = (int) Math.ceil(picture.getHeight() * factor);
    BufferedImage scaled = new BufferedImage(width, height, BufferedImage.TYPE_3BYTE_BGR);
    Graphics2D graphics = scaled.createGraphics();
    graphics.setRenderingHint(
        RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_BILINEAR);
    graphics.drawImage(picture, 0, 0, width, height, Color.WHITE, null);
    graphics.dispose();
    return scaled;
  }

  private static byte[] encoded(BufferedImage picture, String format) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (var out = new MemoryCacheImageOutputStream(file)) {
      ImageIO.write(picture, format, out);
    }
    return file.toByteArray();
  }

  private static <T> Optional<T> read(byte[] file, Reading<T> reading) {
    try (var in = new MemoryCacheImageInputStream(new ByteArrayInputStream(file))) {
      for (String format : List.of("png", "jpeg", "gif")) {
        ImageReader reader = ImageIO.getImageReadersByFormatName(format).next();
        try {
          if (reader.getOriginatingProvider().canDecodeInput(in)) {
            reader.setInput(in, false, true);
            return Optional.of(reading.from(reader));
          }
        } finally {
          reader.dispose();
        }
      }
      return Optional.empty();
    } catch (IOException | RuntimeException e) {
      // ImageIO's decoders throw all kinds of exceptions for damaged files.
      return Optional.empty();
    }
  }
}
