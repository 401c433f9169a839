package io.trainyard.data.picture.file;

import com.drew.imaging.tiff.TiffProcessingException;
import com.drew.imaging.tiff.TiffReader;
import com.drew.lang.ByteArrayReader;
import com.drew.lang.RandomAccessReader;
import com.drew.metadata.Metadata;
import com.drew.metadata.exif.ExifIFD0Directory;
import com.drew.metadata.exif.ExifTiffHandler;
import io.trainyard.contract.detection.BoundingBox;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;

/**
 * Turns pictures upright. Cameras store pixels as the sensor saw them, and note in the EXIF data
 * how the camera was held: 1 upright, 3 upside down, 6 and 8 on its side, the others mirrored.
 */
public final class ExifOrientation {
  public static final int UPRIGHT = 1;
  private static final int MAX = 8;
  private static final int APP1 = 0xE1;

  /** "Exif" and two zeros, which stand before the block in a JPEG. */
  private static final int PREFIX_BYTES = 6;

  private static final int EXIF = 0x45786966;
  private static final int PNG_CHUNK = 0x65584966;

  private ExifOrientation() {}

  public static int of(byte[] file) {
    return PictureFormat.of(file).map(format -> of(format, file)).orElse(UPRIGHT);
  }

  /** Returns the orientation, 1 to 8; 1 if the file does not have a valid one. */
  static int of(PictureFormat format, byte[] file) {
    try {
      Optional<Integer> start = exifStart(format, file);
      Optional<Integer> tag =
          start.isEmpty() ? Optional.empty() : OrientationTag.read(file, start.get());
      return tag.filter(value -> value >= UPRIGHT && value <= MAX).orElse(UPRIGHT);
    } catch (IOException | TiffProcessingException | RuntimeException e) {
      // Damaged EXIF data does not make the picture unreadable.
      return UPRIGHT;
    }
  }

  /** Returns whether width and height are swapped when the picture is turned upright. */
  public static boolean isSideways(int orientation) {
    return orientation >= 5;
  }

  private static boolean flipsColumns(int orientation) {
    return orientation == 2 || orientation == 3 || orientation >= 7;
  }

  private static boolean flipsRows(int orientation) {
    return orientation == 3 || orientation == 4 || orientation == 6 || orientation == 7;
  }

  /** Converts a box from fractions of the stored picture to fractions of the upright one. */
  public static BoundingBox upright(BoundingBox box, int orientation) {
    double x = flipsColumns(orientation) ? 1 - box.xmax() : box.xmin();
    double y = flipsRows(orientation) ? 1 - box.ymax() : box.ymin();
    return isSideways(orientation)
        ? new BoundingBox(y, x, y + box.height(), x + box.width())
        : new BoundingBox(x, y, x + box.width(), y + box.height());
  }

  static RgbPixels upright(RgbPixels picture, int orientation) {
    if (orientation == UPRIGHT) {
      return picture;
    }
    boolean sideways = isSideways(orientation);
    boolean flipColumns = flipsColumns(orientation);
    boolean flipRows = flipsRows(orientation);
    int rows = sideways ? picture.columns() : picture.rows();
    int columns = sideways ? picture.rows() : picture.columns();
    byte[] turned = new byte[picture.rgb().length];
    int at = 0;
    for (int row = 0; row < rows; row++) {
      for (int column = 0; column < columns; column++) {
        int fromRow = sideways ? column : row;
        int fromColumn = sideways ? row : column;
        int pixel =
            (flipRows ? picture.rows() - 1 - fromRow : fromRow) * picture.columns()
                + (flipColumns ? picture.columns() - 1 - fromColumn : fromColumn);
        for (int channel = 0; channel < RgbPixels.CHANNELS; channel++) {
          turned[at++] = picture.rgb()[pixel * RgbPixels.CHANNELS + channel];
        }
      }
    }
    return new RgbPixels(rows, columns, turned);
  }

  /**
   * Finds where the EXIF data starts. The library's readers of whole files are not used, because
   * they also unpack other metadata, without a limit.
   */
  private static Optional<Integer> exifStart(PictureFormat format, byte[] file) {
    ByteBuffer bytes = ByteBuffer.wrap(file);
    return switch (format) {
      case JPEG ->
          JpegSegment.in(file)
              .takeWhile(segment -> !segment.pixelsBegun())
              .filter(segment -> segment.marker() == APP1 && bytes.getInt(segment.start()) == EXIF)
              .findFirst()
              .map(segment -> segment.start() + PREFIX_BYTES);
      case WEBP ->
          WebpChunk.in(file).stream()
              .filter(chunk -> chunk.name().equals("EXIF"))
              .findFirst()
              .map(chunk ->
                  chunk.start() + (bytes.getInt(chunk.start()) == EXIF ? PREFIX_BYTES : 0));
      case PNG -> exifStartInPng(bytes);
      case TIFF -> Optional.of(0);
      case GIF, BMP -> Optional.empty();
    };
  }

  private static Optional<Integer> exifStartInPng(ByteBuffer file) {
    int at = Long.BYTES;
    while (at + Long.BYTES < file.limit() && file.getInt(at + 4) != PictureLimits.PNG_END) {
      if (file.getInt(at + 4) == PNG_CHUNK) {
        return Optional.of(at + Long.BYTES);
      }
      at += PictureLimits.PNG_CHUNK_OVERHEAD + file.getInt(at);
    }
    return Optional.empty();
  }

  /**
   * Lets the library read one tag of the first directory. By default it reads them all, and tags
   * that share their values can make a small file take gigabytes.
   */
  private static final class OrientationTag extends ExifTiffHandler {
    private static final int ID = ExifIFD0Directory.TAG_ORIENTATION;

    private OrientationTag(Metadata into, int start) {
      super(into, null, start);
    }

    static Optional<Integer> read(byte[] file, int start)
        throws IOException, TiffProcessingException {
      Metadata tags = new Metadata();
      new TiffReader()
          .processTiff(new ByteArrayReader(file), new OrientationTag(tags, start), start);
      return Optional.ofNullable(tags.getFirstDirectoryOfType(ExifIFD0Directory.class))
          .map(directory -> directory.getInteger(ID));
    }

    /** Returns true to skip a tag. */
    @Override
    public boolean customProcessTag(
        int at, Set<Integer> visited, int start, RandomAccessReader file, int id, int bytes) {
      return id != ID || bytes > Integer.BYTES;
    }

    @Override
    public boolean tryEnterSubIfd(int id) {
      return false;
    }

    @Override
    public boolean hasFollowerIfd() {
      return false;
    }
  }
}
