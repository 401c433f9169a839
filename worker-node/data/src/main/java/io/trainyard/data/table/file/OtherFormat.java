package io.trainyard.data.table.file;

import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.DatasetErrors;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats that people take for tables, recognised by how the file starts. */
enum OtherFormat {
  PDF("a PDF document", "%PDF"),
  PNG("a picture", "\u0089PNG"),
  JPEG("a picture", "\u00FF\u00D8\u00FF"),
  GIF("a picture", "GIF8"),
  WEBP("a picture", "RIFF"),
  TIFF("a picture", "II*\0"),
  OLD_OFFICE("an old Excel or Word file, or protected by a password", "\u00D0\u00CF\u0011\u00E0"),
  PARQUET("a Parquet file", "PAR1\u0015"),
  FEATHER("a Feather file", "ARROW1"),
  SQLITE("a SQLite database", "SQLite format 3"),
  HDF("an HDF5 file", "\u0089HDF"),
  NUMPY("a NumPy file", "\u0093NUMPY"),
  PICKLE("a Python pickle", "\u0080\u0004\u0095"),
  R_DATA("an R data file", "RDX2\n", "RDX3\n"),
  SPSS("an SPSS file", "$FL2"),
  STATA("a Stata file", "<stata_dta"),
  RTF("a text document", "{\\rtf"),
  SEVEN_ZIP("a 7-Zip archive", "7z\u00BC\u00AF"),
  RAR("a RAR archive", "Rar!"),
  BZIP2("compressed with bzip2", "BZh91AY"),
  XZ("compressed with xz", "\u00FD7zXZ"),
  ZSTD("compressed with zstd", "(\u00B5/\u00FD"),
  WEB_PAGE("a web page", "<!doctype", "<html", "<head", "<body", "<table", "<div"),
  XML("an XML file", "<?xml", "<!--", "<svg", "<workbook"),
  JSON("a JSON file", "{\"", "{ ", "{\n", "{\r", "[{", "[[", "[\n", "[\r", "[ {");

  private static final int HEAD = 512;
  private static final Set<OtherFormat> BINARY = EnumSet.range(PDF, ZSTD);
  private static final Set<OtherFormat> TEXTS = EnumSet.range(WEB_PAGE, JSON);
  private static final Set<OtherFormat> PACKED = EnumSet.of(SEVEN_ZIP, RAR, BZIP2, XZ, ZSTD);

  private final String words;
  private final Pattern start;

  OtherFormat(String words, String... starts) {
    this.words = words;
    this.start =
        Pattern.compile(Stream.of(starts).map(Pattern::quote).collect(Collectors.joining("|")));
  }

  /**
   * Throws INVALID_DATASET with what the file is, if its start shows that it is no table.
   *
   * @param decoded the same bytes as text
   */
  static void refuse(String name, byte[] start, String decoded) {
    String text = decoded.stripLeading().toLowerCase(Locale.ROOT);
    OtherFormat found = findBinary(start).or(() -> find(TEXTS, text)).orElse(null);
    if (found != null) {
      throw PACKED.contains(found)
          ? DatasetErrors.invalidFile(
                  "%s is %s: unpack it, and add the table that it contains."
                      .formatted(name, found.words))
              .withReason(ReasonCode.FILE_PACKED, name)
          : refusal(name, found.words);
    }
    if (TextFile.isBinary(decoded)) {
      throw refusal(name, "a binary file (or UTF-16 that needs the encoding UTF-16LE or UTF-16BE)");
    }
  }

  /** Returns whether a file starts like a format that is not made of text. */
  static boolean isBinary(byte[] head) {
    return findBinary(head).isPresent();
  }

  static RuntimeException refusal(String name, String words) {
    return DatasetErrors.invalidFile(ReasonCode.NO_TABLE, name, words);
  }

  private static Optional<OtherFormat> findBinary(byte[] head) {
    String raw = new String(head, 0, Math.min(HEAD, head.length), StandardCharsets.ISO_8859_1);
    return find(BINARY, raw);
  }

  private static Optional<OtherFormat> find(Set<OtherFormat> formats, String head) {
    return formats.stream().filter(format -> format.start.matcher(head).lookingAt()).findFirst();
  }
}
