package io.trainyard.localcluster.doctor;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the program that listens on a port: in /proc on Linux, where only root sees the processes
 * of other users, and with lsof on macOS.
 */
record PortOwnerFinder(Path proc) {
  private static final String LISTENS = "0A";
  private static final int ADDRESS = 1;
  private static final int STATE = 3;
  private static final int INODE = 9;

  /** Returns the program that uses the port, such as {@code python3, pid 4711}. */
  static Optional<String> of(int port) {
    Path proc = Path.of("/proc");
    try {
      return Files.isDirectory(proc.resolve("net"))
          ? new PortOwnerFinder(proc).find(port)
          : byLsof(
              TrialProcess.of(List.of("lsof", "-nP", "-iTCP:" + port, "-sTCP:LISTEN", "-Fpc"))
                  .run());
    } catch (IOException e) {
      // The name is only a hint for the user.
      return Optional.empty();
    }
  }

  /** Parses lines such as "p4711" and "cpython3". */
  static Optional<String> byLsof(TrialProcess.Outcome lsof) {
    List<String> lines = lsof.output().lines().toList();
    return lsof.succeeded() && lines.size() > 1
        ? Optional.of(lines.get(1).substring(1) + ", pid " + lines.get(0).substring(1))
        : Optional.empty();
  }

  Optional<String> find(int port) throws IOException {
    Set<String> sockets = listening(port);
    try (DirectoryStream<Path> processes = Files.newDirectoryStream(proc, "[0-9]*")) {
      for (Path process : processes) {
        if (holds(process, sockets)) {
          String name = Files.readString(process.resolve("comm")).strip();
          return Optional.of(name + ", pid " + process.getFileName());
        }
      }
    }
    return Optional.empty();
  }

  /** The link targets of file descriptors for sockets that listen on the port. */
  private Set<String> listening(int port) throws IOException {
    String ending = String.format(Locale.ROOT, ":%04X", port);
    Set<String> sockets = new HashSet<>();
    for (String table : List.of("net/tcp", "net/tcp6")) {
      if (Files.exists(proc.resolve(table))) {
        Files.readAllLines(proc.resolve(table), US_ASCII).stream()
            .map(line -> line.strip().split("\\s+", -1))
            .filter(row -> row.length > INODE && row[STATE].equals(LISTENS))
            .filter(row -> row[ADDRESS].endsWith(ending))
            .forEach(row -> sockets.add("socket:[" + row[INODE] + "]"));
      }
    }
    return sockets;
  }

  private static boolean holds(Path process, Set<String> sockets) {
    try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
      return descriptors.anyMatch(descriptor -> sockets.contains(linkedTo(descriptor)));
    } catch (IOException | UncheckedIOException e) {
      return false; // The process belongs to another user or has just ended.
    }
  }

  private static String linkedTo(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).toString();
    } catch (IOException e) {
      return ""; // The descriptor was closed meanwhile.
    }
  }
}
