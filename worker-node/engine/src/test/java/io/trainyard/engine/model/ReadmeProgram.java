package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.engine.export.SharedJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Runs the program from a model file's README in a JVM that has only third-party libraries. */
final class ReadmeProgram {
  private ReadmeProgram() {}

  /** Returns the last lines of its output, because the libraries may log lines before them. */
  static List<String> run(Path model, int lines, Path... inputs) throws IOException {
    assertThat(SharedJvm.classPath(Pattern.compile(SharedJvm.THIRD_PARTY)))
        .contains("deeplearning4j")
        .doesNotContain("/classes");
    extract(model);
    List<String> arguments =
        Stream.concat(Stream.of(model), Stream.of(inputs)).map(Path::toString).toList();
    List<String> all = SharedJvm.run(model.resolveSibling(""), SharedJvm.THIRD_PARTY, arguments);
    return all.subList(all.size() - lines, all.size());
  }

  private static void extract(Path model) throws IOException {
    try (ZipFile zip = new ZipFile(model.toFile())) {
      byte[] readme = zip.getInputStream(zip.getEntry("README.md")).readAllBytes();
      String text = new String(readme, StandardCharsets.UTF_8);
      int start = text.indexOf("```java\n") + "```java\n".length();
      String code = text.substring(start, text.indexOf("```", start));
      Files.writeString(model.resolveSibling("Classify.java"), code);
    }
  }
}
