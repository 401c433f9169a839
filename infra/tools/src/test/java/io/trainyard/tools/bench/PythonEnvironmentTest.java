package io.trainyard.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.LocalClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a shell script stands in for Python")
class PythonEnvironmentTest {
  /** Its pip fails while the file "offline" exists, and else adds a line to the file "installs". */
  @TempDir Path folder;

  private final List<String> notices = new ArrayList<>();
  private PythonEnvironment environment;

  @BeforeEach
  void writePython() throws IOException {
    Path python =
        Files.writeString(
            folder.resolve("python3"),
            """
            #!/bin/sh
            cd '%s'
            if [ "$2" = venv ]; then mkdir -p "$4/bin" && cp "$0" "$4/bin/python"
            elif [ -e offline ]; then echo 'No connection' >&2; exit 1
            else echo "$2 $3" >> installs
            fi
            """
                .formatted(folder));
    Files.setPosixFilePermissions(python, PosixFilePermissions.fromString("rwx------"));
    Path requirements = Files.writeString(folder.resolve("requirements.txt"), "torch==2.13.0");
    environment =
        new PythonEnvironment(folder.resolve("cache/pytorch"), requirements, python.toString());
  }

  private List<String> installs() throws IOException {
    return Files.readAllLines(folder.resolve("installs"));
  }

  @Test
  void installsOnceAndSaysHowLargeThatIs() throws Exception {
    environment.python(notices::add);

    String python = environment.python(notices::add);

    assertThat(python).isEqualTo(folder.resolve("cache/pytorch/bin/python").toString());
    assertThat(installs()).containsExactly("pip install");
    assertThat(notices).singleElement().asString().contains("cache/pytorch", "2.8 GB");
  }

  @Test
  void installsAgainIfTheRequirementsHaveChanged() throws Exception {
    environment.python(notices::add);
    Files.writeString(environment.requirements(), "torch==2.14.0");

    environment.python(notices::add);

    assertThat(installs()).hasSize(2);
  }

  @Test
  void repeatsAnInstallationThatHasFailed() throws Exception {
    Path offline = Files.createFile(folder.resolve("offline"));
    assertThatThrownBy(() -> environment.python(notices::add))
        .hasMessageContaining("PyTorch could not be installed (No connection; see ");
    Files.delete(offline);

    environment.python(notices::add);

    assertThat(installs()).hasSize(1);
  }

  @Test
  void saysWhatToDoWithoutPython() throws IOException {
    Files.delete(Path.of(environment.basePython()));

    assertThatThrownBy(() -> environment.python(notices::add))
        .isInstanceOf(LocalClusterException.class)
        .hasMessageContainingAll("install Python 3.14 or later", "or set TRAINYARD_PYTHON");
  }
}
