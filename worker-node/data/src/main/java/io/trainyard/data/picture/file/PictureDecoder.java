package io.trainyard.data.picture.file;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.converter.HeifConverter;
import io.trainyard.system.converter.HeifFile;
import java.awt.image.BufferedImage;
import java.awt.image.WritableRaster;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;

/**
 * Decodes picture files from outside, for datasets and predictions alike, with limited memory. The
 * header is checked before any pixel is decoded, and of large pictures only every n-th pixel is.
 */
public final class PictureDecoder {
  private static final long MAX_DECODED_PIXELS = 4_000_000;

  /** Drawings may be decoded at a reduced size, down to this many pixels a side. */
  private static final int MAX_DRAWING_SIDE = 1024;

  private static final int DEEP_BITS = 16;
  private static final int DEEP_WHITE = (1 << DEEP_BITS) - 1;

  private PictureDecoder() {}

  public record Header(int rows, int columns) {
    public long pixels() {
      return (long) rows * columns;
    }
  }

  public interface HeaderCheck {
    HeaderCheck NONE = header -> {};

    void check(Header header) throws UnreadablePictureException;
  }

  /**
   * Decodes a file as soon as other threads leave enough memory, and keeps that until the picture
   * is reduced to something small.
   *
   * @param preparation decides on orientation, background and brightness
   * @throws UnreadablePictureException if it is not a supported picture
   */
  public static <T> T decode(
      byte[] given,
      PicturePreparation preparation,
      HeaderCheck headerCheck,
      Function<DecodedPicture, T> reduce)
      throws UnreadablePictureException {
    try (MemoryBudget.Share memory = PictureMemory.DECODING.share()) {
      return reduce.apply(decodeWithin(memory, given, preparation, headerCheck));
    }
  }

  private static DecodedPicture decodeWithin(
      MemoryBudget.Share memory,
      byte[] given,
      PicturePreparation preparation,
      HeaderCheck headerCheck)
      throws UnreadablePictureException {
    byte[] file = HeifPictures.convert(given, HeifConverter.INSTALLED);
    PictureFormat format = format(file);
    try {
      PictureLimits.checkStructure(format, file);
      return decode(format, file, preparation, headerCheck, memory);
    } catch (UnreadablePictureException | TrainyardException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      // ImageIO's decoders throw all kinds of exceptions for damaged files.
      throw new UnreadablePictureException(e);
    } catch (LinkageError e) {
      throw new UnreadablePictureException(
          "cannot be decoded, because this Java lacks a system library for " + format, e);
    }
  }

  /** Returns the size of a picture after it is turned upright, without decoding it. */
  public static Header readHeader(byte[] file) throws UnreadablePictureException {
    if (HeifFile.matches(file)) {
      HeifFile header = HeifPictures.header(file);
      return new Header((int) header.rows(), (int) header.columns());
    }
    PictureFormat format = format(file);
    ImageReader reader = null;
    try {
      PictureLimits.checkStructure(format, file);
      reader = format.reader();
      reader.setInput(new PictureInput(format, file), true, true);
      int height = reader.getHeight(0);
      int width = reader.getWidth(0);
      boolean sideways = ExifOrientation.isSideways(ExifOrientation.of(format, file));
      return new Header(sideways ? width : height, sideways ? height : width);
    } catch (IOException | RuntimeException | LinkageError e) {
      throw new UnreadablePictureException(e);
    } finally {
      if (reader != null) {
        reader.dispose();
      }
    }
  }

  /** Returns whether a file is neither a picture nor of another known format. */
  public static boolean isUnknown(byte[] file) {
    return PictureFormat.of(file).isEmpty()
        && !HeifFile.matches(file)
        && ForeignFormat.of(file).isEmpty();
  }

  private static DecodedPicture decode(
      PictureFormat format,
      byte[] file,
      PicturePreparation preparation,
      HeaderCheck headerCheck,
      MemoryBudget.Share memory)
      throws IOException, UnreadablePictureException {
    ImageReader reader = format.reader();
    // Java's decoder fills the missing part of a JPEG with grey, and only warns about it.
    AtomicBoolean cutOff = new AtomicBoolean();
    try (ImageInputStream in = new PictureInput(format, file)) {
      reader.addIIOReadWarningListener((source, warning) -> {
        if (warning.contains("premature end of data segment")) {
          cutOff.set(true);
        }
      });
      reader.setInput(in, true, true);
      Header header = new Header(reader.getHeight(0), reader.getWidth(0));
      PictureLimits.checkSize(format, file, header.columns(), header.rows());
      headerCheck.check(header);
      int step = step(header, preparation.fit());
      memory.take(
          PictureMemory.toDecode(format, file, reader, step, preparation.fit() == Fit.DRAWING));
      BufferedImage image = read(reader, step);
      if (cutOff.get()) {
        throw new UnreadablePictureException(ImportNote.FAULT_CUT_OFF);
      }
      boolean turns = preparation.fit() != Fit.STRETCH;
      return convert(image, header, preparation, turns ? ExifOrientation.of(format, file) : 1);
    } finally {
      reader.dispose();
    }
  }

  private static PictureFormat format(byte[] file) throws UnreadablePictureException {
    if (file.length == 0) {
      throw new UnreadablePictureException(ImportNote.FAULT_EMPTY);
    }
    return PictureFormat.of(file)
        .orElseThrow(() ->
            ForeignFormat.of(file)
                .map(other -> new UnreadablePictureException(other.words()))
                .orElseGet(() -> new UnreadablePictureException(ImportNote.FAULT_NO_PICTURE)));
  }

  private static int step(Header header, Fit fit) {
    return fit == Fit.DRAWING
        ? Math.max(1, Math.max(header.rows(), header.columns()) / MAX_DRAWING_SIDE)
        : (int) Math.ceil(Math.sqrt((double) header.pixels() / MAX_DECODED_PIXELS));
  }

  private static BufferedImage read(ImageReader reader, int step) throws IOException {
    ImageReadParam param = reader.getDefaultReadParam();
    if (step > 1) {
      param.setSourceSubsampling(step, step, 0, 0);
    }
    return reader.read(0, param);
  }

  private static DecodedPicture convert(
      BufferedImage image, Header header, PicturePreparation preparation, int orientation)
      throws UnreadablePictureException {
    int brightest = brightest(image);
    Integer white = preparation.white();
    if (white != null) {
      brighten(image, white);
    }
    RgbPixels pixels = RgbPixels.of(image, preparation.fit() == Fit.DRAWING);
    boolean sideways = ExifOrientation.isSideways(orientation);
    return new DecodedPicture(
        ExifOrientation.upright(pixels, orientation),
        sideways ? header.rows() : header.columns(),
        sideways ? header.columns() : header.rows(),
        brightest);
  }

  /** The largest value of a colour; 0 if the picture does not have 16 bits. */
  private static int brightest(BufferedImage image) {
    int brightest = 0;
    int[] line = new int[image.getWidth()];
    for (int band = 0; band < deepBands(image); band++) {
      for (int row = 0; row < image.getHeight(); row++) {
        image.getRaster().getSamples(0, row, line.length, 1, band, line);
        brightest = Math.max(brightest, Arrays.stream(line).max().orElse(0));
      }
    }
    return brightest;
  }

  /**
   * Scales a picture with 16 bits per channel in place, so that the given value and all above it
   * become white. Many cameras and scanners use only 10 to 14 of the bits.
   */
  private static void brighten(BufferedImage image, int white) {
    WritableRaster raster = image.getRaster();
    int[] line = new int[image.getWidth()];
    for (int band = 0; band < deepBands(image); band++) {
      for (int row = 0; row < image.getHeight(); row++) {
        raster.getSamples(0, row, line.length, 1, band, line);
        Arrays.setAll(line, i -> (int) Math.min(DEEP_WHITE, (long) line[i] * DEEP_WHITE / white));
        raster.setSamples(0, row, line.length, 1, band, line);
      }
    }
  }

  /** Counts the colour bands of a picture with 16 bits per channel; 0 for other pictures. */
  private static int deepBands(BufferedImage image) {
    int colours = image.getColorModel().getNumColorComponents();
    boolean deep = image.getSampleModel().getSampleSize(0) == DEEP_BITS;
    return deep && image.getRaster().getNumBands() >= colours ? colours : 0;
  }
}
