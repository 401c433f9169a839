package io.trainyard.data.picture.file;

import io.trainyard.system.converter.HeifFile;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Files that people take for pictures or zip archives, and what to do with them. */
public enum ForeignFormat {
  JPEG_2000("a JPEG 2000 picture", Advice.EXPORT, "\0\0\0\u000CjP  ", "\u00FFO\u00FFQ"),
  JPEG_XL("a JPEG XL picture", Advice.EXPORT, "\0\0\0\u000CJXL ", "\u00FF\n"),
  PHOTOSHOP("a Photoshop file", Advice.EXPORT, "8BPS"),
  PDF("a PDF", Advice.EXPORT, "%PDF"),
  VIDEO(
      "a video",
      "save single pictures of it as JPEG",
      "????ftyp",
      "\u001AE\u00DF\u00A3",
      "RIFF????AVI "),
  RAR("a RAR archive", Advice.UNPACK, "Rar!"),
  SEVEN_ZIP("a 7-Zip archive", Advice.UNPACK, "7z\u00BC\u00AF"),
  TAR("a packed archive", Advice.UNPACK, "\u001F\u008B", "BZh", "\u00FD7zXZ"),
  ZIP("a zip archive", Advice.UNPACK, "PK\u0003\u0004"),
  WEB_PAGE("a web page", "download the file again"),
  SVG("an SVG drawing", Advice.EXPORT);

  private static final int START_BYTES = 1000;

  private final String title;
  private final String advice;
  private final Pattern signature;

  ForeignFormat(String title, String advice, String... signatures) {
    this.title = title;
    this.advice = advice;
    this.signature = MagicBytes.of(signatures);
  }

  private static final class Advice {
    static final String EXPORT = "open it in an image editor and export it as JPEG or PNG";
    static final String UNPACK = "unpack it, and add the folder or a zip archive of it";
  }

  /** Recognises a file by its first bytes, whatever its name. */
  public static Optional<ForeignFormat> of(byte[] file) {
    return Stream.of(values())
        .filter(format -> MagicBytes.matches(format.signature, file) && !HeifFile.matches(file))
        .findFirst()
        .or(() -> ofText(file));
  }

  private static Optional<ForeignFormat> ofText(byte[] file) {
    String start =
        new String(file, 0, Math.min(file.length, START_BYTES), StandardCharsets.ISO_8859_1)
            .replace("\u00EF\u00BB\u00BF", "")
            .stripLeading()
            .toLowerCase(Locale.ROOT);
    if (start.startsWith("<!doctype html") || start.startsWith("<html")) {
      return Optional.of(WEB_PAGE);
    }
    return start.startsWith("<") && start.contains("<svg") ? Optional.of(SVG) : Optional.empty();
  }

  /** The end of a sentence about the file, such as "is a web page: download the file again". */
  public String words() {
    return "is " + title + ": " + advice;
  }
}
