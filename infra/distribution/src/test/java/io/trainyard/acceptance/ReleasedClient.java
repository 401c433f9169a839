package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The modules {@code contract} and {@code client} of a released commit, compiled with the programs
 * of this and earlier versions in {@code src/test/resources/released-client}. They run without any
 * class of the current sources.
 */
final class ReleasedClient {
  private static final Path HERE = Path.of("").toAbsolutePath();
  private static final Path ROOT = HERE.resolve("../..").normalize();
  private static final Path PROGRAMS = HERE.resolve("src/test/resources/released-client");
  private static final String CONTRACT = "worker-node/contract/src/main";
  private static final String CLIENT = "worker-node/client/src/main";

  private final Path folder;

  private ReleasedClient(Path folder) {
    this.folder = folder;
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

    List<String> javac = new ArrayList<>(List.of(jdkTool("javac"), "-d", "classes"));
    javac.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"));
    javac.addAll(List.of("-encoding", "UTF-8", "-parameters", "-proc:none"));
    javac.addAll(List.of("-cp", String.join(File.pathSeparator, jars("(jackson|jspecify)-.*"))));
    javac.addAll(sources(folder));
    for (Release earlier : release.history()) {
      javac.addAll(sources(PROGRAMS.resolve(earlier.version)));
    }
    succeed(folder, javac);
    return new ReleasedClient(folder);
  }

  /** Runs one of the programs against a cluster, and returns the JSON that it prints. */
  JsonNode run(TestCluster cluster, String program, String... arguments) {
    List<String> classPath = new ArrayList<>(List.of("classes", CONTRACT + "/resources"));
    classPath.addAll(jars("jackson-.*"));
    List<String> java = new ArrayList<>(List.of(jdkTool("java"), "-XX:TieredStopAtLevel=1"));
    java.addAll(List.of("-XX:+UseSerialGC", "-cp", String.join(File.pathSeparator, classPath)));
    java.add("-Dmaster=" + cluster.master());
    java.add("-DauthHeader=" + cluster.home().resolve("auth-header"));
    java.add(program);
    java.addAll(List.of(arguments));
    return succeed(folder, java).json();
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

  private static String jdkTool(String name) {
    return Path.of(System.getProperty("java.home"), "bin", name).toString();
  }

  private static ShellCommand.Result succeed(Path folder, List<String> command) {
    ShellCommand.Result result = ShellCommand.run(folder, Map.of(), command);
    assertThat(result.exitCode()).as("%s: %s", command.get(0), result.err()).isZero();
    return result;
  }
}
