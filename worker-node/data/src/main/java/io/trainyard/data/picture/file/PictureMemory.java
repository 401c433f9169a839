package io.trainyard.data.picture.file;

import io.trainyard.data.picture.file.PictureDecoder.Header;
import io.trainyard.system.converter.HeifFile;
import java.io.IOException;
import javax.imageio.ImageReader;

/**
 * Bounds the memory of all pictures that the threads of a process read, for datasets and
 * predictions together. A thread takes its share for decoding after that for the file, never
 * before.
 */
public final class PictureMemory {
  private static final long HEAP = Runtime.getRuntime().maxMemory();
  private static final MemoryBudget FILES = new MemoryBudget(HEAP / 8);
  static final MemoryBudget DECODING = new MemoryBudget(HEAP / 8 * 3);

  /** This budget counts pixels. It limits the memory of the converters and of their results. */
  private static final MemoryBudget CONVERTING = new MemoryBudget(50_000_000);

  /** A converter is a process, which takes memory however small the picture is. */
  private static final long MIN_CONVERTED_PIXELS = 6_000_000;

  /** The deepest pixel has four channels of 16 bits. */
  private static final int DEEPEST_PIXEL_BYTES = 8;

  /** A drawing is copied several times as floats. */
  private static final int DRAWING_PIXEL_BYTES = 36;

  /** Decoders keep a few whole lines, whatever they skip. */
  private static final int LINES = 3;

  private PictureMemory() {}

  public interface Source {
    byte[] read() throws IOException, UnreadablePictureException;
  }

  public interface Use<T> {
    T apply(byte[] file) throws UnreadablePictureException;
  }

  /** Reads a file of so many bytes as soon as there is room for it. */
  public static <T> T withFile(long bytes, Source source, Use<T> use)
      throws IOException, UnreadablePictureException {
    try (MemoryBudget.Share share = FILES.share()) {
      share.take(bytes);
      return use.apply(source.read());
    }
  }

  /** Converts HEIC and AVIF files before it uses them, which delays no other formats. */
  public static <T> T withConvertedFile(long bytes, Source source, Use<byte[]> convert, Use<T> use)
      throws IOException, UnreadablePictureException {
    long pixels;
    try (MemoryBudget.Share share = FILES.share()) {
      share.take(bytes);
      byte[] file = source.read();
      if (!HeifFile.matches(file)) {
        return use.apply(file);
      }
      // A file takes memory even if it is no good picture.
      pixels = Math.max(2L * file.length, HeifFile.read(file).map(HeifFile::pixels).orElse(0L));
    }
    try (MemoryBudget.Share share = CONVERTING.share()) {
      share.take(Math.max(MIN_CONVERTED_PIXELS, pixels));
      // The file is read again, so that waiting threads hold no memory.
      return use.apply(convert.apply(source.read()));
    }
  }

  /** Returns the bytes needed to decode every n-th pixel of a picture and to scale the result. */
  static long toDecode(
      PictureFormat format, byte[] file, ImageReader reader, int step, boolean drawing)
      throws IOException {
    Header header = new Header(reader.getHeight(0), reader.getWidth(0));
    long decoded = (header.rows() / step + 1L) * (header.columns() / step + 1L);
    long deepest = decoded * DEEPEST_PIXEL_BYTES;
    long decoder =
        switch (format) {
          // Several scans take native memory, which is less scarce, so a part of it counts.
          case JPEG ->
              decoded * RgbPixels.CHANNELS
                  + (JpegSegment.hasSeveralScans(file) ? 2 * header.pixels() : 0);
          case PNG, GIF -> deepest;
          case BMP -> deepest + file.length;
          case WEBP -> deepest + WebpMemoryLimit.MAX_BYTES;
          case TIFF ->
              decoded * PictureLimits.tiffPixelBytes(reader)
                  + 2 * (long) PictureLimits.tiffBlockBytes(reader);
        };
    return decoder
        + (long) LINES * header.columns() * DEEPEST_PIXEL_BYTES
        + decoded * (RgbPixels.CHANNELS + (drawing ? DRAWING_PIXEL_BYTES : 0));
  }
}
