package io.trainyard.node.transfer;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.transfer.ExportIndex;
import io.trainyard.store.blob.BlobContent;
import io.trainyard.system.file.Digests;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes an export as a stream; holds only the name, size and hash of each entry. The index comes
 * last, so an incomplete file has none. Used by one thread.
 */
final class ExportWriter {
  private final ZipOutputStream zip;
  private final Map<String, ExportIndex.Entry> entries = new LinkedHashMap<>();

  /**
   * @param to the destination, which is not closed
   */
  ExportWriter(OutputStream to) {
    this.zip = new ZipOutputStream(to);
  }

  /** Adds an entry unless one with this name exists. */
  void add(String name, BlobContent content) throws IOException {
    add(name, Deflater.BEST_SPEED, content);
  }

  /** Like {@link #add}, for content that compression would not make smaller. */
  void addUncompressed(String name, BlobContent content) throws IOException {
    add(name, Deflater.NO_COMPRESSION, content);
  }

  private void add(String name, int level, BlobContent content) throws IOException {
    if (entries.containsKey(name)) {
      return;
    }
    MessageDigest digest = Digests.sha256();
    ZipEntry entry = new ZipEntry(name);
    zip.setLevel(level);
    zip.putNextEntry(entry);
    content.writeTo(new DigestOutputStream(zip, digest));
    zip.closeEntry();
    String hash = HexFormat.of().formatHex(digest.digest());
    entries.put(name, new ExportIndex.Entry(name, entry.getSize(), hash));
  }

  List<ExportIndex.Entry> entries() {
    return List.copyOf(entries.values());
  }

  /** Writes the index and ends the zip file. */
  void finish(ExportIndex index) throws IOException {
    zip.setLevel(Deflater.BEST_SPEED);
    zip.putNextEntry(new ZipEntry(ExportIndex.NAME));
    zip.write(Json.bytes(index));
    zip.closeEntry();
    zip.finish();
    zip.flush();
  }
}
