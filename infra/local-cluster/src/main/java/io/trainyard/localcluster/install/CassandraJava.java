package io.trainyard.localcluster.install;

import io.trainyard.localcluster.LocalClusterException;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a Java 17 for Cassandra. Cassandra 5 needs the security manager, which Java 18 turned off
 * and Java 24 removed. All other processes use the Java of this one.
 */
public final class CassandraJava {
  static final int NEEDED = 17;

  /** Where {@link JavaDownload} puts a Java, in the user's folder. */
  static final String DOWNLOADS = ".cache/trainyard/java";

  /** Folders in which systems and tools install one or more Javas. */
  private static final List<String> SYSTEM_FOLDERS =
      List.of("usr/lib/jvm", "usr/lib64/jvm", "usr/java", "opt/java", "opt");

  private static final List<String> USER_FOLDERS =
      List.of(".sdkman/candidates/java", ".jdks", ".gradle/jdks");

  /** The path of the Java home within a JDK's folder on macOS. */
  static final String MAC_HOME = "Contents/Home";

  private static final List<String> MAC_FOLDERS =
      List.of(
          "Library/Java/JavaVirtualMachines",
          "opt/homebrew/opt/openjdk@17/libexec",
          "usr/local/opt/openjdk@17/libexec");

  private final Path ownHome;
  private final Map<String, String> environment;
  private final Path root;
  private final Path userHome;

  /**
   * @param root the root folder of the file system, which tests replace
   */
  CassandraJava(Path ownHome, Map<String, String> environment, Path root, Path userHome) {
    this.ownHome = ownHome;
    this.environment = environment;
    this.root = root;
    this.userHome = userHome;
  }

  public static CassandraJava ofThisMachine() {
    return new CassandraJava(
        Path.of(System.getProperty("java.home")),
        System.getenv(),
        Path.of("/"),
        Path.of(System.getProperty("user.home", "")));
  }

  public Optional<JavaInstallation> find() {
    return homes()
        .flatMap(home -> JavaInstallation.in(home).stream())
        .filter(java -> java.feature() == NEEDED)
        .findFirst();
  }

  public JavaInstallation require() {
    return find()
        .orElseThrow(() ->
            new LocalClusterException(
                "Cassandra needs Java 17, and this computer has none. `trainyard up` downloads it."));
  }

  private Stream<Path> homes() {
    // The packages for Linux and macOS contain it inside their own Java.
    Stream<Path> packaged = Stream.of(ownHome.resolve("cassandra"));
    Stream<Path> chosen =
        Stream.ofNullable(environment.get("JAVA_HOME")).flatMap(CassandraJava::folderNamed);
    Stream<Path> onPath =
        Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator, -1))
            .flatMap(CassandraJava::folderNamed)
            .flatMap(folder -> homeOf(CurrentJava.in(folder)).stream());
    Stream<Path> ofSystem =
        SYSTEM_FOLDERS.stream().flatMap(folder -> foldersIn(root.resolve(folder)).stream());
    Stream<Path> ofUser =
        USER_FOLDERS.stream().flatMap(folder -> foldersIn(userHome.resolve(folder)).stream());
    // Only this folder is complete: an interrupted download leaves a part of a Java beside it.
    Stream<Path> downloaded = Stream.of(userHome.resolve(DOWNLOADS).resolve(JavaDownload.NAME));
    Stream<Path> ofMac =
        Stream.concat(
                MAC_FOLDERS.stream().map(root::resolve),
                Stream.of(userHome.resolve(MAC_FOLDERS.get(0))))
            .flatMap(folder -> foldersIn(folder).stream())
            .map(folder -> folder.resolve(MAC_HOME));
    return Stream.of(packaged, chosen, onPath, ofSystem, ofUser, downloaded, ofMac)
        .flatMap(homes -> homes);
  }

  /** On Windows, a variable can contain characters that no path may have. */
  private static Stream<Path> folderNamed(String text) {
    try {
      return text.isEmpty() ? Stream.empty() : Stream.of(Path.of(text));
    } catch (InvalidPathException e) {
      return Stream.empty();
    }
  }

  /** The folder of the Java to which a program on the search path belongs. */
  private static Optional<Path> homeOf(Path program) {
    try {
      return Files.isExecutable(program)
          ? Optional.ofNullable(program.toRealPath().getParent()).map(Path::getParent)
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static List<Path> foldersIn(Path parent) {
    List<Path> folders = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(parent, Files::isDirectory)) {
      found.forEach(folders::add);
    } catch (IOException e) {
      return List.of(); // Most of these folders do not exist.
    }
    folders.sort(null);
    return folders;
  }
}
