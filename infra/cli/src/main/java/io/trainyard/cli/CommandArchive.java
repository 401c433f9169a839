package io.trainyard.cli;

import io.trainyard.localcluster.install.CurrentJava;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The class archive of the command line. It contains the classes that one JVM has loaded, so only a
 * JVM that does a whole rehearsal may write it.
 */
record CommandArchive(Path file) {
  private static final String MAIN = "io.trainyard.cli.Main";

  /** Returns whether a JVM with the class path of this one accepts the archive. */
  boolean fits() throws IOException, InterruptedException {
    return Files.exists(file)
        && java("-Xshare:on", "-XX:SharedArchiveFile=" + file, "-version")
                .redirectErrorStream(true)
                .redirectOutput(Redirect.DISCARD)
                .start()
                .waitFor()
            == 0;
  }

  /** Rehearses in a new JVM that writes the archive at its exit. Returns its exit code. */
  int rehearseAndWrite(boolean window) throws IOException, InterruptedException {
    return java(
            "-XX:ArchiveClassesAtExit=" + file, MAIN, "rehearse", "--force", "--window=" + window)
        .inheritIO()
        .start()
        .waitFor();
  }

  /** The flags are those of the script {@code trainyard}. */
  private static ProcessBuilder java(String... arguments) {
    List<String> command = new ArrayList<>(List.of(CurrentJava.path().toString()));
    command.addAll(List.of("-Xlog:disable", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command);
  }
}
