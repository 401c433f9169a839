package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.acceptance.ShellCommand;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;

/** A small disk that a test can fill. Only users who can mount a file system have one. */
final class LimitedDisk implements AutoCloseable {
  private final Path folder;
  private final int megabytes;

  private LimitedDisk(Path folder, int megabytes) {
    this.folder = folder;
    this.megabytes = megabytes;
  }

  /** Mounts a disk at a folder. Skips the test if this is not permitted. */
  static LimitedDisk mount(Path folder, int megabytes) {
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    ShellCommand.Result mount =
        run("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", "tmpfs", folder.toString());
    Assumptions.assumeTrue(
        mount.exitCode() == 0, () -> "skipped: cannot mount a small disk: " + mount.err());
    return new LimitedDisk(folder, megabytes);
  }

  Path folder() {
    return folder;
  }

  /**
   * Writes a file until no byte is free. The disk shrinks first, because gigabytes take long to
   * write.
   */
  void fill() {
    long used = folder.toFile().getTotalSpace() - folder.toFile().getFreeSpace();
    resize(Math.min(megabytes, (used >> 20) + 100));
    byte[] block = new byte[4096];
    try (OutputStream out = Files.newOutputStream(filler())) {
      while (true) {
        out.write(block);
      }
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("No space left");
    }
  }

  /** Deletes the file that {@link #fill} wrote. */
  void empty() {
    resize(megabytes);
    try {
      Files.deleteIfExists(filler());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void resize(long size) {
    ShellCommand.Result mount = run("mount", "-o", "remount,size=" + size + "m", folder.toString());
    assertThat(mount.exitCode()).as(mount.err()).isZero();
  }

  private Path filler() {
    return folder.resolve("filler");
  }

  /** Unmounts the disk. Processes can use their open files until they exit. */
  @Override
  public void close() {
    ShellCommand.Result unmount = run("umount", "-l", folder.toString());
    if (unmount.exitCode() != 0) {
      throw new IllegalStateException(unmount.err());
    }
  }

  private static ShellCommand.Result run(String... command) {
    return ShellCommand.run(Path.of("/"), Map.of(), List.of(command));
  }
}
