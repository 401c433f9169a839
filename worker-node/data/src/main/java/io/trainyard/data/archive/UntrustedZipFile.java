package io.trainyard.data.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.contract.codec.TextEncoding;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.picture.file.ForeignFormat;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.apache.commons.io.function.IOBiConsumer;
import org.jspecify.annotations.Nullable;

/** An untrusted zip archive, opened only if its directory fits into memory. Not thread-safe. */
public final class UntrustedZipFile implements Closeable {
  /** Windows Explorer writes names in this code page wherever texts are in Windows-1252. */
  private static final Charset WESTERN_NAMES = Charset.forName("IBM850");

  static final int MAX_ENTRIES = 500_000;
  private static final long MAX_DIRECTORY_BYTES = 32L << 20;
  private static final int START_BYTES = 1000;

  private final DatasetFile file;
  private final ZipFile zip;
  private final Charset names;

  private UntrustedZipFile(DatasetFile file, ZipFile zip, Charset names) {
    this.names = names;
    this.file = file;
    this.zip = zip;
  }

  public static boolean startsLikeOne(DatasetFile file) throws IOException {
    return Arrays.equals(file.start(4), new byte[] {'P', 'K', 3, 4})
        && ZipDirectorySize.of(file.path()).isPresent();
  }

  public static UntrustedZipFile open(DatasetFile file) throws IOException {
    checkDirectory(file);
    UntrustedZipFile archive = openZip(file);
    if (archive.zip.size() > MAX_ENTRIES) {
      archive.close();
      throw tooMany(file);
    }
    return archive;
  }

  private static UntrustedZipFile openZip(DatasetFile file) throws IOException {
    try {
      return new UntrustedZipFile(file, new ZipFile(file.path().toFile()), UTF_8);
    } catch (ZipException | IllegalArgumentException e) {
      // Windows Explorer writes names in the code page of its language.
      return openWithCodePage(file);
    }
  }

  private static UntrustedZipFile openWithCodePage(DatasetFile file) throws IOException {
    Charset names;
    try (ZipFile undecoded = openUndecoded(file)) {
      names = charsetOfNames(undecoded);
    }
    try {
      return new UntrustedZipFile(file, new ZipFile(file.path().toFile(), names), names);
    } catch (ZipException | IllegalArgumentException e) {
      throw DatasetErrors.invalidFile(
          "The names in %s are in an unknown encoding. Add the unpacked folder."
              .formatted(file.name()),
          e);
    }
  }

  private static ZipFile openUndecoded(DatasetFile file) throws IOException {
    try {
      return new ZipFile(file.path().toFile(), ISO_8859_1);
    } catch (ZipException | IllegalArgumentException e) {
      throw String.valueOf(e.getMessage()).contains("encrypted")
          ? DatasetErrors.invalidFile(
              file.name() + " is protected by a password: pack it again without one.", e)
          : broken(file, e);
    }
  }

  /** Visits all files except those that systems add. */
  public void forEach(IOBiConsumer<ArchivePath, ZipEntry> visitor) throws IOException {
    for (Iterator<? extends ZipEntry> all = zip.entries().asIterator(); all.hasNext(); ) {
      ZipEntry entry = all.next();
      ArchivePath path = ArchivePath.parse(entry.getName());
      if (!path.isIgnored()) {
        visitor.accept(path, entry);
      }
    }
  }

  /** Counts the wanted files among those that {@link #forEach} visits. */
  public long count(Predicate<ArchivePath> wanted) {
    return zip.stream()
        .map(entry -> ArchivePath.parse(entry.getName()))
        .filter(path -> !path.isIgnored() && wanted.test(path))
        .count();
  }

  /** Returns the unpacked bytes of a file. Several threads may do so at once. */
  public InputStream open(ZipEntry entry) throws IOException {
    return zip.getInputStream(entry);
  }

  /** Returns a note if the code page of the names is a guess. */
  public Optional<String> note() {
    return names.equals(UTF_8)
        ? Optional.empty()
        : Optional.of(ImportNote.NAMES_ENCODING.sentence(file.name(), names.name()));
  }

  public DatasetFile file() {
    return file;
  }

  private static void checkDirectory(DatasetFile file) throws IOException {
    OptionalLong directory = ZipDirectorySize.of(file.path());
    if (directory.isEmpty()) {
      // The file may have another known format, whatever it is called.
      throw ForeignFormat.of(file.start(START_BYTES))
          .filter(format -> format != ForeignFormat.ZIP)
          .map(format -> DatasetErrors.invalidFile(file.name() + " " + format.words() + "."))
          .orElseGet(() -> broken(file, null));
    }
    if (directory.getAsLong() > MAX_DIRECTORY_BYTES) {
      throw tooMany(file);
    }
  }

  private static TrainyardException tooMany(DatasetFile file) {
    return DatasetErrors.invalidFile(
        String.format(
            Locale.ROOT,
            "%s has more than %,d entries, or its directory is larger than %d MB.",
            file.name(),
            MAX_ENTRIES,
            MAX_DIRECTORY_BYTES >> 20));
  }

  private static TrainyardException broken(DatasetFile file, @Nullable Throwable cause) {
    return DatasetErrors.invalidFile(
            file.name() + " is not a complete zip archive: it is damaged or cut off.", cause)
        .withReason(ReasonCode.FILE_DAMAGED, file.name());
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }

  /**
   * Finds the code page of a zip file without UTF-8, by its names that are not plain ASCII.
   *
   * @param zip opened with ISO 8859-1, so that each character of a name is one of its bytes
   */
  private static Charset charsetOfNames(ZipFile zip) {
    String names =
        zip.stream()
            .flatMap(entry -> Stream.of(entry.getName().split("/")))
            .filter(UntrustedZipFile::hasUndecodedBytes)
            .distinct()
            .collect(Collectors.joining("\n"));
    TextEncoding found = TextEncoding.of(names.getBytes(ISO_8859_1), null);
    return found.equals(TextEncoding.WINDOWS_1252) ? WESTERN_NAMES : found.charset();
  }

  private static boolean hasUndecodedBytes(String name) {
    int highest = name.chars().max().orElse(0);
    return highest >= 0x80 && highest <= 0xFF;
  }
}
