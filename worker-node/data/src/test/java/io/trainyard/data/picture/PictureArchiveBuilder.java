package io.trainyard.data.picture;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.imageio.ImageIO;

/** Builds zip archives of generated pictures. */
public final class PictureArchiveBuilder {
  private final Map<String, byte[]> entries = new LinkedHashMap<>();

  public static byte[] png(BufferedImage image) {
    return encoded("png", image);
  }

  public static byte[] jpeg(BufferedImage image) {
    return encoded("jpeg", image);
  }

  /** Adds EXIF data with the orientation of the camera to a JPEG. */
  public static byte[] withOrientation(byte[] jpeg, int orientation) {
    ByteBuffer file = ByteBuffer.allocate(jpeg.length + 36);
    file.put(jpeg, 0, 2).putShort((short) 0xFFE1).putShort((short) 34);
    file.put("Exif\0\0MM\0*".getBytes(StandardCharsets.US_ASCII)).putInt(8).putShort((short) 1);
    file.putShort((short) 0x112).putShort((short) 3).putInt(1).putShort((short) orientation);
    return file.putShort((short) 0).putInt(0).put(jpeg, 2, jpeg.length - 2).array();
  }

  public static BufferedImage plain(int rows, int columns, Color colour) {
    return plain(rows, columns, BufferedImage.TYPE_INT_RGB, colour);
  }

  public static BufferedImage plain(int rows, int columns, int type, Color colour) {
    BufferedImage image = new BufferedImage(columns, rows, type);
    Graphics2D pen = image.createGraphics();
    pen.setColor(colour);
    pen.fillRect(0, 0, columns, rows);
    pen.dispose();
    return image;
  }

  public PictureArchiveBuilder add(String path, byte[] file) {
    entries.put(path, file);
    return this;
  }

  /** Adds pictures of a class, each with a slightly different colour. */
  PictureArchiveBuilder some(String folder, int count, Color colour) {
    for (int i = 0; i < count; i++) {
      Color shade = new Color(colour.getRed(), colour.getGreen(), Math.min(255, i));
      add(folder + "/" + i + ".png", png(plain(8, 8, shade)));
    }
    return this;
  }

  /** A copy without the entries whose path contains a text; with all of them if it is empty. */
  PictureArchiveBuilder without(String text) {
    PictureArchiveBuilder others = new PictureArchiveBuilder();
    entries.forEach((path, file) -> {
      if (text.isEmpty() || !path.contains(text)) {
        others.add(path, file);
      }
    });
    return others;
  }

  public byte[] zip() {
    return zip(StandardCharsets.UTF_8);
  }

  public byte[] zip(Charset names) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes, names)) {
      for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
        zip.putNextEntry(new ZipEntry(entry.getKey()));
        zip.write(entry.getValue());
        zip.closeEntry();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  Path write(Path file) throws IOException {
    return Files.write(file, zip());
  }

  public static byte[] encoded(String format, BufferedImage image) {
    try {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      if (!ImageIO.write(image, format, out)) {
        throw new IllegalArgumentException("no " + format + " of this picture");
      }
      return out.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
