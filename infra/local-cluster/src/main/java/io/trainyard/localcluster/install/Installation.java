package io.trainyard.localcluster.install;

import io.trainyard.localcluster.LocalClusterException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the class path of each program, in a distribution or in the source tree. Immutable. */
public sealed interface Installation {
  /** For child processes, it includes the class that watches their parent. */
  ClassPath classPath(Program program);

  /** The folder with the class archives of this installation. It may not exist. */
  Optional<Path> archives();

  /** The folder with the unpacked native libraries of this installation. It may not exist. */
  Optional<Path> natives();

  /** The folder with the jars of a program and its dependencies. */
  Path jars(Program program);

  /** The folder with the programs of Redis in {@code bin}, and their libraries in {@code lib}. */
  Path redisFolder();

  enum Program {
    CLI,
    DESKTOP,
    NODE,
    KAFKA,
    CASSANDRA,
    /** The gateway and the tunnel are on the command line's class path. */
    GATEWAY;

    /** Returns whether it exits together with the process that started it. */
    boolean hasParent() {
      return this != CLI && this != DESKTOP;
    }

    String folder() {
      return this == GATEWAY ? CLI.folder() : name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Returns the first of these that exists: the distribution in the folder that system property
   * {@code trainyard.lib} names, the distribution that this class was loaded from, and the source
   * tree around the folder that {@code trainyard.sources} names. That property defaults to the
   * working folder.
   *
   * @throws LocalClusterException if there is no installation
   */
  static Installation find() {
    String named = System.getProperty("trainyard.lib", "");
    if (!named.isBlank()) {
      return new Distribution(Path.of(named).toAbsolutePath());
    }
    Path sources = Path.of(System.getProperty("trainyard.sources", "")).toAbsolutePath();
    return Distribution.around(ownLocation())
        .or(() -> SourceTree.around(sources))
        .orElseThrow(() ->
            new LocalClusterException(
                "The programs of the services were not found; build them with"
                    + " ./mvnw -DskipTests package."));
  }

  static Path ownLocation() {
    try {
      return Path.of(
          Installation.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("the local cluster was not loaded from a file", e);
    }
  }

  /** A built distribution, with one folder of jars for each program. */
  record Distribution(Path lib) implements Installation {
    static Optional<Installation> around(Path jar) {
      Path folder = jar.getParent();
      if (folder == null
          || !(folder.endsWith(Path.of("lib", "cli"))
              || folder.endsWith(Path.of("lib", "desktop")))) {
        return Optional.empty();
      }
      return Optional.of(new Distribution(folder.resolve("..").normalize()));
    }

    @Override
    public ClassPath classPath(Program program) {
      Path jars = jars(program);
      List<Path> found =
          program.hasParent() ? ClassPath.jars(jars, lib.resolve("child")) : ClassPath.jars(jars);
      return new ClassPath(lib, found.stream().map(jar -> lib.relativize(jar).toString()).toList());
    }

    @Override
    public Optional<Path> archives() {
      return Optional.of(lib.resolve("archive"));
    }

    @Override
    public Optional<Path> natives() {
      return Optional.of(lib.resolve("natives"));
    }

    @Override
    public Path jars(Program program) {
      Path folder = lib.resolve(program.folder());
      if (!Files.isDirectory(folder)) {
        throw new LocalClusterException(
            "The folder " + folder + " is missing; install Trainyard again.");
      }
      return folder;
    }

    @Override
    public Path redisFolder() {
      return lib.resolve("redis");
    }
  }

  /** The built source tree. It has only the data services; nodes need a distribution. */
  record SourceTree(Path root) implements Installation {
    static Optional<Installation> around(Path folder) {
      @Nullable Path root = folder;
      while (root != null && !Files.isDirectory(root.resolve("infra/services/kafka/target/lib"))) {
        root = root.getParent();
      }
      return Optional.ofNullable(root).map(SourceTree::new);
    }

    @Override
    public ClassPath classPath(Program program) {
      Path jars = jars(program);
      List<Path> all = new ArrayList<>();
      all.add(jars.resolveSibling("classes"));
      all.addAll(ClassPath.jars(jars));
      all.add(root.resolve("infra/services/child/target/classes"));
      return new ClassPath(root, all.stream().map(Path::toString).toList());
    }

    /** There are no archives, because a JVM cannot archive classes from folders. */
    @Override
    public Optional<Path> archives() {
      return Optional.empty();
    }

    @Override
    public Optional<Path> natives() {
      return Optional.empty();
    }

    @Override
    public Path jars(Program program) {
      if (program == Program.NODE || program == Program.GATEWAY || !program.hasParent()) {
        throw new LocalClusterException(
            "Nodes and the desktop need a distribution; build one with ./mvnw package.");
      }
      return root.resolve("infra/services").resolve(program.folder()).resolve("target/lib");
    }

    @Override
    public Path redisFolder() {
      return root.resolve("infra/services/redis/target/lib");
    }
  }
}
