package io.trainyard.data.picture.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;

/** Gives a HEIC file the structure of iOS 18: its other items also refer to a tone map. */
final class ToneMappedHeif {
  private static final short TONE_MAP = 99;

  private ToneMappedHeif() {}

  /** The file must have references, and one extent with a base offset for each item. */
  static byte[] of(byte[] file) {
    String text = new String(file, ISO_8859_1);
    String references = box(text, "iref");
    StringBuilder more = new StringBuilder(references.substring(8, 12));
    for (int at = 12; at < references.length(); at += 14) {
      String targets = number(2) + references.substring(at + 12, at + 14) + number(TONE_MAP);
      more.append(
          boxOf(
              references.substring(at + 4, at + 8),
              references.substring(at + 8, at + 10) + targets));
    }
    more.append(boxOf("dimg", number(TONE_MAP) + number(1) + number(1)));
    more.append(boxOf("cdsc", number(TONE_MAP + 1) + number(1) + number(TONE_MAP)));
    String items = box(text, "iinf");
    String added = item(TONE_MAP, "tmap\0") + item(TONE_MAP + 1, "uri \0tag:styles\0");
    String places = box(text, "iloc");
    String place = places.substring(18, 34);
    String allPlaces =
        places.substring(8, 14)
            + number(places.charAt(15) + 2)
            + places.substring(16)
            + number(TONE_MAP)
            + place
            + number(TONE_MAP + 1)
            + place;
    String meta = box(text, "meta");
    String grown =
        boxOf(
            "meta",
            meta.substring(8)
                .replace(places, boxOf("iloc", allPlaces))
                .replace(references, boxOf("iref", more.toString()))
                .replace(
                    items,
                    boxOf(
                        "iinf",
                        items.substring(8, 12)
                            + number(items.charAt(13) + 2)
                            + items.substring(14)
                            + added)));
    return moved(text.replace(meta, grown), grown.length() - meta.length());
  }

  private static byte[] moved(String text, int distance) {
    ByteBuffer file = ByteBuffer.wrap(text.getBytes(ISO_8859_1));
    int table = text.indexOf("iloc");
    for (int i = 0; i < file.getShort(table + 10); i++) {
      int base = table + 16 + 18 * i;
      file.putInt(base, file.getInt(base) + distance);
    }
    return file.array();
  }

  private static String item(int id, String type) {
    return boxOf("infe", "\2\0\0\0" + number(id) + number(0) + type);
  }

  private static String box(String file, String type) {
    int at = file.indexOf(type) - 4;
    return file.substring(at, at + 256 * file.charAt(at + 2) + file.charAt(at + 3));
  }

  private static String boxOf(String type, String content) {
    return number(0) + number(8 + content.length()) + type + content;
  }

  private static String number(int value) {
    return new String(new char[] {(char) (value / 256), (char) (value % 256)});
  }
}
