package io.trainyard.localcluster.storage;

import io.trainyard.contract.codec.Words;
import io.trainyard.localcluster.data.FileTree;
import io.trainyard.localcluster.storage.BackupSource.Entry;
import io.trainyard.system.file.OwnerOnly;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collections;
import java.util.List;
import java.util.zip.ZipException;

/** Writes the files of a backup into a folder, and verifies them. Blocking. */
record BackupUnpacker(Path folder, Backup.Manifest manifest, Copier copier) {
  /** Unpacks the entries, and returns once they are all on the disk. */
  void unpack(List<Entry> entries) throws IOException {
    long checksum = 0;
    for (Entry entry : entries) {
      Path target = folder.resolve(entry.name());
      Files.createDirectories(entry.folder() ? target : target.getParent());
      checksum += entry.folder() ? 0 : write(entry, target);
    }
    if (manifest.checksum() != null && manifest.checksum() != checksum) {
      throw new ZipException("its files have changed since it was made");
    }
    for (String name : Backup.ROOTS) {
      if (Files.exists(folder.resolve(name))) {
        OwnerOnly.restrict(folder.resolve(name));
      }
    }
    FileTree.sync(folder);
  }

  private long write(Entry entry, Path target) throws IOException {
    long crc;
    try (InputStream in = entry.content().open();
        RandomAccessFile out = new RandomAccessFile(target.toFile(), "rw")) {
      Copier.Target sparse = (bytes, from, count) -> writeSparsely(out, bytes, from, count);
      crc = copier.copy(entry.name(), entry.bytes(), in, sparse);
      out.setLength(out.getFilePointer());
    }
    if (entry.crc().orElse(crc) != crc) {
      throw new ZipException(Words.printable(entry.name()) + " is damaged");
    }
    // The garbage collection of blobs uses these times, which other programs may have changed.
    Files.setLastModifiedTime(
        target, Collections.min(List.of(entry.time(), FileTime.from(manifest.createdAt()))));
    return crc;
  }

  /** Skips the zeros at the end, so that what Kafka and Cassandra allocate ahead takes no space. */
  private static void writeSparsely(RandomAccessFile out, byte[] bytes, int from, int count)
      throws IOException {
    int used = count;
    while (used > 0 && bytes[from + used - 1] == 0) {
      used--;
    }
    out.write(bytes, from, used);
    out.seek(out.getFilePointer() + count - used);
  }
}
