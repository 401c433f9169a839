package io.trainyard.data.picture.file;

import java.awt.color.ColorSpace;
import java.awt.image.BufferedImage;
import java.awt.image.DataBufferByte;
import java.awt.image.IndexColorModel;
import java.awt.image.Raster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import javax.imageio.ImageIO;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/**
 * A picture as red, green and blue bytes, row by row, without transparency. Thread-safe as long as
 * nobody changes the array, which is not copied.
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record RgbPixels(int rows, int columns, byte[] rgb) {
  public static final int CHANNELS = 3;
  private static final int WHITE = 255;
  private static final int BYTE_BITS = 8;
  private static final int MAX_BITS = 16;

  /**
   * @throws UnreadablePictureException if its colours have more than 16 bits
   * @param contrast whether a light drawing on a transparent background gets a black one; all other
   *     transparent pixels are put on white
   */
  static RgbPixels of(BufferedImage image, boolean contrast) throws UnreadablePictureException {
    int bits = image.getSampleModel().getSampleSize(0);
    if (bits > MAX_BITS) {
      throw new UnreadablePictureException(
          "has colours of " + bits + " bits: export it with 8 bits for each channel");
    }
    byte[] rgb = new byte[image.getWidth() * image.getHeight() * CHANNELS];
    int background = contrast && isLightOnTransparent(image) ? 0 : WHITE;
    if (image.getColorModel().getColorSpace().getType() == ColorSpace.TYPE_CMYK) {
      inksInto(image, rgb);
    } else if (isGrey(image)) {
      greyInto(image, rgb, background);
    } else if (isPlainBgr(image)) {
      bgrInto(((DataBufferByte) image.getRaster().getDataBuffer()).getData(), rgb);
    } else {
      colourInto(image, rgb, background);
    }
    return new RgbPixels(image.getHeight(), image.getWidth(), rgb);
  }

  private static boolean isLightOnTransparent(BufferedImage image) {
    if (!image.getColorModel().hasAlpha()) {
      return false;
    }
    long light = 0;
    long opacity = 0;
    boolean transparent = false;
    int[] line = new int[image.getWidth()];
    for (int row = 0; row < image.getHeight(); row++) {
      image.getRGB(0, row, line.length, 1, line, 0, line.length);
      for (int argb : line) {
        int alpha = argb >>> 24;
        light += (long) alpha * (argb >> 8 & 0xFF);
        opacity += alpha;
        transparent |= alpha < WHITE / 2;
      }
    }
    return transparent && opacity > 0 && light / opacity > WHITE / 2;
  }

  public int value(int row, int column, int channel) {
    return rgb[(row * columns + column) * CHANNELS + channel] & 0xFF;
  }

  public boolean isColoured() {
    for (int i = 0; i < rgb.length; i += CHANNELS) {
      if (rgb[i] != rgb[i + 1] || rgb[i] != rgb[i + 2]) {
        return true;
      }
    }
    return false;
  }

  /** Returns the brightness of each pixel (ITU-R BT.601). */
  public byte[] grey() {
    byte[] grey = new byte[rows * columns];
    for (int i = 0; i < grey.length; i++) {
      int red = rgb[i * CHANNELS] & 0xFF;
      int green = rgb[i * CHANNELS + 1] & 0xFF;
      int blue = rgb[i * CHANNELS + 2] & 0xFF;
      grey[i] = (byte) ((299 * red + 587 * green + 114 * blue + 500) / 1000);
    }
    return grey;
  }

  public byte[] toPng() throws IOException {
    BufferedImage image = new BufferedImage(columns, rows, BufferedImage.TYPE_3BYTE_BGR);
    image.getRaster().setDataElements(0, 0, columns, rows, rgb);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    // By default, ImageIO would create a temporary file for each picture.
    try (ImageOutputStream png = new MemoryCacheImageOutputStream(out)) {
      ImageIO.write(image, "png", png);
    }
    return out.toByteArray();
  }

  /** Returns a picture of the given size with this one in its middle. */
  public RgbPixels centredIn(int newRows, int newColumns) {
    byte[] whole = new byte[newRows * newColumns * CHANNELS];
    byte[] border = borderColour();
    for (int i = 0; i < whole.length; i++) {
      whole[i] = border[i % CHANNELS];
    }
    int top = (newRows - rows) / 2;
    int left = (newColumns - columns) / 2;
    for (int row = 0; row < rows; row++) {
      int to = ((top + row) * newColumns + left) * CHANNELS;
      System.arraycopy(rgb, row * columns * CHANNELS, whole, to, columns * CHANNELS);
    }
    return new RgbPixels(newRows, newColumns, whole);
  }

  private byte[] borderColour() {
    byte[] colour = new byte[CHANNELS];
    for (int channel = 0; channel < CHANNELS; channel++) {
      colour[channel] = (byte) ChannelPixels.of(this, channel).borderMedian();
    }
    return colour;
  }

  /** Grey values must be read raw, because Java treats them as linear light and brightens them. */
  private static boolean isGrey(BufferedImage image) {
    return image.getRaster().getNumBands() <= 2
        && !(image.getColorModel() instanceof IndexColorModel);
  }

  private static void greyInto(BufferedImage image, byte[] rgb, int background) {
    Raster raster = image.getRaster();
    boolean alpha = raster.getNumBands() == 2;
    int bits = raster.getSampleModel().getSampleSize(0);
    int[] line = new int[image.getWidth() * raster.getNumBands()];
    int at = 0;
    for (int row = 0; row < image.getHeight(); row++) {
      raster.getPixels(raster.getMinX(), raster.getMinY() + row, image.getWidth(), 1, line);
      for (int column = 0; column < image.getWidth(); column++) {
        int value = toByte(line[alpha ? 2 * column : column], bits);
        int shown = alpha ? over(value, toByte(line[2 * column + 1], bits), background) : value;
        rgb[at++] = (byte) shown;
        rgb[at++] = (byte) shown;
        rgb[at++] = (byte) shown;
      }
    }
  }

  /**
   * Nearly all photos are decoded to this type, which is copied many times faster than through its
   * colour model.
   */
  private static boolean isPlainBgr(BufferedImage image) {
    return image.getType() == BufferedImage.TYPE_3BYTE_BGR
        && image.getRaster().getDataBuffer().getSize()
            == image.getWidth() * image.getHeight() * CHANNELS;
  }

  private static void bgrInto(byte[] bgr, byte[] rgb) {
    for (int at = 0; at < rgb.length; at += CHANNELS) {
      rgb[at] = bgr[at + 2];
      rgb[at + 1] = bgr[at + 1];
      rgb[at + 2] = bgr[at];
    }
  }

  private static void colourInto(BufferedImage image, byte[] rgb, int background) {
    int[] line = new int[image.getWidth()];
    int at = 0;
    for (int row = 0; row < image.getHeight(); row++) {
      image.getRGB(0, row, line.length, 1, line, 0, line.length);
      for (int argb : line) {
        int alpha = argb >>> 24;
        rgb[at++] = (byte) over(argb >> 16 & 0xFF, alpha, background);
        rgb[at++] = (byte) over(argb >> 8 & 0xFF, alpha, background);
        rgb[at++] = (byte) over(argb & 0xFF, alpha, background);
      }
    }
  }

  /**
   * Converts cyan, magenta, yellow and black in the simplest way, as Pillow does, because Java's
   * conversion gives much paler colours.
   */
  private static void inksInto(BufferedImage image, byte[] rgb) {
    Raster raster = image.getRaster();
    int bands = raster.getNumBands();
    int bits = raster.getSampleModel().getSampleSize(0);
    int[] line = new int[image.getWidth() * bands];
    int at = 0;
    for (int row = 0; row < image.getHeight(); row++) {
      raster.getPixels(raster.getMinX(), raster.getMinY() + row, image.getWidth(), 1, line);
      for (int first = 0; first < line.length; first += bands) {
        int light = WHITE - toByte(line[first + CHANNELS], bits);
        for (int channel = 0; channel < CHANNELS; channel++) {
          rgb[at++] = (byte) over(0, toByte(line[first + channel], bits), light);
        }
      }
    }
  }

  private static int toByte(int value, int bits) {
    return bits == BYTE_BITS ? value : (int) Math.round(value * 255.0 / ((1L << bits) - 1));
  }

  private static int over(int value, int alpha, int background) {
    return (value * alpha + background * (255 - alpha) + 127) / 255;
  }
}
