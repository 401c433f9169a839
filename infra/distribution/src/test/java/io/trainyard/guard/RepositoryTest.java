package io.trainyard.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Limits the folders in the root, the size of packages and the length of source files. */
class RepositoryTest {
  private static final int MAX_LINES = 400;
  private static final int MAX_FILES = 35;

  /** Lists of constants, which cannot be split. */
  private static final Set<String> LISTS = Set.of("ImportNote.java", "ReasonCode.java");

  private static final Path ROOT = root();

  /** A class name in a string, with which a program starts another one. */
  private static final Pattern CLASS_IN_STRING =
      Pattern.compile("\"(io(?:\\.[a-z]+)+\\.[A-Z]\\w+)\"");

  @Test
  void theRootHasOnlyTheAgreedFolders() throws IOException {
    try (Stream<Path> entries = Files.list(ROOT)) {
      assertThat(
              entries
                  .filter(Files::isDirectory)
                  .map(folder -> folder.getFileName().toString())
                  .filter(name -> !name.startsWith(".") && !name.equals("target")))
          .isSubsetOf("desktop-app", "worker-node", "infra", "installer", "docs");
    }
  }

  @Test
  void theReadmeOfAFolderNamesEachModuleInIt() throws IOException {
    for (String parent : List.of("worker-node", "infra")) {
      String readme = read(ROOT.resolve(parent).resolve("README.md"));
      try (Stream<Path> entries = Files.list(ROOT.resolve(parent))) {
        assertThat(
                entries
                    .filter(Files::isDirectory)
                    .filter(folder -> Files.exists(folder.resolve("pom.xml"))))
            .isNotEmpty()
            .allMatch(module -> readme.contains("(" + module.getFileName() + ")"));
      }
    }
  }

  @Test
  void noSourceFileIsTooLong() throws IOException {
    try (Stream<Path> files = Files.walk(ROOT)) {
      List<Path> tooLong =
          files
              .filter(file -> file.toString().endsWith(".java"))
              .filter(file -> !file.toString().contains("/target/"))
              .filter(file -> !LISTS.contains(file.getFileName().toString()))
              .filter(file -> lines(file) > MAX_LINES)
              .toList();
      assertThat(tooLong).isEmpty();
    }
  }

  @Test
  void everyClassNamedInAStringExists() throws IOException {
    List<Path> sources;
    try (Stream<Path> files = Files.walk(ROOT)) {
      sources =
          files
              .filter(file -> file.toString().endsWith(".java"))
              .filter(file -> file.toString().contains("/src/main/"))
              .toList();
    }
    Set<String> named =
        sources.stream()
            .flatMap(file -> CLASS_IN_STRING.matcher(read(file)).results())
            .map(match -> match.group(1))
            .collect(Collectors.toSet());

    assertThat(named)
        .contains("io.trainyard.node.Main")
        .allMatch(name -> sources.stream().anyMatch(file -> file.endsWith(fileOf(name))));
  }

  /** Java silently takes the last of two values. */
  @Test
  void noPropertiesFileHasAKeyTwice() throws IOException {
    Pattern key = Pattern.compile("(?m)^([\\w.-]+) ?=");
    try (Stream<Path> files = Files.walk(ROOT)) {
      assertThat(files.filter(file -> file.toString().matches(".*/src/main/.*\\.properties")))
          .isNotEmpty()
          .allSatisfy(file ->
              assertThat(key.matcher(read(file)).results().map(match -> match.group(1)))
                  .doesNotHaveDuplicates());
    }
  }

  private static Path fileOf(String className) {
    return Path.of(className.replace('.', '/') + ".java");
  }

  private static long lines(Path file) {
    return read(file).lines().count();
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The root folder of the repository. */
  static Path root() {
    Path folder = Path.of("").toAbsolutePath();
    while (!Files.exists(folder.resolve("mvnw"))) {
      folder = java.util.Objects.requireNonNull(folder.getParent(), "not within the repository");
    }
    return folder;
  }

  /** The classes of {@code contract} and {@code client} are released, so they cannot move. */
  @Test
  void noInternalPackageIsTooLarge() throws IOException {
    try (Stream<Path> files = Files.walk(ROOT)) {
      Map<Path, Long> sizes =
          files
              .filter(file -> file.toString().matches(".*/src/main/java/.*\\.java"))
              .filter(
                  file -> !file.toString().matches(".*/trainyard/(contract|client)/(?!internal).*"))
              .collect(Collectors.groupingBy(Path::getParent, Collectors.counting()));
      assertThat(sizes)
          .isNotEmpty()
          .allSatisfy((folder, size) ->
              assertThat(size).as(folder.toString()).isLessThanOrEqualTo(MAX_FILES));
    }
  }
}
