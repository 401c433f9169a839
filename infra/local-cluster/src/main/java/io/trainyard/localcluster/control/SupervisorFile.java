package io.trainyard.localcluster.control;

import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.home.PrivateFile;
import io.trainyard.localcluster.process.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** The content of {@code supervisor.json}: the process and the HTTP port of the supervisor. */
record SupervisorFile(ProcessIdentity process, int port) {
  void write(Path file) throws IOException {
    PrivateFile.writeJson(file, this);
  }

  /** Returns empty if there is no such file, or the process that wrote it no longer runs. */
  static Optional<SupervisorFile> readIfRunning(Path file) throws IOException {
    try {
      return Optional.of(Json.read(Files.readAllBytes(file), SupervisorFile.class))
          .filter(noted -> noted.process.findAlive().isPresent());
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }
}
