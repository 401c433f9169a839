package io.trainyard.system.script.queue;

import io.trainyard.system.thread.DaemonThreads;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Finds programs of this computer, and asks them. */
public final class Programs {
  private Programs() {}

  /** Searches the absolute folders of the variable PATH, whose name has any case on Windows. */
  public static Optional<Path> find(String name, Map<String, String> environment) {
    return all(name, environment).findFirst();
  }

  public static Stream<Path> all(String name, Map<String, String> environment) {
    return environment.entrySet().stream()
        .filter(variable -> variable.getKey().equalsIgnoreCase("PATH"))
        .flatMap(variable -> Stream.of(variable.getValue().split(File.pathSeparator)))
        .map(File::new)
        .filter(File::isAbsolute)
        .flatMap(folder -> Stream.of(new File(folder, name), new File(folder, name + ".exe")))
        .filter(file -> (file.isFile() && file.canExecute()) || isAlias(file))
        .map(File::toPath);
  }

  /** Java cannot follow the aliases by which Windows starts the programs of its store. */
  private static boolean isAlias(File file) {
    return file.getPath().contains("WindowsApps")
        && Files.exists(file.toPath(), LinkOption.NOFOLLOW_LINKS);
  }

  /** Returns the standard output; throws unless the program succeeds in time. */
  public static String output(ProcessBuilder program, Duration limit) throws IOException {
    return new String(firstBytes(program, limit, Integer.MAX_VALUE), StandardCharsets.UTF_8);
  }

  /** The same, but ends the program once it has written so many bytes. */
  public static byte[] firstBytes(ProcessBuilder program, Duration limit, int most)
      throws IOException {
    Process process = program.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    var _ =
        CompletableFuture.runAsync(
            process::destroyForcibly,
            CompletableFuture.delayedExecutor(
                limit.toMillis(), TimeUnit.MILLISECONDS, DaemonThreads.perTask("program-limit")));
    process.getOutputStream().close();
    try (InputStream out = process.getInputStream()) {
      byte[] bytes = out.readNBytes(most);
      if (bytes.length == most) {
        process.destroyForcibly();
        return bytes;
      }
      int code = process.onExit().join().exitValue();
      if (code != 0) {
        throw new IOException(program.command().get(0) + " has ended with exit code " + code + ".");
      }
      return bytes;
    }
  }
}
