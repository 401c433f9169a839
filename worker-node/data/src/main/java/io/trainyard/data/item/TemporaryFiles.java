package io.trainyard.data.item;

import java.io.IOException;
import java.io.RandomAccessFile;

/**
 * Creates files that exist only while they are open. They are not channels, because an interrupt of
 * the reading thread would close a channel and make a stopped training look like a failed disk.
 */
@FunctionalInterface
public interface TemporaryFiles {
  /**
   * Creates an empty file, which the caller must close.
   *
   * @param bytes the size to which it may grow
   * @throws IOException also if the disk has too little space
   */
  RandomAccessFile create(long bytes) throws IOException;
}
