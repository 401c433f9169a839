package io.trainyard.node.transfer;

import com.fasterxml.jackson.core.JacksonException;
import io.trainyard.contract.codec.Complete;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.transfer.ExportIndex;
import io.trainyard.data.archive.ZipDirectorySize;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads an export file that may be damaged or malicious. Names of entries are never used as paths,
 * no entry is unpacked beyond the size in the index, and every hash is checked. Used by one thread.
 */
final class ExportReader implements AutoCloseable {
  /** This allows about 200,000 entries, as for a dataset of a terabyte. */
  private static final long MAX_DIRECTORY_BYTES = 32L << 20;

  private static final int MAX_INDEX_BYTES = 48 << 20;

  /** The JSON of a result has a number for each pair of up to 1000 classes. */
  private static final int MAX_JSON_BYTES = 16 << 20;

  /** Metrics and log lines compress to about a tenth; small histories may have any ratio. */
  private static final int MAX_COMPRESSION_RATIO = 100;

  private static final long MIN_HISTORY_BYTES = 64L << 20;

  private final ZipFile zip;
  private final ExportIndex index;
  private final Map<String, ExportIndex.Entry> entries = new HashMap<>();

  private ExportReader(ZipFile zip, ExportIndex index) {
    this.zip = zip;
    this.index = index;
    index.entries().forEach(entry -> entries.put(entry.name(), entry));
  }

  /** Throws INVALID_EXPORT if the file is no export, is incomplete or has a newer format. */
  static ExportReader open(Path file) throws IOException {
    long directory =
        ZipDirectorySize.of(file)
            .orElseThrow(() ->
                new InvalidExportException("is not a complete zip file: it is damaged or cut off")
                    .withReason(ReasonCode.NO_EXPORT));
    if (directory > MAX_DIRECTORY_BYTES) {
      throw new InvalidExportException("has more entries than an export may have");
    }
    ZipFile zip;
    try {
      zip = new ZipFile(file.toFile());
    } catch (ZipException | IllegalArgumentException e) {
      throw new InvalidExportException("is a damaged zip", e).withReason(ReasonCode.NO_EXPORT);
    }
    try {
      ExportIndex index = readIndex(zip);
      check(index, Files.size(file));
      return new ExportReader(zip, index);
    } catch (IOException | RuntimeException e) {
      zip.close();
      throw e;
    }
  }

  /** The format version, which is read first and has the same place in every version. */
  record Format(int format) {}

  private static ExportIndex readIndex(ZipFile zip) throws IOException {
    ZipEntry entry = zip.getEntry(ExportIndex.NAME);
    if (entry == null) {
      if (zip.getEntry("provenance.json") != null) {
        throw new InvalidExportException(
            "is the file of a model; export it for import with `trainyard export --model`");
      }
      throw new InvalidExportException("has no " + ExportIndex.NAME)
          .withReason(ReasonCode.NO_EXPORT);
    }
    try (InputStream in = zip.getInputStream(entry)) {
      byte[] json = in.readNBytes(MAX_INDEX_BYTES + 1);
      if (json.length > MAX_INDEX_BYTES) {
        throw new InvalidExportException("has an index that is too large");
      }
      int format = Json.read(json, Format.class).format();
      if (format > ExportIndex.FORMAT) {
        throw new InvalidExportException(
            "has format "
                + format
                + ", but this Trainyard reads up to format "
                + ExportIndex.FORMAT
                + "; update it and import again");
      }
      return requireComplete(Json.read(json, ExportIndex.class));
    } catch (JacksonException | IllegalArgumentException | ZipException | EOFException e) {
      throw new InvalidExportException("has an index that cannot be read", e);
    }
  }

  /** Rejects duplicates, and histories that would fill the disk from a small file. */
  private static void check(ExportIndex index, long fileBytes) {
    if (Set.copyOf(index.runs()).size() < index.runs().size()
        || Set.copyOf(index.datasets()).size() < index.datasets().size()) {
      throw new InvalidExportException("lists a run or dataset twice");
    }
    long left = MIN_HISTORY_BYTES + MAX_COMPRESSION_RATIO * fileBytes;
    for (ExportIndex.Entry entry : index.entries()) {
      if (entry.name().startsWith(ExportIndex.RUNS)) {
        if (entry.bytes() < 0 || entry.bytes() > left) {
          throw new InvalidExportException("unpacks to more than its size allows");
        }
        left -= entry.bytes();
      }
    }
  }

  ExportIndex index() {
    return index;
  }

  boolean has(String name) {
    return entries.containsKey(name);
  }

  /** Returns the value; throws INVALID_EXPORT if a field is missing. */
  static <T> T requireComplete(@Nullable T value) {
    if (value == null) {
      throw new InvalidExportException("has an empty entry");
    }
    Complete.lacks(value)
        .ifPresent(field -> {
          throw new InvalidExportException("lacks " + field);
        });
    return value;
  }

  /**
   * @throws InvalidExportException if it is missing, damaged or different from the index; the
   *     result of the reader is discarded then
   */
  <T> T read(String name, IOFunction<InputStream, T> reader) throws IOException {
    ExportIndex.Entry expected = entries.get(name);
    ZipEntry entry = zip.getEntry(name);
    if (expected == null || entry == null) {
      throw new InvalidExportException("lacks its entry " + Words.printable(name));
    }
    try (InputStream bytes = zip.getInputStream(entry)) {
      VerifyingInputStream verified = new VerifyingInputStream(bytes, expected);
      T value = reader.apply(verified);
      verified.finish();
      return value;
    } catch (JacksonException | ZipException | EOFException e) {
      throw new InvalidExportException("has a damaged entry " + Words.printable(name), e);
    }
  }

  /** Reads a small JSON entry, which must have all its fields. */
  <T extends Record> T readJson(String name, Class<T> type) throws IOException {
    checkSize(name, MAX_JSON_BYTES);
    return requireComplete(read(name, in -> Json.read(in.readAllBytes(), type)));
  }

  /** Reads a blob that fits in memory; its bytes match its id. */
  byte[] readBlob(String id, int maxBytes) throws IOException {
    checkBlobHash(id);
    checkSize(ExportIndex.blob(id), maxBytes);
    return read(ExportIndex.blob(id), InputStream::readAllBytes);
  }

  /** Copies a blob of any size. */
  void copyBlob(String id, OutputStream out) throws IOException {
    checkBlobHash(id);
    read(ExportIndex.blob(id), in -> in.transferTo(out));
  }

  /** Whether the export has this file of an encoder. Reads all of it, and throws if it is wrong. */
  boolean hasIntact(WeightsFile file) throws IOException {
    String name = ExportIndex.blob(file.sha256());
    if (!entries.containsKey(name)) {
      return false;
    }
    checkSize(name, Math.toIntExact(file.bytes()));
    copyBlob(file.sha256(), OutputStream.nullOutputStream());
    return true;
  }

  /** Returns the size of a model or checkpoint. A compressed one could fill the disk. */
  long blobSize(String id) {
    ExportIndex.Entry expected = entries.get(ExportIndex.blob(id));
    ZipEntry entry = zip.getEntry(ExportIndex.blob(id));
    if (expected == null || entry == null) {
      throw new InvalidExportException("lacks its blob " + Words.printable(id));
    }
    if (entry.getCompressedSize() < expected.bytes()) {
      throw new InvalidExportException("has a compressed model");
    }
    return expected.bytes();
  }

  private void checkBlobHash(String id) {
    ExportIndex.Entry expected = entries.get(ExportIndex.blob(id));
    if (expected != null && !expected.sha256().equals(id)) {
      throw new InvalidExportException("has a blob whose name is not its hash");
    }
  }

  private void checkSize(String name, int maxBytes) {
    ExportIndex.Entry expected = entries.get(name);
    if (expected != null && expected.bytes() > maxBytes) {
      throw new InvalidExportException("has an entry that is too large: " + Words.printable(name));
    }
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
