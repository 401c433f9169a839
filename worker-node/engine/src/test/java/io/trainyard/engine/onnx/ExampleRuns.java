package io.trainyard.engine.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.engine.encoder.PublishedWeights;
import io.trainyard.engine.export.SharedJvm;
import io.trainyard.engine.model.TrainedModel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Runs the programs in an exported zip as they are. */
final class ExampleRuns {
  private static final long PATIENCE_SECONDS = 120;

  private ExampleRuns() {}

  static void unpack(Path file, Path folder) throws IOException {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : zip.stream().toList()) {
        Files.copy(zip.getInputStream(entry), folder.resolve(entry.getName()));
      }
    }
  }

  static void assertAnswer(String printed, float[] expected, TrainedModel model) {
    assertAnswer(printed, expected, model, 1e-4);
  }

  static void assertAnswer(String printed, float[] expected, TrainedModel model, double tolerance) {
    int best = 0;
    for (int i = 1; i < expected.length; i++) {
      best = expected[i] > expected[best] ? i : best;
    }
    int end = printed.lastIndexOf(' ');
    assertThat(printed.substring(0, end)).isEqualTo(model.provenance().labels().get(best));
    assertThat(Double.parseDouble(printed.substring(end)))
        .isCloseTo(expected[best], within(tolerance));
  }

  /**
   * Runs Classify.java and returns the last line that it prints.
   *
   * @param libraries a pattern that is found in the paths of the libraries that it may use
   */
  static String java(Path folder, String libraries, String... arguments) throws Exception {
    return javaLines(folder, libraries, arguments).lines().reduce("", (a, b) -> b);
  }

  static String javaLines(Path folder, String libraries, String... arguments) throws Exception {
    return String.join("\n", SharedJvm.run(folder, libraries, List.of(arguments)));
  }

  /** Like {@link #java}, but in a new JVM, as a user starts it. */
  static String javaAlone(Path folder, String libraries, String... arguments) throws Exception {
    List<String> command = SharedJvm.java(SharedJvm.classPath(Pattern.compile(libraries)));
    command.addAll(List.of("-DDJL_CACHE_DIR=" + folder, "Classify.java"));
    command.addAll(List.of(arguments));
    return new String(run(folder, command), StandardCharsets.ISO_8859_1)
        .lines()
        .reduce("", (a, b) -> b);
  }

  /** Runs classify.py and classify.mjs, and returns what each prints. */
  static List<String> pythonAndNode(Path folder, List<String> arguments) throws Exception {
    Path modules =
        Files.createSymbolicLink(folder.resolve("node_modules"), PublishedWeights.nodeModules());
    List<String> printed = new ArrayList<>();
    for (List<String> program : programsIn(folder)) {
      List<String> command = new ArrayList<>(program);
      command.addAll(arguments);
      printed.add(new String(run(folder, command), StandardCharsets.UTF_8).strip());
    }
    Files.delete(modules);
    return printed;
  }

  private static List<List<String>> programsIn(Path folder) {
    List<List<String>> programs = new ArrayList<>();
    programs.add(List.of(PublishedWeights.exportPython(), "classify.py"));
    programs.add(List.of("node", "classify.mjs"));
    if (Files.exists(folder.resolve("tokenizer.json"))) {
      // This Python has tokenizers from before 1.0, whose methods differ.
      programs.add(List.of(PublishedWeights.python(), "classify.py"));
    }
    return programs;
  }

  static byte[] run(Path folder, List<String> command) throws Exception {
    Path out = folder.resolve("out.txt");
    ProcessBuilder program = new ProcessBuilder(command);
    // Newer builds of ONNX Runtime for Python can report their use.
    program.environment().putAll(Map.of("ORT_DISABLE_TELEMETRY", "1", "DJL_OFFLINE", "true"));
    Process process =
        program
            .directory(folder.toFile())
            .redirectOutput(out.toFile())
            .redirectError(folder.resolve("err.txt").toFile())
            .start();
    try {
      assertThat(process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    assertThat(process.exitValue()).as(Files.readString(folder.resolve("err.txt"))).isZero();
    return Files.readAllBytes(out);
  }
}
