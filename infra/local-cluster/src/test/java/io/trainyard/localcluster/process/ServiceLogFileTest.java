package io.trainyard.localcluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceLogFileTest {
  @TempDir Path folder;

  @Test
  void startsANewFileWhenTheOldOneIsLarge() throws Exception {
    Path path = sized("redis.log", 6L << 20);

    new ServiceLogFile(path).rotateIfLarge();

    assertThat(path).doesNotExist();
    assertThat(folder.resolve("redis.log.1")).hasSize(6L << 20);
  }

  @Test
  void emptiesAnOpenFileThatHasGrownTooLarge() throws Exception {
    Path path = sized("redis.log", 51L << 20);

    new ServiceLogFile(path).truncateIfTooLarge();

    assertThat(path).isEmptyFile();
    assertThat(folder.resolve("redis.log.1")).hasSize(51L << 20);
  }

  @Test
  void keepsSmallFiles() throws Exception {
    Path path = Files.writeString(folder.resolve("redis.log"), "line\n");

    new ServiceLogFile(path).rotateIfLarge();
    new ServiceLogFile(path).truncateIfTooLarge();

    assertThat(path).hasContent("line");
  }

  private Path sized(String name, long bytes) throws Exception {
    Path path = folder.resolve(name);
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.setLength(bytes);
    }
    return path;
  }
}
