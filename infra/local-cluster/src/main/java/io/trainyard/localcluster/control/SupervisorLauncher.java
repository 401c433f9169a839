package io.trainyard.localcluster.control;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.install.ClassDataSharing;
import io.trainyard.localcluster.install.ClassDataSharing.JvmKind;
import io.trainyard.localcluster.install.ClassPath;
import io.trainyard.localcluster.install.CurrentJava;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.install.Installation.Program;
import io.trainyard.localcluster.install.SystemRequirements;
import io.trainyard.localcluster.launch.ThreadLimit;
import io.trainyard.system.file.PatientFiles;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Starts the supervisor in the background, detached from the terminal: neither Ctrl+C nor closing
 * the window stops it.
 */
public record SupervisorLauncher(SupervisorOptions options) {
  /** The system property with the id of the process that has started the supervisor. */
  static final String STARTER = "trainyard.starter";

  private static final long MAX_LOG_BYTES = 5L << 20;

  /**
   * Returns once {@link SupervisorClient} can connect to the supervisor, or the supervisor has
   * exited. The supervisor's first line of output marks that moment; nothing reads its later
   * output.
   *
   * @param defaults values for environment variables that the user has not set
   */
  public Process start(Map<String, String> defaults) throws IOException {
    Path log = options.home().supervisorLog();
    if (Files.exists(log) && Files.size(log) > MAX_LOG_BYTES) {
      PatientFiles.delete(log);
    }
    List<String> command =
        new ArrayList<>(detachedCommandPrefix(System.getProperty("os.name"), System.getenv()));
    command.add(CurrentJava.path().toString());
    command.addAll(CurrentJava.FLAGS);
    command.addAll(List.of("-Xms16m", "-Xmx64m", "-Xss512k", "-XX:+UseSerialGC"));
    command.addAll(
        List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:-UsePerfData",
            "-XX:+DisplayVMOutputToStderr",
            "-Xshare:auto"));
    command.add("-Dlogback.configurationFile=supervisor-logback.xml");
    command.add("-D" + STARTER + "=" + ProcessHandle.current().pid());
    command.addAll(installationProperty());
    ClassPath classPath = classPath();
    ClassDataSharing archive =
        new ClassDataSharing(Installation.find(), options.home().classArchives());
    command.addAll(archive.flags(JvmKind.SUPERVISOR, true));
    command.addAll(List.of("-cp", classPath.text(), SupervisorMain.class.getName()));
    command.addAll(options.arguments());
    ProcessBuilder builder = new ProcessBuilder(command);
    defaults.forEach(builder.environment()::putIfAbsent);
    ThreadLimit.savedIn(options.home())
        .ifPresent(
            limit -> builder.environment().putIfAbsent(ThreadLimit.VARIABLE, "" + limit.threads()));
    builder.environment().putAll(options.environment());
    Process supervisor =
        builder
            .directory(classPath.folder().toFile())
            .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
    supervisor.getOutputStream().close();
    try (BufferedReader output = supervisor.inputReader()) {
      String first = output.readLine();
      if (first != null && first.startsWith(SupervisorMain.CANNOT_START)) {
        throw new LocalClusterException(first);
      }
    }
    return supervisor;
  }

  /**
   * Starts the process in a new session, or in a shell that ignores the terminal's signals. On
   * Windows, Java gives a process with redirected streams a hidden console of its own.
   */
  static List<String> detachedCommandPrefix(String system, Map<String, String> environment) {
    if (SystemRequirements.isWindows(system)) {
      return List.of();
    }
    boolean setsid =
        Arrays.stream(environment.getOrDefault("PATH", "").split(File.pathSeparator, -1))
            .anyMatch(folder -> Files.isExecutable(Path.of(folder, "setsid")));
    return setsid
        ? List.of("setsid")
        : List.of("sh", "-c", "trap '' INT HUP QUIT; exec \"$@\"", "supervisor");
  }

  /** The supervisor has another working folder and must still find the same installation. */
  private static List<String> installationProperty() {
    Installation found = Installation.find();
    if (found instanceof Installation.Distribution distribution) {
      return List.of("-Dtrainyard.lib=" + distribution.lib());
    } else if (found instanceof Installation.SourceTree tree) {
      return List.of("-Dtrainyard.sources=" + tree.root());
    }
    throw new IllegalStateException("unknown installation " + found);
  }

  /** When it runs from the sources, the supervisor uses this process's class path. */
  private ClassPath classPath() {
    Installation installation = Installation.find();
    return installation instanceof Installation.Distribution
        ? installation.classPath(Program.CLI)
        : new ClassPath(options.home().folder(), List.of(System.getProperty("java.class.path")));
  }
}
