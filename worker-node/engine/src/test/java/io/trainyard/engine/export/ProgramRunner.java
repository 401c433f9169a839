package io.trainyard.engine.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * The process behind {@link SharedJvm}. For each line of its input, it compiles and runs the
 * Classify.java of its working directory. It ends with its input, or with the first failure.
 */
public final class ProgramRunner {
  static final String DONE = "-- the program has ended --";

  private ProgramRunner() {}

  /** A line has an empty folder for the classes and then the arguments, separated by tabs. */
  public static void main(String[] args) throws Exception {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        String[] words = line.split("\t", -1);
        List<String> options = List.of("-proc:none", "-d", words[0]);
        var source = files.getJavaFileObjects("Classify.java");
        if (!compiler.getTask(null, files, null, options, null, source).call()) {
          throw new IllegalArgumentException("Classify.java does not compile");
        }
        run(Path.of(words[0]), Arrays.copyOfRange(words, 1, words.length));
        System.out.println(DONE);
      }
    }
  }

  private static void run(Path classes, String[] arguments) throws Exception {
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      loader
          .loadClass("Classify")
          .getMethod("main", String[].class)
          .invoke(null, (Object) arguments);
    }
  }
}
