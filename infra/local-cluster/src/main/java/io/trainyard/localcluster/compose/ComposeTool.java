package io.trainyard.localcluster.compose;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.system.script.queue.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs Docker Compose, either the plugin ({@code docker compose}) or the separate program ({@code
 * docker-compose}). Its output goes to this process's output. Blocking.
 */
public final class ComposeTool {
  /** Ends the sentence about a failure whose reason Compose has printed before. */
  public static final String SEE_ABOVE = "see above.";

  private static final List<List<String>> PROGRAMS =
      List.of(List.of("docker", "compose"), List.of("docker-compose"));

  private final ComposeFolder folder;
  private final List<String> program;
  private final String project;

  private ComposeTool(ComposeFolder folder, List<String> program, String project) {
    this.folder = folder;
    this.program = program;
    this.project = project;
  }

  /**
   * Finds the tool for this folder.
   *
   * @throws LocalClusterException if none is installed
   */
  public static ComposeTool in(ComposeFolder folder, Map<String, String> environment) {
    String project = environment.getOrDefault("COMPOSE_PROJECT_NAME", "trainyard");
    return installedProgram()
        .map(program -> new ComposeTool(folder, program, project))
        .orElseThrow(() ->
            new LocalClusterException(
                "Neither `docker compose` nor `docker-compose` can be run: install Docker with"
                    + " compose, or start a local cluster: trainyard up."));
  }

  /** Returns whether one of them is installed. Docker's engine need not run. */
  public static boolean isInstalled() {
    return installedProgram().isPresent();
  }

  private static Optional<List<String>> installedProgram() {
    return PROGRAMS.stream().filter(ComposeTool::answers).findFirst();
  }

  /**
   * Runs compose and waits until it exits.
   *
   * @throws LocalClusterException if its exit code is not 0
   */
  public void run(String... words) throws IOException, InterruptedException {
    List<String> line = line(words);
    ProcessBuilder compose =
        new ProcessBuilder(line).directory(folder.folder().toFile()).inheritIO();
    // Created here, so that the folder and its files belong to the user and not to root.
    Files.createDirectories(folder.secrets());
    // Set only if necessary, because compose recreates containers whose environment has changed.
    compose.environment().remove("SECRETS_DIR");
    if (!folder.hasOwnSecrets()) {
      compose.environment().put("SECRETS_DIR", folder.secrets().toString());
    }
    int code = compose.start().waitFor();
    if (code != 0) {
      throw new LocalClusterException("`" + String.join(" ", line) + "` failed, " + SEE_ABOVE);
    }
  }

  /** All containers of the cluster, exited ones included, sorted by name. */
  public List<ComposeContainer> containers() throws IOException, InterruptedException {
    Process ps =
        new ProcessBuilder(
                "docker",
                "ps",
                "--all",
                "--filter",
                "label=com.docker.compose.project=" + project,
                "--format",
                ComposeContainer.FORMAT)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String said = new String(ps.getInputStream().readAllBytes(), UTF_8);
    if (ps.waitFor() != 0) {
      throw new LocalClusterException("Docker does not answer; is its engine running?");
    }
    return said.lines()
        .map(ComposeContainer::parse)
        .flatMap(Optional::stream)
        .sorted(Comparator.comparing(ComposeContainer::name))
        .toList();
  }

  private List<String> line(String... words) {
    List<String> line = new ArrayList<>(program);
    line.addAll(folder.isShared() ? List.of("--profile", "share") : List.of());
    line.addAll(List.of(words));
    return line;
  }

  private static boolean answers(List<String> program) {
    List<String> line = new ArrayList<>(program);
    line.add("version");
    try {
      Programs.output(new ProcessBuilder(line), Duration.ofMinutes(1));
      return true;
    } catch (IOException e) {
      // The program does not exist or fails. The caller tries the next one.
      return false;
    }
  }
}
