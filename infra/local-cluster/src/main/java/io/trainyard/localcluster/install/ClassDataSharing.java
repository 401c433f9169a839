package io.trainyard.localcluster.install;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.install.Installation.Program;
import io.trainyard.system.file.PatientFiles;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;

/**
 * The JVM flags for class data sharing. A JVM that exits normally can leave an archive of its
 * loaded classes, and the next JVM of this kind maps that archive instead of loading thousands of
 * classes again. The installation has archives already. If they do not fit, because Java or a jar
 * has changed, the first normal exit writes new ones to the user's folder. The JVM ignores an
 * archive that does not fit.
 *
 * @param installation its archives are preferred and never written here
 * @param userFolder the user's folder for new archives
 */
public record ClassDataSharing(Installation installation, Path userFolder) {
  private static final String WRITE = "-XX:ArchiveClassesAtExit=";

  /** Turns off warnings about archives, because the JVM runs without them, too. */
  private static final List<String> QUIET = List.of("-Xlog:cds=off", "-Xlog:cds+dynamic=off");

  /** The kinds of JVM that have an archive, and the program whose class path each one uses. */
  public enum JvmKind {
    MASTER(Program.NODE),
    WORKER(Program.NODE),
    EMBEDDED_MASTER(Program.NODE),
    EMBEDDED_WORKER(Program.NODE),
    KAFKA(Program.KAFKA),
    CASSANDRA(Program.CASSANDRA),
    SUPERVISOR(Program.CLI),
    DESKTOP(Program.DESKTOP);

    /** The JVMs of a local cluster and of the embedded mode. */
    public static final Set<JvmKind> OF_LOCAL_CLUSTER =
        Set.copyOf(EnumSet.complementOf(EnumSet.of(DESKTOP)));

    private final Program program;

    JvmKind(Program program) {
      this.program = program;
    }

    String file(Installation installation) {
      return prefix() + fingerprint(installation.classPath(program), java().version()) + ".jsa";
    }

    private JavaInstallation java() {
      JavaInstallation own = JavaInstallation.ofThisProcess();
      return this == CASSANDRA ? CassandraJava.ofThisMachine().find().orElse(own) : own;
    }

    String prefix() {
      return name().toLowerCase(Locale.ROOT) + "-";
    }
  }

  /** Only one process of each kind should write the archive. */
  public List<String> flags(JvmKind kind, boolean writes) {
    if (installation.archives().isEmpty()) {
      return List.of();
    }
    String name = kind.file(installation);
    Optional<Path> found = packaged(name).or(() -> ifComplete(userFolder.resolve(name)));
    if (found.isPresent()) {
      return with("-XX:SharedArchiveFile=" + found.get());
    }
    // A JVM that writes an archive resolves its class path again for each class. On Windows, that
    // makes the first start many times as long.
    if (!writes
        || "false".equals(System.getenv("TRAINYARD_WRITE_ARCHIVES"))
        || SystemRequirements.isWindows()
        || !kind.java().canWriteClassArchives()) {
      return List.of();
    }
    removeOutdated(kind);
    return with(WRITE + userFolder.resolve(name));
  }

  /** Returns whether a process with this command line writes an archive when it exits. */
  public static boolean isWrittenBy(List<String> command) {
    return command.stream().anyMatch(argument -> argument.startsWith(WRITE));
  }

  private static List<String> with(String flag) {
    return List.of(flag, QUIET.get(0), QUIET.get(1));
  }

  /** Returns whether an installation has fitting archives for all these kinds. */
  public static boolean isPackagedIn(Installation installation, Set<JvmKind> kinds) {
    ClassDataSharing archive = new ClassDataSharing(installation, Path.of(""));
    return kinds.stream().allMatch(kind -> archive.packaged(kind.file(installation)).isPresent());
  }

  /** Replaces archives that no longer fit by those of a rehearsal start, on the same disk. */
  public static void moveIntoInstallation(Installation installation, Path made) throws IOException {
    Path folder = installation.archives().orElseThrow();
    Files.createDirectories(folder);
    for (JvmKind kind : JvmKind.values()) {
      String file = kind.file(installation);
      Optional<Path> archive = ifComplete(made.resolve(file));
      if (archive.isPresent()) {
        remove(folder, kind);
        PatientFiles.move(archive.get(), folder.resolve(file));
      }
    }
  }

  private Optional<Path> packaged(String name) {
    return installation.archives().map(folder -> folder.resolve(name)).filter(Files::exists);
  }

  /** Ignores incomplete archives. The JVM writes the first bytes last. */
  private static Optional<Path> ifComplete(Path archive) {
    if (!Files.exists(archive)) {
      return Optional.empty();
    }
    try (DataInputStream in = new DataInputStream(Files.newInputStream(archive))) {
      return in.available() >= Integer.BYTES && in.readInt() != 0
          ? Optional.of(archive)
          : Optional.empty();
    } catch (IOException e) {
      throw new LocalClusterException(
          "The file " + archive + " cannot be read: " + e.getMessage(), e);
    }
  }

  private void removeOutdated(JvmKind kind) {
    try {
      Files.createDirectories(userFolder);
      remove(userFolder, kind);
    } catch (IOException e) {
      throw new LocalClusterException(
          "The folder " + userFolder + " cannot be written: " + e.getMessage(), e);
    }
  }

  private static void remove(Path folder, JvmKind kind) throws IOException {
    try (DirectoryStream<Path> older = Files.newDirectoryStream(folder, kind.prefix() + "*.jsa")) {
      for (Path file : older) {
        PatientFiles.deleteTree(file);
      }
    }
  }

  /**
   * A checksum of the Java version and of the name, size and modification time of every jar. The
   * time is in seconds, as in the JVM's own check.
   */
  private static String fingerprint(ClassPath classPath, String javaVersion) {
    CRC32 sum = new CRC32();
    sum.update(bytes(javaVersion));
    try {
      for (String entry : classPath.entries()) {
        Path jar = classPath.folder().resolve(entry);
        long age = Files.getLastModifiedTime(jar).to(TimeUnit.SECONDS);
        sum.update(bytes(entry + " " + Files.size(jar) + " " + age + "\n"));
      }
    } catch (IOException e) {
      throw new LocalClusterException("The program cannot be read: " + e.getMessage(), e);
    }
    return Long.toHexString(sum.getValue());
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
