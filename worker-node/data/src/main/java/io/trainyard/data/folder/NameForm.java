package io.trainyard.data.folder;

import io.trainyard.data.archive.ArchivePath;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** How the cells of a table name files. The earlier forms tell more files apart. */
enum NameForm {
  /** The name with some of its folders, or without any. */
  AS_WRITTEN,
  /** The folder and the name at the end of a foreign path or of a URL. */
  FOLDER_AND_NAME,
  NAME,
  /** Label Studio puts a code before the name of an upload, and replaces blanks and brackets. */
  UPLOADED;

  private static final Pattern CODE = Pattern.compile("^\\p{XDigit}{8}-");
  private static final Pattern SIGNS = Pattern.compile("[^\\p{L}\\d.-]");
  private static final Pattern BARE_PERCENT = Pattern.compile("%(?!\\p{XDigit}{2})");

  /** Returns whether the forms can differ for this cell. */
  static boolean mayHavePath(String cell) {
    return cell.contains("/") || cell.contains("\\") || CODE.matcher(cell).find();
  }

  /** Returns the name that {@link #ofFile} gives for the file that the cell refers to. */
  String ofCell(String cell, FileKind kind) {
    String written = this == AS_WRITTEN ? cell.strip() : withoutAddress(cell.strip());
    String path = Normalizer.normalize(written.replace('\\', '/'), Normalizer.Form.NFC);
    String stem = kind.stem(path.startsWith("./") ? path.substring(2) : path);
    int name = stem.lastIndexOf('/') + 1;
    return switch (this) {
      case AS_WRITTEN -> stem;
      case FOLDER_AND_NAME -> stem.substring(stem.lastIndexOf('/', name - 2) + 1);
      case NAME -> stem.substring(name);
      case UPLOADED -> plain(CODE.matcher(stem.substring(name)).replaceFirst(""));
    };
  }

  /** Returns the names by which a table may refer to the file, the longest first. */
  List<String> ofFile(ArchivePath file, FileKind kind) {
    String stem = kind.stem(file.file());
    List<String> folders = file.folders();
    return this == UPLOADED
        ? List.of(plain(stem))
        : IntStream.rangeClosed(0, folders.size())
            .mapToObj(from -> new ArchivePath(folders.subList(from, folders.size()), stem).whole())
            .toList();
  }

  /** Label Studio puts the path of a local file after "?d="; other queries are signatures. */
  private static String withoutAddress(String cell) {
    String path = cell.replaceFirst("^.*\\?d=", "").replaceFirst("\\?.*", "");
    String escaped = BARE_PERCENT.matcher(path).replaceAll("%25").replace("+", "%2B");
    return URLDecoder.decode(escaped, StandardCharsets.UTF_8);
  }

  /** The mark keeps it apart from the names of the other forms. */
  private static String plain(String name) {
    return "?" + SIGNS.matcher(name).replaceAll("");
  }
}
