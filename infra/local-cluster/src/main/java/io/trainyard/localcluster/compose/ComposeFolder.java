package io.trainyard.localcluster.compose;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.home.ClusterFile;
import io.trainyard.localcluster.install.Installation;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The folder with docker-compose.yml, and the secrets that the first start of the cluster creates.
 * Immutable, but reads its files again at each call.
 *
 * @param folder an absolute path
 * @param secrets absolute; the subfolder {@code secrets} if it exists and is writable, otherwise a
 *     folder in the user's home folder
 */
public record ComposeFolder(Path folder, Path secrets) {
  /** The environment variable that names another folder than the program's own. */
  public static final String VARIABLE = "TRAINYARD_COMPOSE_DIR";

  private static final Path PATH_IN_SOURCES = Path.of("infra", "compose");
  private static final String FILE = "docker-compose.yml";

  /**
   * Returns the folder that the environment names, otherwise the one of the package or source tree
   * around this program, otherwise the one around the working folder.
   *
   * @param own the folder for secrets if the compose folder cannot be written
   * @throws LocalClusterException if there is no such folder
   */
  public static ComposeFolder find(Map<String, String> environment, Path own) {
    String named = environment.getOrDefault(VARIABLE, "");
    if (!named.isBlank()) {
      return of(Path.of(named).toAbsolutePath(), own)
          .orElseThrow(() ->
              new LocalClusterException(
                  VARIABLE + " is " + named + ", which has no " + FILE + "."));
    }
    return Stream.of(Installation.ownLocation(), Path.of("").toAbsolutePath())
        .flatMap(start -> Stream.iterate(start, Objects::nonNull, Path::getParent))
        .map(place -> of(place.resolve(PATH_IN_SOURCES), own))
        .flatMap(Optional::stream)
        .findFirst()
        .orElseThrow(() ->
            new LocalClusterException(
                "The folder infra/compose with "
                    + FILE
                    + " is not here; set "
                    + VARIABLE
                    + " to it."));
  }

  private static Optional<ComposeFolder> of(Path folder, Path own) {
    if (!Files.exists(folder.resolve(FILE))) {
      return Optional.empty();
    }
    Path beside = folder.resolve("secrets").normalize();
    // Only the source tree has this folder. A package must not contain secrets.
    boolean there = Files.isDirectory(beside) && Files.isWritable(beside);
    return Optional.of(
        new ComposeFolder(folder.normalize(), there ? beside : own.toAbsolutePath()));
  }

  boolean hasOwnSecrets() {
    return secrets.equals(folder.resolve("secrets"));
  }

  public String token() {
    return read(secrets.resolve("token"), file -> Files.readString(file, US_ASCII).strip());
  }

  public Path certificateFolder() {
    return secrets.resolve("certificate");
  }

  /** Whether other computers can use the cluster, now or after the next start. */
  public boolean isShared() {
    return Files.exists(certificateFolder().resolve("key.p12"));
  }

  /** The file for {@code curl -H @file}. */
  public Path headerFile() {
    return secrets.resolve("auth-header");
  }

  public Path servicePasswordFile() {
    return secrets.resolve("service-password");
  }

  /** The file with the password of Grafana's user {@code admin}. */
  public Path grafanaPasswordFile() {
    return secrets.resolve("grafana-password");
  }

  /** The addresses of the cluster that was started last. It need not run now. */
  public ClusterFile cluster() {
    return read(clusterFile(), ClusterFile::read);
  }

  public boolean wasStarted() {
    return Files.exists(clusterFile());
  }

  /** The addresses of the master and then of the workers. */
  public List<URI> addresses() {
    ClusterFile cluster = cluster();
    List<URI> addresses = new ArrayList<>();
    addresses.add(URI.create(cluster.master()));
    cluster.workers().forEach(worker -> addresses.add(URI.create(worker)));
    return addresses;
  }

  private Path clusterFile() {
    return secrets.resolve("cluster.json");
  }

  private interface FileReader<T> {
    T of(Path file) throws IOException;
  }

  private static <T> T read(Path file, FileReader<T> fileReader) {
    if (!Files.exists(file)) {
      throw new LocalClusterException(
          "The cluster in containers was not started yet; start it with"
              + " `trainyard up --compose` or `docker-compose up --build`.");
    }
    try {
      return fileReader.of(file);
    } catch (IOException e) {
      throw new LocalClusterException(
          "The file " + file + " cannot be read: " + e.getMessage() + ".", e);
    }
  }
}
