package io.trainyard.engine.natives;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a native library does not load, worded for the user.
 *
 * @param reason a clause without a full stop
 * @param remedy a command that helps; null if none is known
 */
public record LoadFailure(String reason, @Nullable String remedy) {
  /** The JVM uses this message on Windows, whatever the system's language. */
  private static final String DLL_MISSING = "Can't find dependent libraries";

  private static final LoadFailure NO_REDISTRIBUTABLE =
      new LoadFailure(
          "Microsoft's Visual C++ runtime is missing or too old",
          "winget install Microsoft.VCRedist.2015+.x64");

  public static LoadFailure of(Throwable error) {
    Throwable cause = error.getCause();
    if (cause != null) {
      return of(cause);
    }
    String message = String.valueOf(error.getMessage()).strip().replaceAll("\\s+", " ");
    if (message.contains(DLL_MISSING)) {
      return NO_REDISTRIBUTABLE;
    }
    return new LoadFailure(
        message + "; the folder to which it is unpacked must be writable and allow execution",
        null);
  }

  /**
   * Explains a failure of ONNX Runtime. Java's launcher loads the C++ runtime from its own folder,
   * so if that one is too old, only a newer JDK helps.
   */
  public static LoadFailure ofOnnxRuntime(Throwable error, Path javaHome) {
    if (of(error).reason.contains("onnxruntime.dll")
        && !Files.exists(javaHome.resolve("bin/msvcp140.dll"))) {
      return NO_REDISTRIBUTABLE;
    }
    Optional<String> old = VisualCppRuntime.outdatedVersionIn(javaHome.resolve("bin"));
    return old.isEmpty()
        ? of(error)
        : new LoadFailure(
            "the Java in %s brings msvcp140.dll %s, but 14.40 or later is needed; set JAVA_HOME to a newer JDK"
                .formatted(javaHome, old.get()),
            "winget install EclipseAdoptium.Temurin.25.JDK");
  }

  /** Returns the reason and the remedy, without a full stop. */
  public String text() {
    return remedy == null ? reason : reason + " (to install it: " + remedy + ")";
  }
}
