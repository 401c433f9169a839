package io.trainyard.tools.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.install.ClassPath;
import io.trainyard.localcluster.install.CurrentJava;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.install.Installation.Distribution;
import io.trainyard.localcluster.install.Installation.Program;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Trains with PyTorch in a process of its own, which ends together with this one. No package
 * contains this program: {@code ./trainyard} builds it from the module infra/peer.
 *
 * @param target the folder with the built module
 * @param node the class path of a node, whose dataset reader the program uses
 */
record PeerProgram(Path target, ClassPath node) {
  /** Lets the program find out with how many threads it is fastest. */
  static final int FASTEST = 0;

  /**
   * Otherwise glibc returns the memory of PyTorch's large arrays to the system after each batch,
   * and a CNN learns less than half as fast.
   */
  private static final Map<String, String> KEEP_MEMORY =
      Map.of(
          "MALLOC_TRIM_THRESHOLD_", "1000000000",
          "MALLOC_MMAP_THRESHOLD_", "1000000000",
          "MALLOC_TOP_PAD_", "268435456");

  private static final String CHILD_MAIN = "io.trainyard.child.ChildMain";
  private static final String MAIN = "io.trainyard.peer.PeerMain";

  /** Finds the built program, or throws a LocalClusterException that says how to get it. */
  static PeerProgram find(Installation installation, String system, String processor) {
    if (!system.equals("Linux") || !processor.equals("amd64")) {
      throw new LocalClusterException(
          "The comparison with PyTorch needs Linux on x86-64, and this is %s on %s."
              .formatted(system, processor));
    }
    if (installation instanceof Distribution distribution) {
      Path target = distribution.lib().resolve("../../../../pytorch-benchmark/target").normalize();
      if (Files.isDirectory(target.resolve("classes"))
          && Files.isDirectory(target.resolve("lib"))) {
        return new PeerProgram(target, installation.classPath(Program.NODE));
      }
    }
    throw new LocalClusterException(
        "The comparison needs PyTorch, which no installation contains: run `./trainyard bench"
            + " --peer` in a clone of Trainyard's repository.");
  }

  /**
   * Trains one network.
   *
   * @param dataset an export that contains one dataset
   * @param threads with how many threads, or {@link #FASTEST}
   */
  PeerRun train(Path dataset, ModelType model, Hyperparameters hyperparameters, int threads)
      throws InterruptedException {
    List<String> arguments =
        List.of(
            dataset.toString(),
            model.name(),
            Json.text(hyperparameters),
            Integer.toString(threads));
    Path log = target.resolve("peer.log");
    try {
      ProcessBuilder builder =
          new ProcessBuilder(command(arguments))
              .directory(node.folder().toFile())
              .redirectError(log.toFile());
      builder.environment().putAll(KEEP_MEMORY);
      Process process = builder.start();
      try {
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() == 0) {
          return PeerRun.read(output);
        }
      } finally {
        process.destroyForcibly();
      }
      throw new LocalClusterException(
          "PyTorch could not train the %s: %s (see %s)".formatted(model, lastLine(log), log));
    } catch (IOException e) {
      throw new LocalClusterException("PyTorch gave no result: " + e.getMessage(), e);
    }
  }

  private List<String> command(List<String> arguments) {
    String classPath =
        String.join(
            File.pathSeparator,
            target.resolve("classes").toString(),
            target.resolve("lib") + File.separator + "*",
            node.text());
    List<String> command = new ArrayList<>();
    command.add(CurrentJava.path().toString());
    command.addAll(List.of("-Xmx1g", "-XX:+UseSerialGC", "-XX:-UsePerfData"));
    command.add("-Dlogback.configurationFile=peer-logback.xml");
    // Else DJL unpacks 500 MB of native libraries into the user's home folder.
    command.add("-DENGINE_CACHE_DIR=" + target.resolve("natives"));
    command.addAll(List.of("-cp", classPath, CHILD_MAIN, MAIN));
    command.addAll(arguments);
    return command;
  }

  private static String lastLine(Path log) throws IOException {
    return Words.safe(Files.readString(log).strip().replaceFirst("(?s).*\n", ""));
  }
}
