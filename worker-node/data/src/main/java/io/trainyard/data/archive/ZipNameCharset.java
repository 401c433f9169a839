package io.trainyard.data.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.trainyard.data.charset.CodePages;
import java.nio.charset.Charset;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Finds the code page of the names in a zip file that does not use UTF-8. */
final class ZipNameCharset {
  /** That of Windows in western Europe. It can decode any bytes. */
  static final Charset FALLBACK = Charset.forName("IBM850");

  private static final int MAX_NAMES = 2_000;

  private ZipNameCharset() {}

  /**
   * Judges by the different names of files and folders that are not plain ASCII.
   *
   * @param zip opened with ISO 8859-1, so that each character of a name is one of its bytes
   */
  static Charset of(ZipFile zip) {
    String names =
        zip.stream()
            .flatMap(entry -> Stream.of(entry.getName().split("/")))
            .filter(ZipNameCharset::hasUndecodedBytes)
            .distinct()
            .limit(MAX_NAMES)
            .collect(Collectors.joining("\n"));
    return Charset.forName(CodePages.ofFileNames(names.getBytes(ISO_8859_1)));
  }

  private static boolean hasUndecodedBytes(String name) {
    int highest = name.chars().max().orElse(0);
    return highest >= 0x80 && highest <= 0xFF;
  }
}
