package io.trainyard.installer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Changes the Java runtime and the launchers of an application image for Windows.
 *
 * @param root the folder with Trainyard.exe
 * @param visualCpp Microsoft's libraries and their licence
 */
record WindowsImage(Path root, Path visualCpp) {
  /** What the JDK and ONNX Runtime import. The rest is a part of Windows 10. */
  private static final List<String> LIBRARIES =
      List.of("vcruntime140", "vcruntime140_1", "msvcp140", "msvcp140_1");

  void adapt() throws IOException {
    // java.exe loads the libraries beside it, and those of a JDK can be too old for ONNX Runtime.
    for (String library : LIBRARIES) {
      Files.copy(
          visualCpp.resolve(library + ".dll"),
          root.resolve("runtime/bin/" + library + ".dll"),
          StandardCopyOption.REPLACE_EXISTING);
    }
    for (Path file : DirectoryTree.list(root)) {
      if (file.toString().endsWith(".exe")) {
        // jpackage makes its launcher read-only.
        if (!file.toFile().setWritable(true)) {
          throw new IOException("Cannot change " + file);
        }
        Files.write(file, WindowsManifest.replaceIn(Files.readAllBytes(file)));
      }
    }
    // Python and Git Bash could take the shell script instead of trainyard.cmd.
    Files.delete(root.resolve("app/bin/trainyard"));
  }
}
