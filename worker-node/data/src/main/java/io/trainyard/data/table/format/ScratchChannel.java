package io.trainyard.data.table.format;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** Opens a temporary file that is deleted when it is closed. */
final class ScratchChannel {
  private ScratchChannel() {}

  static FileChannel open(Path folder, String prefix) throws IOException {
    return FileChannel.open(
        Files.createTempFile(folder, prefix, ".staged"), READ, WRITE, DELETE_ON_CLOSE);
  }
}
