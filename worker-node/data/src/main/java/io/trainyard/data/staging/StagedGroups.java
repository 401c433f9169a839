package io.trainyard.data.staging;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file with the group of each item of a {@link StagedPool}. It keeps them out of the memory while
 * many uploads wait.
 *
 * @param byTime whether the items are split by time; later groups then have higher numbers
 */
public record StagedGroups(Path file, boolean byTime) {
  static StagedGroups write(Path file, int[] groups, boolean byTime) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(groups.length * Integer.BYTES);
    bytes.asIntBuffer().put(groups);
    return new StagedGroups(Files.write(file, bytes.array()), byTime);
  }

  public int[] read() throws IOException {
    IntBuffer stored = ByteBuffer.wrap(Files.readAllBytes(file)).asIntBuffer();
    int[] groups = new int[stored.remaining()];
    stored.get(groups);
    return groups;
  }
}
