package io.trainyard.data.extension.detection.annotation;

import io.trainyard.contract.codec.TextEncoding;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.staging.DatasetFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import org.apache.commons.io.input.BoundedInputStream;

/** The pictures and other files of an untrusted archive. Limits what is read of the others. */
final class AnnotationFiles {
  static final long MAX_BYTES = 1L << 30;

  /** Lines and XML values are read as a whole, and only JSON in pieces. */
  private static final Map<String, Long> MAX_FILE_BYTES =
      Map.of("json", MAX_BYTES, "xml", 64L << 20, "csv", 64L << 20, "tsv", 64L << 20);

  private static final long MAX_TEXT_BYTES = 16L << 20;
  private static final Pattern CODE_PAGE =
      Pattern.compile("(?i)<\\?xml[^>]*encoding=[\"'](?!utf)([a-z][\\w-]*)");
  private static final Pattern MASKS = Pattern.compile("(?i)segmentation(class|object)");

  final Map<ArchivePath, ZipEntry> pictures = new LinkedHashMap<>();
  final PictureIndex index;

  /** For files that are unpacked meanwhile. */
  final Path folder;

  private final Map<ArchivePath, ZipEntry> others =
      new TreeMap<>(Comparator.comparing(ArchivePath::whole));
  private final UntrustedZipFile zip;
  private long room = 2 * MAX_BYTES;

  AnnotationFiles(UntrustedZipFile zip, Path folder) throws IOException {
    this.zip = zip;
    this.folder = folder;
    zip.forEach((path, entry) -> {
      if (path.folders().stream().noneMatch(MASKS.asMatchPredicate())) {
        (path.hasEnding() && path.isPicture() ? pictures : others).put(path, entry);
      }
    });
    index = new PictureIndex(pictures.keySet());
  }

  DatasetFile archive() {
    return zip.file();
  }

  /** Returns the files whose whole name matches, in any letter case. */
  List<ArchivePath> named(String expression) {
    Pattern name = Pattern.compile(expression, Pattern.CASE_INSENSITIVE);
    return others.keySet().stream().filter(path -> name.matcher(path.file()).matches()).toList();
  }

  /** Throws a ZipException for a file that is too large. */
  InputStream open(ArchivePath path) throws IOException {
    ZipEntry entry = Objects.requireNonNull(others.get(path));
    long bytes = Math.max(0, entry.getSize());
    if (bytes > Math.min(room, MAX_FILE_BYTES.getOrDefault(path.ending(), MAX_TEXT_BYTES))) {
      throw new TooLargeException();
    }
    room -= bytes;
    return BoundedInputStream.builder().setInputStream(zip.open(entry)).setMaxCount(bytes).get();
  }

  /**
   * The encoding that XML declares counts only for what is no Unicode: tools declare wrong ones.
   */
  String text(ArchivePath path) throws IOException {
    try (InputStream in = open(path)) {
      byte[] bytes = in.readAllBytes();
      TextEncoding found = TextEncoding.of(bytes, archive().encoding());
      String text = found.decode(bytes);
      Matcher declared = CODE_PAGE.matcher(text);
      return found.isCodePage() && declared.lookingAt() && Charset.isSupported(declared.group(1))
          ? new String(bytes, Charset.forName(declared.group(1)))
          : text.replace(TextEncoding.BYTE_ORDER_MARK, "");
    }
  }

  /** Returns the lines of a text that are not blank, without blanks around them. */
  Stream<String> lines(ArchivePath path) throws IOException {
    return text(path).lines().map(String::strip).filter(line -> !line.isEmpty());
  }

  static final class TooLargeException extends ZipException {
    private static final long serialVersionUID = 1;
  }
}
