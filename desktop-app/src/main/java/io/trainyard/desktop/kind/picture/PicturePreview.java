package io.trainyard.desktop.kind.picture;

import io.trainyard.contract.model.PictureUse;
import io.trainyard.system.converter.HeifConverter;
import io.trainyard.system.converter.HeifFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import javafx.scene.image.Image;
import javafx.scene.image.WritableImage;

/** Makes a small, upright image of a picture file. JavaFX knows neither HEIC nor EXIF. Blocking. */
public final class PicturePreview {
  private static final int EXIF_WITHIN = 1 << 16;
  private static final short ORIENTATION = 0x112;
  private static final int TAG_BYTES = 12;

  private PicturePreview() {}

  /** Like {@link #of(byte[], double)}, and also empty for a file that is too large. */
  public static Optional<Image> of(Path file, double side) throws IOException {
    return Files.size(file) > PictureUse.MAX_STORED_FILE_BYTES
        ? Optional.empty()
        : of(Files.readAllBytes(file), side);
  }

  /** Returns nothing if this computer cannot show the file. The master may still read it. */
  public static Optional<Image> of(byte[] file, double side) throws IOException {
    Optional<HeifFile> heif = HeifFile.matches(file) ? HeifFile.read(file) : Optional.empty();
    byte[] plain =
        heif.isPresent()
                && HeifConverter.INSTALLED.convert(heif.get())
                    instanceof HeifConverter.Result.Converted converted
            ? converted.file()
            : file;
    Image image = new Image(new ByteArrayInputStream(plain), side, side, true, true);
    return image.isError() ? Optional.empty() : Optional.of(upright(image, orientation(plain)));
  }

  /** The EXIF orientation of a JPEG, or 1 for upright. */
  private static int orientation(byte[] file) {
    String start =
        new String(file, 0, Math.min(file.length, EXIF_WITHIN), StandardCharsets.ISO_8859_1);
    int exif = start.indexOf("Exif\0\0");
    if (exif < 0) {
      return 1;
    }
    ByteBuffer tags = ByteBuffer.wrap(file).position(exif + 6).slice();
    try {
      tags.order(tags.get(0) == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
      int first = tags.getInt(4) + 2;
      for (int at = first; at < first + TAG_BYTES * tags.getShort(first - 2); at += TAG_BYTES) {
        if (tags.getShort(at) == ORIENTATION) {
          return tags.getShort(at + 8);
        }
      }
      return 1;
    } catch (IndexOutOfBoundsException e) {
      return 1; // damaged EXIF data does not make the picture unreadable
    }
  }

  private static Image upright(Image image, int orientation) {
    if (orientation < 2 || orientation > 8) {
      return image;
    }
    int width = (int) image.getWidth();
    int height = (int) image.getHeight();
    boolean sideways = orientation >= 5;
    boolean flipsRows = Set.of(3, 4, 6, 7).contains(orientation);
    boolean flipsColumns = Set.of(2, 3, 7, 8).contains(orientation);
    WritableImage turned = new WritableImage(sideways ? height : width, sideways ? width : height);
    for (int y = 0; y < height; y++) {
      int row = flipsRows ? height - 1 - y : y;
      for (int x = 0; x < width; x++) {
        int column = flipsColumns ? width - 1 - x : x;
        turned
            .getPixelWriter()
            .setArgb(
                sideways ? row : column,
                sideways ? column : row,
                image.getPixelReader().getArgb(x, y));
      }
    }
    return turned;
  }
}
