package io.trainyard.contract.internal.script;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks a program of the system for something that a run can do without. */
public final class ProgramOutput {
  private ProgramOutput() {}

  /** Returns what it prints within 3 s; nothing if it is not installed. */
  public static String of(String... command) {
    try {
      Process process = new ProcessBuilder(command).redirectError(Redirect.DISCARD).start();
      CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS).execute(process::destroyForcibly);
      try (InputStream output = process.getInputStream()) {
        return new String(output.readNBytes(1 << 20), StandardCharsets.UTF_8);
      }
    } catch (IOException e) {
      return "";
    }
  }
}
