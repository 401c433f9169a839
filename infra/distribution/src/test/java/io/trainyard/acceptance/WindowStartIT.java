package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what makes {@code trainyard desktop} quick, by the classes that its two JVMs load. */
@Tag("long")
class WindowStartIT {
  private static final Path PROGRAM = Path.of("target/trainyard/bin/trainyard").toAbsolutePath();

  /** The window is drawn into memory, and closes after it has shown each page. */
  private static final String UNATTENDED =
      "-Dglass.platform=Headless -Dprism.order=sw"
          + " -Djava.awt.headless=true -Dtrainyard.rehearsal=true";

  @TempDir static Path folder;

  @BeforeAll
  static void openForTheFirstTime() {
    Map<String, String> environment =
        Map.of(
            "TRAINYARD_HOME",
            folder.resolve("home").toString(),
            "DISPLAY",
            "unused",
            "_JAVA_OPTIONS",
            UNATTENDED + " -Xlog:class+load:file=" + folder.resolve("%p.log") + ":none");
    ShellCommand.Result result =
        ShellCommand.run(folder, environment, List.of(PROGRAM.toString(), "desktop"));
    assertThat(result.exitCode()).as(result.err()).isZero();
  }

  @Test
  void theCommandDoesNotReadAllCommandsFirst() throws IOException {
    assertThat(classesLoadedWith("io.trainyard.cli.Main "))
        .filteredOn(line -> line.startsWith("picocli.CommandLine$Interpreter "))
        .isEmpty();
  }

  @Test
  void theFirstWindowAlreadyUsesAClassArchive() throws IOException {
    assertThat(classesLoadedWith("io.trainyard.desktop.DesktopMain "))
        .filteredOn(line -> line.startsWith("javafx.scene.Scene "))
        .singleElement()
        .asString()
        .contains("source: shared objects file");
  }

  /** The lines in the log of the JVM with this main class: the name and source of each class. */
  private static List<String> classesLoadedWith(String main) throws IOException {
    List<String> found = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path log : files.filter(Files::isRegularFile).toList()) {
        List<String> lines = Files.readAllLines(log);
        if (lines.stream().anyMatch(line -> line.startsWith(main))) {
          found.addAll(lines);
        }
      }
    }
    assertThat(found).as("the classes loaded with " + main).isNotEmpty();
    return found;
  }
}
