package io.trainyard.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.acceptance.ClassPosition;
import io.trainyard.acceptance.ShellCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds two modules with the settings in {@code .mvn} and an empty Maven repository. Both need the
 * same library, so one waits while the other downloads it.
 */
@Tag("long")
@Tag("release")
@ClassPosition(1) // It only waits, which costs nothing while other suites still run.
class SlowDownloadIT {
  private static final Path ROOT = RepositoryTest.root();

  /** By default, Maven waits for another thread's download two times 30 seconds. */
  private static final Duration DOWNLOAD_TIME = Duration.ofSeconds(68);

  private static final Pattern MODULES = Pattern.compile("(?s)<modules>.*?</modules>");
  private static final Pattern COORDINATES = Pattern.compile("(?s)<groupId>.*?</version>");

  @TempDir Path project;

  @Test
  void aModuleWaitsAsLongAsAnotherOneDownloads() throws IOException {
    writeProject();
    // Failsafe names the repository of the running build, which has all plugins of the root pom.
    Path plugins = Path.of(System.getProperty("localRepository"));

    try (SlowMirror mirror = new SlowMirror(plugins, DOWNLOAD_TIME)) {
      ShellCommand.Result build = compile(mirror);

      assertThat(build.out()).doesNotContain("Could not acquire lock");
      assertThat(build.exitCode()).as("%s%s", build.out(), build.err()).isZero();
      assertThat(mirror.downloads()).isOne();
    }
  }

  private ShellCommand.Result compile(SlowMirror mirror) throws IOException {
    Path settings = Files.writeString(project.resolve("settings.xml"), mirror.settings());
    return ShellCommand.run(
        project,
        Map.of("MAVEN_ARGS", ""),
        List.of(
            ROOT.resolve("mvnw").toString(),
            "--batch-mode",
            "--quiet",
            "--settings=" + settings,
            "-Dmaven.repo.local=" + project.resolve("repository"),
            "compile"));
  }

  /** The root pom and the settings of this repository, with two modules that have no sources. */
  private void writeProject() throws IOException {
    Files.createDirectory(project.resolve(".mvn"));
    for (String file : List.of(".mvn/maven.config", ".mvn/jvm.config")) {
      Files.copy(ROOT.resolve(file), project.resolve(file));
    }
    String pom = Files.readString(ROOT.resolve("pom.xml"));
    String modules = "<modules><module>first</module><module>second</module></modules>";
    Files.writeString(project.resolve("pom.xml"), MODULES.matcher(pom).replaceFirst(modules));
    String parent = COORDINATES.matcher(pom).results().findFirst().orElseThrow().group();
    writeModule("first", parent);
    writeModule("second", parent);
  }

  private void writeModule(String name, String parent) throws IOException {
    Files.writeString(
        Files.createDirectory(project.resolve(name)).resolve("pom.xml"),
        """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <parent>%s</parent>
          <artifactId>%s</artifactId>
          <dependencies><dependency>%s</dependency></dependencies>
        </project>
        """
            .formatted(parent, name, SlowMirror.LIBRARY));
  }
}
