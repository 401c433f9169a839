package io.trainyard.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * The modules {@code contract} and {@code client} of a released commit, compiled with the programs
 * of this and earlier versions in {@code src/test/resources/released-client}. They run without any
 * class of the current sources.
 */
final class ReleasedClient extends URLClassLoader {
  private static final Path HERE = Path.of("").toAbsolutePath();
  private static final Path ROOT = HERE.resolve("../..").normalize();
  private static final Path PROGRAMS = HERE.resolve("src/test/resources/released-client");
  private static final String CONTRACT = "worker-node/contract/src/main";
  private static final String CLIENT = "worker-node/client/src/main";

  private ReleasedClient(Path classes, Path resources) throws IOException {
    super(new URL[] {classes.toUri().toURL(), resources.toUri().toURL()}, getPlatformClassLoader());
  }

  /** Jackson is the only library that a client needs. */
  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    return name.startsWith("com.fasterxml.")
        ? JsonNode.class.getClassLoader().loadClass(name)
        : super.findClass(name);
  }

  /** Compiles in an empty folder. Skips the test if the history lacks the commit. */
  static ReleasedClient compile(Release release, Path folder) throws IOException {
    String commit = release.commit;
    List<String> lookUp = List.of("git", "cat-file", "-e", commit + "^{commit}");
    assumeTrue(
        ShellCommand.run(ROOT, Map.of(), lookUp).exitCode() == 0,
        "skipped: this clone lacks the released commit " + commit + "; try git fetch --unshallow");
    String archive = folder.resolve("sources.tar").toString();
    succeed(ROOT, List.of("git", "archive", "--output", archive, commit, CONTRACT, CLIENT));
    succeed(folder, List.of("tar", "-xf", archive));

    return new ReleasedClient(javac(release, folder), folder.resolve(CONTRACT + "/resources"));
  }

  /** Returns the folder of the classes. */
  private static Path javac(Release release, Path folder) throws IOException {
    Path classes = folder.resolve("classes");
    List<String> javac = new ArrayList<>(List.of("-d", classes.toString()));
    javac.addAll(List.of("-encoding", "UTF-8", "-parameters", "-proc:none"));
    javac.addAll(List.of("-cp", String.join(File.pathSeparator, jars("(jackson|jspecify)-.*"))));
    javac.addAll(sources(folder));
    for (Release earlier : release.history()) {
      javac.addAll(sources(PROGRAMS.resolve(earlier.version)));
    }
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, javac.toArray(String[]::new));
    assertThat(exitCode).as(errors.toString(UTF_8)).isZero();
    return classes;
  }

  /** Runs one of the programs against a cluster, and returns its result. */
  JsonNode run(TestCluster cluster, String program, String... arguments) {
    Object json =
        assertTimeoutPreemptively(
            ShellCommand.TIMEOUT,
            () ->
                loadClass("Launcher")
                    .getMethod("run", URI.class, Path.class, String.class, String[].class)
                    .invoke(null, cluster.master(), cluster.home(), program, arguments));
    return ShellCommand.parseJson(new String((byte[]) json, UTF_8));
  }

  private static List<String> sources(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.map(Path::toString).filter(file -> file.endsWith(".java")).toList();
    }
  }

  /** The libraries of this test whose file names match. */
  private static List<String> jars(String name) {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(jar -> new File(jar).getName().matches(name))
        .toList();
  }

  private static void succeed(Path folder, List<String> command) {
    ShellCommand.Result result = ShellCommand.run(folder, Map.of(), command);
    assertThat(result.exitCode()).as("%s: %s", command.get(0), result.err()).isZero();
  }
}
