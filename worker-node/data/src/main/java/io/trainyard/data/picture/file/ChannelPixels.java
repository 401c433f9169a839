package io.trainyard.data.picture.file;

import java.util.Arrays;

/** One channel of a picture, with values from 0 to 255, row by row. Nobody may change the array. */
@SuppressWarnings("ArrayRecordComponent")
public record ChannelPixels(int width, int height, float[] values) {
  public static final float WHITE = 255;

  /** The channel 0 (red), 1 (green) or 2 (blue) of a picture. */
  public static ChannelPixels of(RgbPixels picture, int channel) {
    float[] values = new float[picture.rows() * picture.columns()];
    for (int i = 0; i < values.length; i++) {
      values[i] = picture.rgb()[i * RgbPixels.CHANNELS + channel] & 0xFF;
    }
    return new ChannelPixels(picture.columns(), picture.rows(), values);
  }

  /** The brightness of a picture, with the weights of ITU-R BT.601 and without rounding. */
  public static ChannelPixels grey(RgbPixels picture) {
    float[] values = new float[picture.rows() * picture.columns()];
    for (int i = 0; i < values.length; i++) {
      int red = picture.rgb()[i * RgbPixels.CHANNELS] & 0xFF;
      int green = picture.rgb()[i * RgbPixels.CHANNELS + 1] & 0xFF;
      int blue = picture.rgb()[i * RgbPixels.CHANNELS + 2] & 0xFF;
      values[i] =
          red == green && green == blue ? red : 0.299f * red + 0.587f * green + 0.114f * blue;
    }
    return new ChannelPixels(picture.columns(), picture.rows(), values);
  }

  public float at(int x, int y) {
    return values[y * width + x];
  }

  public ChannelPixels inverted() {
    float[] other = new float[values.length];
    for (int i = 0; i < other.length; i++) {
      other[i] = WHITE - values[i];
    }
    return new ChannelPixels(width, height, other);
  }

  /** Returns the sorted values of the border pixels, which show the paper of a drawing. */
  public float[] borderValues() {
    float[] frame = new float[2 * (width + height)];
    int n = 0;
    for (int x = 0; x < width; x++) {
      frame[n++] = at(x, 0);
      frame[n++] = at(x, height - 1);
    }
    for (int y = 0; y < height; y++) {
      frame[n++] = at(0, y);
      frame[n++] = at(width - 1, y);
    }
    Arrays.sort(frame);
    return frame;
  }

  public float borderMedian() {
    float[] border = borderValues();
    return border[border.length / 2];
  }

  public boolean hasLightBorder() {
    return borderMedian() > WHITE / 2;
  }

  public float brightest() {
    float most = 0;
    for (float value : values) {
      most = Math.max(most, value);
    }
    return most;
  }

  public ChannelPixels crop(int x, int y, int partWidth, int partHeight) {
    float[] part = new float[partWidth * partHeight];
    for (int row = 0; row < partHeight; row++) {
      System.arraycopy(values, (y + row) * width + x, part, row * partWidth, partWidth);
    }
    return new ChannelPixels(partWidth, partHeight, part);
  }

  /** Places the channel on a uniform background of a larger size. */
  public ChannelPixels placed(int columns, int rows, int x, int y, float background) {
    float[] whole = new float[columns * rows];
    Arrays.fill(whole, background);
    for (int row = 0; row < height; row++) {
      System.arraycopy(values, row * width, whole, (y + row) * columns + x, width);
    }
    return new ChannelPixels(columns, rows, whole);
  }

  /** Rounds the values into one channel of an item of the same size. */
  public void writeTo(byte[] item, int channel) {
    int channels = item.length / values.length;
    for (int i = 0; i < values.length; i++) {
      item[i * channels + channel] = (byte) Math.round(Math.max(0, Math.min(WHITE, values[i])));
    }
  }

  /** Scales the channel; each new pixel is the mean of the area that it covers. */
  public ChannelPixels scaled(int newWidth, int newHeight) {
    return scaledHorizontally(newWidth).transposed().scaledHorizontally(newHeight).transposed();
  }

  private ChannelPixels transposed() {
    float[] turned = new float[values.length];
    for (int y = 0; y < height; y++) {
      for (int x = 0; x < width; x++) {
        turned[x * height + y] = at(x, y);
      }
    }
    return new ChannelPixels(/* width= */ height, /* height= */ width, turned);
  }

  private ChannelPixels scaledHorizontally(int newWidth) {
    float[] scaled = new float[newWidth * height];
    double step = (double) width / newWidth;
    for (int x = 0; x < newWidth; x++) {
      double from = x * step;
      double to = Math.min(width, from + step);
      for (int y = 0; y < height; y++) {
        scaled[y * newWidth + x] = mean(y, from, to);
      }
    }
    return new ChannelPixels(newWidth, height, scaled);
  }

  private float mean(int y, double from, double to) {
    double sum = 0;
    int last = Math.min(width - 1, (int) Math.ceil(to) - 1);
    for (int x = (int) from; x <= last; x++) {
      sum += at(x, y) * (Math.min(to, x + 1) - Math.max(from, x));
    }
    return (float) (sum / (to - from));
  }
}
