package io.trainyard.localcluster.doctor;

import io.trainyard.system.port.PortOwners;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the program that listens on a port: in /proc on Linux, where only root sees the processes
 * of other users, and with lsof on macOS.
 */
record PortOwnerFinder(Path proc) {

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
    Set<String> sockets = new PortOwners(proc).listeningSockets(port);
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
