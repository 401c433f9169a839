package io.trainyard.data.picture.file;

import com.drew.imaging.tiff.TiffProcessingException;
import java.io.IOException;
import java.util.Optional;

/**
 * Turns pictures upright. Cameras store pixels as the sensor saw them, and note in the EXIF data
 * how the camera was held: 1 upright, 3 upside down, 6 and 8 on its side, the others mirrored.
 */
final class ExifOrientation {
  private static final int UPRIGHT = 1;
  private static final int MAX = 8;

  private ExifOrientation() {}

  /** Returns the orientation, 1 to 8; 1 if the file does not have a valid one. */
  static int of(PictureFormat format, byte[] file) {
    try {
      Optional<Integer> start = ExifBlock.startIn(format, file);
      Optional<Integer> tag =
          start.isEmpty() ? Optional.empty() : OrientationTag.read(file, start.get());
      return tag.filter(value -> value >= UPRIGHT && value <= MAX).orElse(UPRIGHT);
    } catch (IOException | TiffProcessingException | RuntimeException e) {
      // Damaged EXIF data does not make the picture unreadable.
      return UPRIGHT;
    }
  }

  /** Whether width and height are swapped when the picture is turned upright. */
  static boolean isSideways(int orientation) {
    return orientation >= 5;
  }

  static RgbPixels upright(RgbPixels picture, int orientation) {
    if (orientation == UPRIGHT) {
      return picture;
    }
    boolean sideways = isSideways(orientation);
    boolean flipColumns = orientation == 2 || orientation == 3 || orientation >= 7;
    boolean flipRows = orientation == 3 || orientation == 4 || orientation == 6 || orientation == 7;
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
}
