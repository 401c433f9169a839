package io.trainyard.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Programs and scripts that use a released version also work with this one: everything that the
 * version offered still exists. {@code -Drecorded.write=VERSION} records the current state.
 */
public class ReleasedApiTest {
  private static final Path ROOT = RepositoryTest.root();
  private static final Path RELEASED =
      ROOT.resolve("infra/distribution/src/test/resources/released");
  private static final String API = "api.txt";
  private static final String SCRIPTS = "scripts.txt";

  /** The API for Java programs of users. */
  private static NavigableSet<String> api() {
    return JavaApi.ofPackages("io.trainyard.contract", "io.trainyard.client");
  }

  /** Fails if the version is already recorded, because recorded versions must not change. */
  @BeforeAll
  static void recordNewVersion() throws IOException {
    String version = System.getProperty("recorded.write");
    if (version != null) {
      Path folder = Files.createDirectory(RELEASED.resolve(version));
      Files.write(folder.resolve(API), api());
      Files.write(folder.resolve(SCRIPTS), ScriptApi.current(ROOT));
    }
  }

  @Test
  void releasedClassesAndMembersStillExist() throws IOException {
    assertNothingIsMissing(API, api());
  }

  @Test
  void releasedCommandsRoutesAndSettingsStillExist() throws IOException {
    assertNothingIsMissing(SCRIPTS, ScriptApi.current(ROOT));
  }

  /** A record that grows keeps its released constructors, and gets no others. */
  @Test
  void everySecondaryConstructorOfARecordIsReleased() throws IOException {
    Set<String> released = new HashSet<>();
    try (Stream<Path> versions = Files.list(RELEASED)) {
      for (Path version : versions.toList()) {
        released.addAll(Files.readAllLines(version.resolve(API)));
      }
    }

    assertThat(
            JavaApi.classes("io.trainyard.contract", "io.trainyard.client")
                .flatMap(JavaApi::secondaryConstructors))
        .isNotEmpty()
        .filteredOn(constructor -> !released.contains(constructor))
        .as("use the canonical constructor, a named factory or a fixture of the tests")
        .isEmpty();
  }

  @Test
  void onlyASecondaryConstructorIsReportedAsOne() {
    assertThat(JavaApi.secondaryConstructors(Sample.class))
        .containsExactly(Sample.class.getName() + " constructor()");
  }

  @Test
  void aRemovedOrChangedMemberIsReported() {
    List<String> released =
        List.of(
            Sample.class.getName(),
            Sample.class.getName() + " constructor(int)",
            Sample.class.getName() + " component size: int",
            Sample.class.getName() + " method twice(): int",
            Sample.class.getName() + " method thrice(): int",
            Sample.class.getName() + " method twice(): long");

    assertThat(missing(released, JavaApi.lines(Sample.class).collect(Collectors.toSet())))
        .containsExactly(
            Sample.class.getName() + " method thrice(): int",
            Sample.class.getName() + " method twice(): long");
  }

  private static void assertNothingIsMissing(String file, Set<String> current) throws IOException {
    try (Stream<Path> versions = Files.list(RELEASED)) {
      List<Path> all = versions.toList();
      assertThat(all).isNotEmpty();
      for (Path version : all) {
        List<String> released = Files.readAllLines(version.resolve(file));
        assertThat(released).hasSizeGreaterThan(100);
        assertThat(missing(released, current))
            .as("missing, although version %s has it", version.getFileName())
            .isEmpty();
      }
    }
  }

  private static List<String> missing(List<String> released, Set<String> current) {
    return released.stream().filter(line -> !current.contains(line)).toList();
  }

  /** A class whose API the test knows. */
  public record Sample(int size) {
    public Sample() {
      this(1);
    }

    public int twice() {
      return 2 * size;
    }
  }
}
