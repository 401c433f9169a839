package io.trainyard.localcluster.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.doctor.TrialProcess.Outcome;
import io.trainyard.localcluster.home.NativeFolder;
import io.trainyard.localcluster.launch.NativeCheckLaunchConfig;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Checks that the native libraries load and that the processor supports their instructions. A
 * separate process loads them, because an unsupported instruction ends the process.
 */
record NativeLibrariesCheck(NativeCheckLaunchConfig launch) {
  static final String NAME = DoctorFinding.NATIVE_LIBRARIES;
  private static final String TREES = "Trees";
  private static final String ENCODERS = "Encoders";

  private static final int ABORTED = 128 + 6;
  private static final int ILLEGAL_INSTRUCTION = 128 + 4;

  List<DoctorFinding> examine() throws IOException {
    Path scratch =
        Files.createTempDirectory(NativeFolder.insteadOf(launch.home().folder()), "doctor");
    try {
      List<String> command = launch.command(scratch, List.of("--maths"));
      return judge(
          new TrialProcess(command, launch.folder(), launch.environment()).run(), launch.natives());
    } finally {
      PatientFiles.deleteTree(scratch);
    }
  }

  /**
   * @param natives the folder with the unpacked library
   */
  static List<DoctorFinding> judge(Outcome trial, Path natives) throws IOException {
    if (!trial.succeeded()) {
      return List.of(failed(trial, natives));
    }
    JsonNode report = Json.tree(trial.lastLine().getBytes(StandardCharsets.UTF_8));
    return List.of(
        loaded(report.path("maths")),
        // Scripts may look for this finding in `doctor --json`.
        DoctorFinding.ok(TREES, "Trees need no native library"),
        encoders(report.path("encoders")));
  }

  /** Runs on photos, texts and sounds use an encoder by default, so they would fail. */
  private static DoctorFinding encoders(JsonNode failure) {
    return failure.isMissingNode()
        ? DoctorFinding.ok(ENCODERS, "ONNX Runtime and the tokenizers load")
        : DoctorFinding.fails(
            ENCODERS,
            "Photos, texts and sounds need encoders, but " + failure.path("reason").asText(),
            failure.path("remedy").textValue());
  }

  private static DoctorFinding failed(Outcome trial, Path natives) {
    String last = trial.lastLine();
    if (trial.exitCode() == Outcome.TIMED_OUT) {
      return DoctorFinding.warning(
          NAME,
          "The native libraries did not load within a minute; is this computer busy?",
          "trainyard doctor");
    }
    boolean died = trial.exitCode() == ABORTED || trial.exitCode() == ILLEGAL_INSTRUCTION;
    if ((died && trial.output().contains("SIGILL"))
        || trial.output().contains("EXCEPTION_ILLEGAL_INSTRUCTION")) {
      return DoctorFinding.fails(
          NAME,
          "This processor lacks instructions that the native libraries use; train on the cluster"
              + " of another computer",
          "trainyard desktop");
    }
    return DoctorFinding.fails(
        NAME,
        last.isEmpty() ? "The native libraries do not load" : last,
        Shell.HERE.delete(natives));
  }

  private static DoctorFinding loaded(JsonNode report) {
    boolean simd = report.path("simd").asBoolean();
    String found = "The native libraries load with " + kernels(report.path("blasCore").asText());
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
