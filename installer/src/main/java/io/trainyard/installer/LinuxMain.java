package io.trainyard.installer;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Makes the Linux packages of a filled image. Arguments: the root of the source tree, the image,
 * the folder for the packages, the version, the modification time for all files, and the level of
 * compression.
 */
public final class LinuxMain {
  private LinuxMain() {}

  public static void main(String[] args) throws Exception {
    Path packages = Files.createDirectories(Path.of(args[2]));
    LinuxPackages linux =
        new LinuxPackages(
            Path.of(args[0]),
            Path.of(args[1]),
            packages,
            args[3],
            Instant.parse(args[4]),
            Integer.parseInt(args[5]));
    linux.makeDeb();
    linux.makeArchive();
  }
}
