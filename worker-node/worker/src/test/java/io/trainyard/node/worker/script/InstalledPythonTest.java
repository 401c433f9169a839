package io.trainyard.node.worker.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class InstalledPythonTest {
  @TempDir Path root;

  @Test
  void theSystemsOldPythonComesLastButOneThatTheOwnerHasChosenCounts() throws IOException {
    FakePrograms.write(root.resolve("store/python3"), "exit 49");
    FakePrograms.write(root.resolve("system/uname"), "");
    python("system", false);
    python("conda", false);
    python("homebrew", true);

    assertThat(chosen("store", "system", "homebrew")).isEqualTo("homebrew");
    assertThat(chosen("store", "system")).isEqualTo("system");
    assertThat(chosen("conda", "homebrew")).isEqualTo("conda");
  }

  @Test
  void aSandboxShowsEachLinkToTheProgramButNotTheProjectAroundIt() throws IOException {
    FakePrograms.write(root.resolve("uv/bin/python3"), "");
    for (String[] link : new String[][] {{"local", "uv"}, {"project", "local"}}) {
      Files.createSymbolicLink(
          Files.createDirectories(root.resolve(link[0] + "/bin")).resolve("python3"),
          Path.of("../../" + link[1] + "/bin/python3"));
    }
    String project = root.resolve("project").toString();
    var python =
        new InstalledPython(
            project + "/bin/python3", "", true, List.of(project), List.of(), Map.of());

    assertThat(python.files().map(file -> root.relativize(file).toString()))
        .contains("project/bin", "project/lib", "local/bin", "uv/bin")
        .doesNotContain("project", "local");
  }

  private void python(String name, boolean recent) throws IOException {
    var answer = new InstalledPython(name, "3", recent, List.of(), List.of(), Map.of());
    FakePrograms.write(root.resolve(name + "/python3"), "echo '" + Json.text(answer) + "'");
  }

  private String chosen(String... folders) throws IOException {
    String path = Stream.of(folders).map(it -> root + "/" + it).collect(Collectors.joining(":"));
    return InstalledPython.find(Map.of("PATH", path), root).orElseThrow().executable();
  }
}
