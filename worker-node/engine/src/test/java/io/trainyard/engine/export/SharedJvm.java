package io.trainyard.engine.export;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs exported Java programs in a JVM without any class of Trainyard. Programs with the same
 * libraries share one, because loading those and the compiler takes far longer than a program. It
 * ends with the JVM of the tests.
 */
public final class SharedJvm {
  /** The libraries for the program in a model file: all but Trainyard's own. */
  public static final String THIRD_PARTY = "^(?!.*trainyard).*\\.jar$";

  private static final long PATIENCE_SECONDS = 180;
  private static final Map<String, SharedJvm> BY_CLASS_PATH = new HashMap<>();

  private final Path directory = Files.createTempDirectory("programs");
  private final Path errors = Files.createTempFile("programs", ".txt");
  private final Process process;

  private SharedJvm(String classPath) throws IOException {
    directory.toFile().deleteOnExit();
    errors.toFile().deleteOnExit();
    // As a source file, so that the classes of the tests are not on the class path.
    Path runner = Path.of("src/test/java", ProgramRunner.class.getName().replace('.', '/'));
    ProcessBuilder command = new ProcessBuilder(java(classPath));
    command.command().add(runner.toAbsolutePath() + ".java");
    command.environment().putAll(Map.of("ORT_DISABLE_TELEMETRY", "1", "DJL_OFFLINE", "true"));
    process = command.directory(directory.toFile()).redirectError(errors.toFile()).start();
  }

  /**
   * Runs the Classify.java of a folder beside copies of the folder's files, and returns its lines.
   *
   * @param libraries a pattern that is found in the paths of the libraries that it may use
   */
  public static synchronized List<String> run(Path folder, String libraries, List<String> arguments)
      throws IOException {
    String classPath = classPath(Pattern.compile(libraries));
    SharedJvm jvm = BY_CLASS_PATH.remove(classPath);
    if (jvm == null) {
      jvm = new SharedJvm(classPath);
    }
    List<String> lines = jvm.runCopyOf(folder, arguments);
    // After a failure, the next program gets a new JVM.
    BY_CLASS_PATH.put(classPath, jvm);
    return lines;
  }

  /** The start of a command for a JVM whose default encoding is not that of the files. */
  public static List<String> java(String classPath) {
    return new ArrayList<>(
        List.of(
            ProcessHandle.current().info().command().orElseThrow(),
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dfile.encoding=ISO-8859-1",
            "-Dstdout.encoding=ISO-8859-1",
            "-cp",
            classPath));
  }

  public static String classPath(Pattern libraries) {
    String all =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    return Arrays.stream(all.split(File.pathSeparator, -1))
        .filter(libraries.asPredicate())
        .collect(Collectors.joining(File.pathSeparator));
  }

  private List<String> runCopyOf(Path folder, List<String> arguments) throws IOException {
    try {
      for (Path file : filesIn(folder)) {
        Files.copy(file, directory.resolve(folder.relativize(file)));
      }
      List<String> words = new ArrayList<>(arguments);
      words.addFirst(Files.createTempDirectory(folder, "classes").toString());
      process.getOutputStream().write((String.join("\t", words) + "\n").getBytes(UTF_8));
      process.getOutputStream().flush();
      return printedLines();
    } finally {
      for (Path copy : filesIn(directory)) {
        Files.delete(copy);
      }
    }
  }

  private List<String> printedLines() throws IOException {
    CompletableFuture<Boolean> inTime =
        new CompletableFuture<Boolean>()
            .completeOnTimeout(false, PATIENCE_SECONDS, TimeUnit.SECONDS);
    var _ =
        inTime.thenAccept(ended -> {
          if (!ended) {
            process.destroyForcibly();
          }
        });
    BufferedReader output = process.inputReader(ISO_8859_1);
    List<String> lines = new ArrayList<>();
    String line = output.readLine();
    while (line != null && !line.equals(ProgramRunner.DONE)) {
      lines.add(line);
      line = output.readLine();
    }
    inTime.complete(true);
    assertThat(line)
        .as("the end of the program, after %s%n%s", lines, Files.readString(errors, ISO_8859_1))
        .isNotNull();
    return lines;
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }
}
