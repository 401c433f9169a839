package io.trainyard.system.converter;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;

/** A HEIC or AVIF file, and what its header says about its main picture. Immutable. */
public final class HeifFile {
  private static final int BRAND_END = 12;

  private final byte[] file;
  private final long mainItem;
  private long columns;
  private long rows;
  private long pixels;
  private boolean transparent;
  private boolean avif;

  private HeifFile(byte[] file) {
    this.file = file;
    Box meta = meta(file);
    Box main = meta.child(Box.FLAGS, "pitm");
    mainItem = main.number(Box.FLAGS, main.version() == 0 ? 2 : 4);
    Box properties = meta.child(Box.FLAGS, "iprp");
    List<Box> all = properties.child(0, "ipco").children(0);
    all.forEach(this::readOfAnyPicture);
    placesOfMain(properties.child(0, "ipma")).forEach(at -> readOfMain(all.get(at)));
  }

  /** Returns whether a file begins like a HEIC or AVIF picture, whatever its name. */
  public static boolean matches(byte[] file) {
    return new String(file, 0, Math.min(BRAND_END, file.length), StandardCharsets.ISO_8859_1)
        .matches("(?s).{4}ftyp(hei|hev|avi|mif|msf|mia).");
  }

  /** Returns empty if the header is damaged. The array is not copied. */
  public static Optional<HeifFile> read(byte[] file) {
    try {
      return Optional.of(new HeifFile(file)).filter(read -> read.columns > 0 && read.rows > 0);
    } catch (IndexOutOfBoundsException | NoSuchElementException | ArithmeticException e) {
      return Optional.empty();
    }
  }

  private static Box meta(byte[] file) {
    return new Box("", ByteBuffer.wrap(file)).child(0, "meta");
  }

  /** Where the properties of the main picture are among all, in the order in which they apply. */
  private List<Integer> placesOfMain(Box table) {
    int idBytes = table.version() == 0 ? 2 : 4;
    int placeBytes = 1 + (table.content().get(3) & 1);
    int at = Box.FLAGS + 4;
    while (table.number(at, idBytes) != mainItem) {
      at += idBytes + 1 + (int) table.number(at + idBytes, 1) * placeBytes;
    }
    List<Integer> places = new ArrayList<>();
    for (int i = 0; i < table.number(at + idBytes, 1); i++) {
      long entry = table.number(at + idBytes + 1 + i * placeBytes, placeBytes);
      places.add((int) entry % (1 << (8 * placeBytes - 1)) - 1); // the first bit is a flag
    }
    return places.stream().filter(place -> place >= 0).toList();
  }

  private void readOfAnyPicture(Box property) {
    avif |= property.is("av1C");
    if (property.is("ispe")) {
      pixels = Math.max(pixels, Math.multiplyExact(property.number(4, 4), property.number(8, 4)));
    } else if (property.is("auxC")) {
      // Depth maps and gain maps have other names.
      String kind = property.text(0, property.content().limit());
      transparent |= kind.contains("auxiliary:alpha") || kind.contains("hevc:2015:auxid:1");
    }
  }

  private void readOfMain(Box property) {
    if (property.is("ispe")) {
      setSize(property.number(4, 4), property.number(8, 4));
    } else if (property.is("clap")) {
      setSize(
          Math.min(columns, property.number(0, 4) / property.number(4, 4)),
          Math.min(rows, property.number(8, 4) / property.number(12, 4)));
    } else if (property.is("irot") && property.number(0, 1) % 2 == 1) {
      setSize(rows, columns);
    }
  }

  private void setSize(long width, long height) {
    columns = width;
    rows = height;
  }

  /** The width of the upright picture. */
  public long columns() {
    return columns;
  }

  public long rows() {
    return rows;
  }

  /** The pixels of the largest picture in the file, before it is cropped. */
  public long pixels() {
    return pixels;
  }

  boolean isTransparent() {
    return transparent;
  }

  boolean isAvif() {
    return avif;
  }

  byte[] bytes() {
    return file;
  }

  /**
   * Returns a copy for libheif, in which other pictures are hidden, so that only one is converted.
   * It has no EXIF data: some versions turn the pixels, but keep the tag that says to turn them.
   */
  byte[] onlyMainPicture() {
    byte[] copy = file.clone();
    List<Box> lists = meta(copy).children(Box.FLAGS);
    Set<Long> toneMaps = new HashSet<>();
    for (Box list : lists) {
      if (list.is("iinf") && list.content().hasRemaining()) {
        list.children(Box.FLAGS + (list.version() == 0 ? 2 : 4))
            .forEach(item -> hideUnlessMain(item, toneMaps));
      }
    }
    lists.stream()
        .filter(list -> list.is("iref"))
        .flatMap(list -> ItemReferences.of(list, mainItem, toneMaps).stream())
        .forEach(references -> references.hideRefused(transparent));
    return copy;
  }

  private void hideUnlessMain(Box item, Set<Long> toneMaps) {
    int idBytes = item.content().hasRemaining() && item.version() > 2 ? 4 : 2;
    int typeAt = Box.FLAGS + idBytes + 2;
    if (item.content().limit() >= typeAt + 4 && item.number(Box.FLAGS, idBytes) != mainItem) {
      item.content().put(3, (byte) 1);
      if (item.text(typeAt, 4).equals("Exif")) {
        item.content().put(typeAt, "skip".getBytes(StandardCharsets.US_ASCII));
      } else if (item.text(typeAt, 4).equals("tmap")) {
        toneMaps.add(item.number(Box.FLAGS, idBytes));
      }
    }
  }
}
