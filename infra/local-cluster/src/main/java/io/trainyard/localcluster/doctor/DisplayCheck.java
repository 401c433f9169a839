package io.trainyard.localcluster.doctor;

import io.trainyard.localcluster.doctor.TrialProcess.Outcome;
import io.trainyard.localcluster.install.ClassPath;
import io.trainyard.localcluster.install.CurrentJava;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.install.Installation.Program;
import io.trainyard.system.converter.InstallCommand;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks whether the control center can open its window. A separate process connects to the display
 * but opens no window.
 *
 * @param display the value of DISPLAY
 */
record DisplayCheck(Installation installation, String display) {
  static final String NAME = "Screen";

  private static final String MAIN = "io.trainyard.desktop.JavaFxStartCheck";

  static DoctorFinding none() {
    return DoctorFinding.warning(
        NAME,
        "The control center needs a display; the command line has the same functions",
        "export DISPLAY=:0");
  }

  DoctorFinding examine() throws IOException {
    ClassPath classPath = installation.classPath(Program.DESKTOP);
    List<String> command =
        List.of(
            CurrentJava.path().toString(),
            "-XX:+UseSerialGC",
            "--enable-native-access=ALL-UNNAMED",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "-cp",
            classPath.text(),
            MAIN);
    return judge(
        new TrialProcess(command, classPath.folder(), Map.of("DISPLAY", display)).run(),
        System.getProperty("os.name"));
  }

  static DoctorFinding judge(Outcome trial, String system) {
    if (trial.succeeded()) {
      return DoctorFinding.ok(NAME, "The control center can open");
    }
    if (trial.exitCode() == Outcome.TIMED_OUT) {
      return DoctorFinding.warning(
          NAME,
          "The display did not answer within a minute; is this computer busy?",
          "trainyard doctor");
    }
    Optional<String> library = WindowLibraries.missing(trial.output());
    if (library.isPresent()) {
      return DoctorFinding.warning(
          NAME,
          "The control center needs " + library.get() + ", which is missing",
          InstallCommand.ofWindowLibraries());
    }
    return DoctorFinding.warning(
        NAME,
        "The control center cannot open: " + trial.lastLine(),
        system.startsWith("Linux") ? "export DISPLAY=:0" : null);
  }
}
