package io.trainyard.installer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Makes the Debian package and the portable archive of a filled application image. */
record LinuxPackages(
    Path sources, Path image, Path packages, String version, Instant modifiedTime, int zstdLevel) {
  /**
   * The system packages that native code inside jars needs, because jpackage does not look there:
   * JavaFX, ND4J, OpenBLAS and Redis. Java also needs a system font to draw text.
   */
  private static final List<String> DEPENDENCIES =
      List.of(
          "libgtk-3-0",
          "libgl1",
          "libx11-6",
          "libxtst6",
          "libxxf86vm1",
          "libstdc++6",
          "libssl3",
          "fontconfig",
          "fonts-dejavu-core");

  /** Uses jpackage, which finds the system packages that the Java runtime needs. */
  void makeDeb() throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "jpackage").toString());
    command.addAll(List.of("--type", "deb", "--app-image", image.toString()));
    command.addAll(List.of("--name", "Trainyard", "--linux-package-name", "trainyard"));
    // Debian sorts 0.1.0~SNAPSHOT before 0.1.0.
    command.addAll(List.of("--app-version", version.replace('-', '~')));
    command.addAll(List.of("--description", "trains deep-learning models on a cluster of workers"));
    command.addAll(
        List.of("--vendor", "Trainyard", "--linux-deb-maintainer", "trainyard@localhost"));
    command.addAll(List.of("--linux-app-category", "science"));
    command.addAll(List.of("--linux-package-deps", String.join(", ", DEPENDENCIES)));
    command.addAll(
        List.of("--resource-dir", sources.resolve("installer/src/linux/package").toString()));
    command.addAll(List.of("--dest", packages.toString()));
    run(command);
  }

  /** Puts the command into the folder {@code bin} and the version into the archive's name. */
  void makeArchive() throws IOException, InterruptedException {
    Path command = image.resolve("bin/trainyard");
    Files.deleteIfExists(command);
    Files.createSymbolicLink(command, Path.of("../lib/app/bin/trainyard"));
    String name = "trainyard-" + version;
    Path archive = packages.resolve(name + "-linux-" + System.getProperty("os.arch") + ".tar.zst");
    run(
        List.of(
            "tar",
            "--create",
            "--file=" + archive,
            "--use-compress-program=zstd -T0 -" + zstdLevel,
            "--directory=" + image.getParent(),
            "--sort=name",
            "--owner=0",
            "--group=0",
            "--numeric-owner",
            "--mtime=@" + modifiedTime.getEpochSecond(),
            "--transform=flags=r;s,^" + image.getFileName() + "," + name + ",",
            image.getFileName().toString()));
  }

  private void run(List<String> command) throws IOException, InterruptedException {
    ProcessBuilder process = new ProcessBuilder(command).inheritIO();
    process
        .environment()
        .putAll(
            Map.of(
                "SOURCE_DATE_EPOCH", Long.toString(modifiedTime.getEpochSecond()),
                "DPKG_DEB_COMPRESSOR_TYPE", "zstd",
                "DPKG_DEB_COMPRESSOR_LEVEL", Integer.toString(zstdLevel)));
    if (process.start().waitFor() != 0) {
      throw new IOException("This command failed: " + String.join(" ", command));
    }
  }
}
