package io.trainyard.localcluster.install;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.system.file.PatientFiles;
import io.trainyard.system.script.queue.Programs;
import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the Redis or Valkey with the highest version that runs on this computer: that of the
 * installation, or {@code redis-server} or {@code valkey-server} on the PATH. Not thread-safe.
 */
public final class RedisBinary {
  private static final List<String> NAMES = List.of("redis-server", "valkey-server");
  private static final Pattern VERSION = Pattern.compile("v=(\\d{1,4}\\.\\d{1,4}\\.\\d{1,4})");

  /** Older versions have no access control lists. */
  private static final Version OLDEST = Version.parse("6");

  private final String searchPath;
  private final Installation installation;
  private final Path copyFolder;

  public record Found(Path program, Version version) {}

  public RedisBinary(String searchPath, Installation installation, Path binFolder) {
    this.searchPath = searchPath;
    this.installation = installation;
    this.copyFolder = binFolder.resolve("redis");
  }

  /**
   * Prefers the installation's own Redis among equal versions.
   *
   * @throws LocalClusterException if no Redis runs on this computer
   */
  public Found find() {
    return Stream.concat(bundled().stream(), onPath(NAMES))
        .flatMap(program -> tryOut(program).stream())
        .filter(found -> found.version().compareTo(OLDEST) >= 0)
        .reduce((best, next) -> next.version().compareTo(best.version()) > 0 ? next : best)
        .orElseThrow(() ->
            new LocalClusterException(
                "Redis does not start on this machine; install redis-server or valkey-server and try again: "
                    + installCommand()));
  }

  /** The command that installs one with the package manager of this computer. */
  public String installCommand() {
    if (onPath(List.of("dnf")).findAny().isPresent()) {
      return "sudo dnf install valkey";
    } else if (onPath(List.of("pacman")).findAny().isPresent()) {
      return "sudo pacman -S valkey";
    }
    boolean mac = System.getProperty("os.name").startsWith("Mac");
    return mac ? "brew install valkey" : "sudo apt-get install redis-server";
  }

  private Stream<Path> onPath(List<String> names) {
    return Arrays.stream(searchPath.split(File.pathSeparator, -1))
        .filter(folder -> !folder.isBlank())
        .flatMap(folder -> names.stream().map(name -> Path.of(folder, name)))
        .filter(Files::isExecutable);
  }

  /** Copies the programs, because the files of an installation need not be executable. */
  private List<Path> bundled() {
    try {
      var _ = copyAll("lib");
      return copyAll("bin");
    } catch (IOException e) {
      throw new LocalClusterException(
          "Redis could not be copied to " + copyFolder + ": " + e.getMessage(), e);
    }
  }

  private List<Path> copyAll(String part) throws IOException {
    Path folder = installation.redisFolder().resolve(part);
    List<Path> copies = new ArrayList<>();
    if (Files.isDirectory(folder)) {
      try (Stream<Path> files = Files.list(folder)) {
        // A Mac has two programs, and arm64 is better than amd64 where both run.
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          copies.add(copy(file, Files.createDirectories(copyFolder.resolve(part))));
        }
      }
    }
    return copies;
  }

  private static Path copy(Path file, Path folder) throws IOException {
    Path copy = folder.resolve(file.getFileName());
    if (Files.isExecutable(copy) && Files.mismatch(file, copy) < 0) {
      return copy;
    }
    Path part = folder.resolve(file.getFileName() + "." + ProcessHandle.current().pid() + ".part");
    Files.copy(file, part, StandardCopyOption.REPLACE_EXISTING);
    if (!part.toFile().setExecutable(true, true)) {
      throw new IOException(part + " cannot be made executable");
    }
    return PatientFiles.move(part, copy, StandardCopyOption.ATOMIC_MOVE);
  }

  private static Optional<Found> tryOut(Path program) {
    Matcher version = VERSION.matcher(versionOutput(program));
    return version.find()
        ? Optional.of(new Found(program, Version.parse(version.group(1))))
        : Optional.empty();
  }

  /** The output of {@code --version}. Empty if the program does not run. */
  private static String versionOutput(Path program) {
    try {
      return Programs.output(
          new ProcessBuilder(program.toString(), "--version"), Duration.ofSeconds(10));
    } catch (IOException e) {
      return "";
    }
  }
}
