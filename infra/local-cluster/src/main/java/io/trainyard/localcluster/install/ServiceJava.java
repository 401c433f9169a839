package io.trainyard.localcluster.install;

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
 * Finds the Java for the services of the local cluster. Cassandra 5 needs the security manager,
 * which Java 18 turned off and Java 24 removed, so all services use Java 17. Without one, the
 * workers of a joined computer run on a later version, as the command and the control center do.
 */
public final class ServiceJava {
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

  private final JavaInstallation own;
  private final Map<String, String> environment;
  private final Path root;
  private final Path userHome;

  /**
   * @param root the root folder of the file system, which tests replace
   */
  ServiceJava(JavaInstallation own, Map<String, String> environment, Path root, Path userHome) {
    this.own = own;
    this.environment = environment;
    this.root = root;
    this.userHome = userHome;
  }

  public static ServiceJava ofThisMachine() {
    return new ServiceJava(
        JavaInstallation.ofThisProcess(),
        System.getenv(),
        Path.of("/"),
        Path.of(System.getProperty("user.home", "")));
  }

  /** The Java of this process if it fits, otherwise an installed one that does. */
  public Optional<JavaInstallation> find() {
    return own.feature() == NEEDED
        ? Optional.of(own)
        : homes()
            .flatMap(home -> JavaInstallation.in(home).stream())
            .filter(java -> java.feature() == NEEDED)
            .findFirst();
  }

  private Stream<Path> homes() {
    Stream<Path> chosen =
        Stream.ofNullable(environment.get("JAVA_HOME")).flatMap(ServiceJava::folderNamed);
    Stream<Path> onPath =
        Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator, -1))
            .flatMap(ServiceJava::folderNamed)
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
    return Stream.of(chosen, onPath, ofSystem, ofUser, downloaded, ofMac).flatMap(homes -> homes);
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
