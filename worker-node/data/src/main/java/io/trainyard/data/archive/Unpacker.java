package io.trainyard.data.archive;

import io.trainyard.data.staging.DatasetErrors;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import org.apache.commons.io.IOUtils;

/** Unpacks the entries of an archive, and of those in it, up to one limit. Not thread-safe. */
public final class Unpacker {
  public static final long MAX_BYTES = 1L << 30;

  private final String archive;
  private long room = MAX_BYTES;

  public Unpacker(String archive) {
    this.archive = archive;
  }

  public void unpack(UntrustedZipFile zip, ZipEntry entry, Path copy) throws IOException {
    try (InputStream in = zip.open(entry);
        OutputStream out = Files.newOutputStream(copy)) {
      room -= IOUtils.copyLarge(in, out, 0, room + 1);
      if (room < 0) {
        throw DatasetErrors.invalidFile(
            "%s unpacks to more than the limit of %d MB.".formatted(archive, MAX_BYTES >> 20));
      }
    } catch (ZipException | EOFException e) {
      throw DatasetErrors.damagedFile(zip.file().name(), e);
    }
  }
}
