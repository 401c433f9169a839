package io.trainyard.engine.archive;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.attribute.FileTime;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.io.output.CountingOutputStream;

/**
 * Writes a zip with uncompressed entries: floats do not compress well, and trying takes half a
 * second. The zip contains no time, so the same content always gives the same bytes. Does not close
 * the stream. Not thread-safe.
 */
public final class StoredZipWriter {
  private final ZipOutputStream zip;

  public StoredZipWriter(OutputStream to) {
    this.zip = new ZipOutputStream(to);
  }

  /**
   * Writes the content of an entry. It is called twice, and must write the same bytes both times.
   */
  @FunctionalInterface
  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  /** Adds an entry. The content is written twice, because size and checksum come before it. */
  public void add(String name, Content content) throws IOException {
    CountingOutputStream count = new CountingOutputStream(OutputStream.nullOutputStream());
    CheckedOutputStream checked = new CheckedOutputStream(count, new CRC32());
    content.writeTo(checked);
    ZipEntry entry = new ZipEntry(name);
    entry.setMethod(ZipEntry.STORED);
    entry.setSize(count.getByteCount());
    entry.setCompressedSize(count.getByteCount());
    entry.setCrc(checked.getChecksum().getValue());
    entry.setLastModifiedTime(FileTime.fromMillis(0));
    zip.putNextEntry(entry);
    content.writeTo(zip);
    zip.closeEntry();
  }

  public void add(String name, byte[] content) throws IOException {
    add(name, out -> out.write(content));
  }

  public void add(String name, String text) throws IOException {
    add(name, text.getBytes(StandardCharsets.UTF_8));
  }

  public void comment(String text) {
    zip.setComment(text);
  }

  /** Writes the zip's directory. Call this last. */
  public void finish() throws IOException {
    zip.finish();
  }
}
