package io.trainyard.tools.bench;

import io.trainyard.localcluster.LocalClusterException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.Consumer;

/**
 * A virtual environment of Python with the packages of a requirements file.
 *
 * @param basePython the program that creates the environment
 */
record PythonEnvironment(Path folder, Path requirements, String basePython) {
  private static final boolean WINDOWS = File.separatorChar == '\\';

  static PythonEnvironment of(Path folder, Path requirements) {
    return new PythonEnvironment(folder, requirements, WINDOWS ? "python" : "python3");
  }

  /** Returns the environment's Python. Creates the environment unless it is complete. */
  String python(Consumer<String> notices) throws InterruptedException {
    Path python = folder.resolve(WINDOWS ? "Scripts/python.exe" : "bin/python");
    try {
      if (!Files.exists(python) || !hasRequirements()) {
        notices.accept(
            "Installing PyTorch into %s, once. On Linux, pip downloads 2.8 GB, which take 5 GB there ..."
                .formatted(folder));
        install(python.toString());
      }
      return python.toString();
    } catch (IOException e) {
      throw new LocalClusterException(
          "PyTorch could not be installed (%s): install Python 3.14 or later with its module venv, or set %s to a Python that has the package torch."
              .formatted(e.getMessage(), PeerProgram.PYTHON_VARIABLE),
          e);
    }
  }

  private boolean hasRequirements() throws IOException {
    return Files.exists(installed()) && Files.mismatch(installed(), requirements) < 0;
  }

  private void install(String python) throws IOException, InterruptedException {
    Path log = folder.resolveSibling("pytorch-install.log");
    LoggedCommand.run(List.of(basePython, "-m", "venv", "--clear", folder.toString()), log);
    LoggedCommand.run(
        List.of(
            python,
            "-m",
            "pip",
            "install",
            "--no-input",
            "--no-cache-dir",
            "--disable-pip-version-check",
            "--requirement=" + requirements),
        log);
    Files.copy(requirements, installed(), StandardCopyOption.REPLACE_EXISTING);
  }

  /** Written last, so that an interrupted installation is repeated. */
  private Path installed() {
    return folder.resolve("installed-requirements.txt");
  }
}
