package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@code trainyard doctor} on this computer, which can run Trainyard. */
@OwnCluster(OwnCluster.SHARED)
@Tag("long")
class DoctorIT {
  private static final Path PROGRAM = Path.of("target/trainyard/bin/trainyard").toAbsolutePath();

  @TempDir Path folder;

  @Test
  void noCheckFailsOnThisComputer() throws IOException {
    ShellCommand.Result doctor = doctor(Map.of(), "--json");

    JsonNode report = doctor.json();
    assertThat(report.path("checks").findValuesAsText("verdict"))
        .as(doctor.out())
        .hasSizeGreaterThan(9)
        .doesNotContain("FAILS");
    assertThat(doctor.exitCode()).isZero();
    assertThat(found(report, "Maths")).startsWith("The native libraries load");
    assertThat(found(report, "Trees")).isEqualTo("Trees need no native library");
    assertThat(found(report, "Encoders")).isEqualTo("ONNX Runtime and the tokenizers load");
    assertThat(folder.resolve("home").toFile().list())
        .as("files that the checks leave")
        .isSubsetOf("token", "auth-header", "bin", "cache");
  }

  @Test
  void suggestsACommandIfTheHomeCannotBeUsed() throws IOException {
    Path file = Files.createFile(folder.resolve("file"));

    ShellCommand.Result doctor = doctor(Map.of("TRAINYARD_HOME", file.toString()));

    assertThat(doctor.exitCode()).isEqualTo(1);
    assertThat(doctor.out())
        .contains(file + " cannot be written")
        .contains("export TRAINYARD_HOME=")
        .contains("One check failed.");
    assertThat(doctor.err()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource(Mode.TESTED)
  void reportsWhatRuns(Mode mode) {
    String what = mode == Mode.EMBEDDED ? "The embedded mode" : "The default local cluster";
    ShellCommand.Result doctor = mode.shared().trainyard("doctor");

    assertThat(doctor.exitCode()).as(doctor.out()).isZero();
    assertThat(doctor.out()).contains(what + " is running").contains("Ready to train");
  }

  private ShellCommand.Result doctor(Map<String, String> variables, String... options) {
    Map<String, String> environment = new HashMap<>();
    environment.put("TRAINYARD_HOME", folder.resolve("home").toString());
    environment.put("LC_ALL", "C.UTF-8");
    environment.putAll(variables);
    List<String> command = new ArrayList<>(List.of(PROGRAM.toString(), "doctor"));
    command.addAll(List.of(options));
    return ShellCommand.run(folder, environment, command);
  }

  private static String found(JsonNode report, String check) {
    for (JsonNode finding : report.path("checks")) {
      if (finding.path("check").asText().equals(check)) {
        return finding.path("found").asText();
      }
    }
    throw new AssertionError("there is no check " + check + " in " + report);
  }
}
