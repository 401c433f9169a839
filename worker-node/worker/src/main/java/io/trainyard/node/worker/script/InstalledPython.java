package io.trainyard.node.worker.script;

import io.trainyard.contract.codec.Json;
import io.trainyard.system.converter.SearchPath;
import io.trainyard.system.script.queue.Programs;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Python of this computer, as it describes itself. So a shim of pyenv or a launcher gives way to
 * the real program.
 *
 * @param variables what its files configure, as variables, because a script has another home
 */
record InstalledPython(
    String executable,
    String version,
    boolean runsClient,
    List<String> prefixes,
    List<String> packages,
    Map<String, String> variables) {
  static final List<String> NAMES =
      File.separatorChar == '\\'
          ? List.of("py", "python", "python3")
          : List.of("python3", "python", "py");

  private static final Logger LOG = LoggerFactory.getLogger(InstalledPython.class);

  /** Not all of a prefix, which can be a project or ~/.local, or hold the tokens of conda. */
  private static final String PARTS =
      "bin lib lib64 libexec include ssl targets compiler_compat pyvenv.cfg";

  /**
   * Returns the first that answers, which Windows' link to its store does not. The system's own
   * comes last if it is too old for the client, as on a Mac.
   */
  static Optional<InstalledPython> find(Map<String, String> owner, Path work) throws IOException {
    Path question = work.resolve("describe_python.py");
    try (InputStream source = InstalledPython.class.getResourceAsStream("describe_python.py")) {
      Files.write(question, Objects.requireNonNull(source).readAllBytes());
    }
    Map<String, String> path = Map.of("PATH", SearchPath.of(owner));
    Optional<InstalledPython> old = Optional.empty();
    for (Path program : NAMES.stream().flatMap(name -> Programs.all(name, path)).toList()) {
      Optional<InstalledPython> python = ask(program, question, owner);
      if (python.filter(it -> it.runsClient || !isOfSystem(program)).isPresent()) {
        return python;
      }
      old = old.or(() -> python);
    }
    return old;
  }

  private static boolean isOfSystem(Path program) {
    return Files.exists(program.resolveSibling("uname"));
  }

  private static Optional<InstalledPython> ask(
      Path program, Path question, Map<String, String> owner) {
    ProcessBuilder python = new ProcessBuilder(program.toString(), question.toString());
    python.environment().putAll(owner);
    try {
      String output = Programs.output(python, Duration.ofSeconds(30)).strip();
      String answer = output.substring(output.lastIndexOf('\n') + 1);
      return Optional.of(Json.read(answer.getBytes(StandardCharsets.UTF_8), InstalledPython.class));
    } catch (IOException e) {
      LOG.warn("Scripts cannot use {}: {}", program, e.getMessage());
      return Optional.empty();
    }
  }

  /** What a sandbox must show of it. The program of a venv is a link, often to a further one. */
  Stream<Path> files() throws IOException {
    List<Path> files = new ArrayList<>(packages.stream().map(Path::of).toList());
    for (Path link = Path.of(executable); Files.isSymbolicLink(link); ) {
      link = link.resolveSibling(Files.readSymbolicLink(link)).normalize();
      files.add(link.resolveSibling(""));
    }
    files.add(Path.of(executable));
    for (String prefix : prefixes) {
      Stream.of(PARTS.split(" ")).forEach(part -> files.add(Path.of(prefix, part)));
      if (Files.isDirectory(Path.of(prefix, "conda-meta"))) {
        files.add(Path.of(prefix, "share"));
      }
    }
    return files.stream();
  }
}
