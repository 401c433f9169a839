package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.zip.ZipFile;

/** Runs the program from a model file's README in a JVM that has only third-party libraries. */
final class ReadmeProgram {
  private static final long PATIENCE_SECONDS = 120;

  private ReadmeProgram() {}

  /** Returns the last lines of its output, because the libraries may log lines before them. */
  static List<String> run(Path model, int lines, Path... inputs)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                othersJars(),
                extract(model).toString(),
                model.toString()));
    Arrays.stream(inputs).map(Path::toString).forEach(command::add);
    Path out = model.resolveSibling("out.txt");
    Path errors = model.resolveSibling("err.txt");
    Process process =
        new ProcessBuilder(command)
            .directory(model.resolveSibling("").toFile())
            .redirectOutput(out.toFile())
            .redirectError(errors.toFile())
            .start();
    assertThat(process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).as(Files.readString(errors)).isZero();
    List<String> all = Files.readAllLines(out);
    return all.subList(all.size() - lines, all.size());
  }

  private static String othersJars() {
    String all =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    String jars =
        Arrays.stream(all.split(File.pathSeparator, -1))
            .filter(part -> part.endsWith(".jar") && !part.contains("trainyard"))
            .collect(Collectors.joining(File.pathSeparator));
    assertThat(jars).contains("deeplearning4j").doesNotContain("/classes");
    return jars;
  }

  private static Path extract(Path model) throws IOException {
    try (ZipFile zip = new ZipFile(model.toFile())) {
      byte[] readme = zip.getInputStream(zip.getEntry("README.md")).readAllBytes();
      String text = new String(readme, StandardCharsets.UTF_8);
      int start = text.indexOf("```java\n") + "```java\n".length();
      String code = text.substring(start, text.indexOf("```", start));
      return Files.writeString(model.resolveSibling("Classify.java"), code);
    }
  }
}
