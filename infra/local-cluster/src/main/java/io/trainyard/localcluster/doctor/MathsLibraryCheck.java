package io.trainyard.localcluster.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.data.FileTree;
import io.trainyard.localcluster.doctor.TrialProcess.Outcome;
import io.trainyard.localcluster.launch.MathsCheckLaunchConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Checks that the maths library loads and that the processor supports its instructions. A separate
 * process loads it, because an unsupported instruction ends the process.
 */
final class MathsLibraryCheck {
  static final String NAME = "Maths";

  private static final int ABORTED = 128 + 6;
  private static final int ILLEGAL_INSTRUCTION = 128 + 4;

  private final MathsCheckLaunchConfig launch;

  MathsLibraryCheck(MathsCheckLaunchConfig launch) {
    this.launch = launch;
  }

  DoctorFinding examine() throws IOException {
    Path scratch = Files.createTempDirectory(launch.home().folder(), "doctor");
    try {
      List<String> command = launch.command(scratch);
      return judge(
          new TrialProcess(command, launch.folder(), launch.environment()).run(), launch.natives());
    } finally {
      FileTree.delete(scratch);
    }
  }

  /**
   * @param natives the folder with the unpacked library
   */
  static DoctorFinding judge(Outcome trial, Path natives) throws IOException {
    String last = trial.lastLine();
    if (trial.succeeded()) {
      return loaded(Json.tree(last.getBytes(StandardCharsets.UTF_8)));
    }
    String remedy = "rm -r " + ShellQuoting.quoted(natives);
    if (trial.exitCode() == Outcome.TIMED_OUT) {
      return DoctorFinding.warning(
          NAME,
          "The maths library did not load within a minute; is this computer busy?",
          "trainyard doctor");
    }
    boolean died = trial.exitCode() == ABORTED || trial.exitCode() == ILLEGAL_INSTRUCTION;
    if (died && trial.output().contains("SIGILL")) {
      return DoctorFinding.fails(
          NAME,
          "This processor lacks instructions that the maths library uses; train on the cluster of"
              + " another computer",
          "trainyard desktop");
    }
    return DoctorFinding.fails(
        NAME, last.isEmpty() ? "The maths library does not load" : last, remedy);
  }

  private static DoctorFinding loaded(JsonNode report) {
    boolean simd = report.path("simd").asBoolean();
    String found = "The maths library loads with " + kernels(report.path("blasCore").asText());
    return DoctorFinding.ok(
        NAME,
        found
            + (simd
                ? ", and Java's vectors are fast"
                : "; networks train more slowly, because this processor has no fused multiply-add"));
  }

  private static String kernels(String core) {
    return core.startsWith("chosen") ? "OpenBLAS" : "OpenBLAS for " + core;
  }
}
