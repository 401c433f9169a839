package io.trainyard.desktop.cluster;

import static java.util.regex.Pattern.CASE_INSENSITIVE;

import io.trainyard.desktop.preferences.SavedCluster;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.compose.ComposeFolder;
import io.trainyard.localcluster.compose.ComposeTool;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.CurrentJava;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.install.Installation.Program;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the cluster in containers with {@code trainyard up --compose}. Its calls block, so use it
 * in tasks.
 */
public final class ComposeControl {
  /** The name of this cluster among the saved ones. */
  public static final String NAME = "Docker";

  private static final Logger LOG = LoggerFactory.getLogger(ComposeControl.class);

  /** Lines in which both versions of Compose name the container that failed. */
  private static final Pattern ERROR_LINE =
      Pattern.compile("\\b(?:error|unhealthy|cannot|denied)\\b", CASE_INSENSITIVE);

  private static final Pattern NOISE = Pattern.compile("^ERROR: | \\([0-9a-f]{64}\\)");

  private static final String SUMMARY = "Encountered errors while bringing up the project.";

  private final TrainyardHome home;
  private final Map<String, String> environment;

  public ComposeControl(TrainyardHome home, Map<String, String> environment) {
    this.home = home;
    this.environment = Map.copyOf(environment);
  }

  /**
   * Starts the containers and returns when the workers answer. An interrupt does not stop the
   * containers.
   *
   * @param onLine receives each line of Compose's output on this thread
   * @throws LocalClusterException with the last lines if the start failed
   */
  public SavedCluster start(Consumer<String> onLine) throws IOException, InterruptedException {
    Process up =
        new ProcessBuilder(
                CurrentJava.path().toString(),
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                Installation.find().jars(Program.CLI) + File.separator + "*",
                "io.trainyard.cli.Main",
                "up",
                "--compose",
                "--only-warn")
            .redirectErrorStream(true)
            .start();
    up.getOutputStream().close();
    List<String> lines = new ArrayList<>();
    try (BufferedReader output = up.inputReader(StandardCharsets.UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        if (!line.isBlank()) {
          lines.add(line.strip());
          onLine.accept(line.strip());
        }
      }
    }
    if (up.waitFor() != 0) {
      throw new LocalClusterException(failureReason(lines));
    }
    return savedCluster(ComposeFolder.find(environment, home.composeSecrets()));
  }

  /** The cluster in containers that was started last, even if it is stopped. */
  public Optional<SavedCluster> lastStarted() {
    try {
      ComposeFolder folder = ComposeFolder.find(environment, home.composeSecrets());
      return folder.wasStarted() ? Optional.of(savedCluster(folder)) : Optional.empty();
    } catch (LocalClusterException e) {
      LOG.atWarn().setCause(e).log("The cluster in containers could not be found");
      return Optional.empty();
    }
  }

  private static SavedCluster savedCluster(ComposeFolder folder) {
    return new SavedCluster(NAME, folder.addresses().get(0).toString(), folder.token());
  }

  /**
   * The error of the failed container if the last line refers to the lines above, followed by the
   * whole output; otherwise the last line.
   */
  static String failureReason(List<String> lines) {
    String last = lines.isEmpty() ? "" : lines.getLast();
    if (!last.endsWith(ComposeTool.SEE_ABOVE) || lines.size() == 1) {
      return last;
    }
    List<String> output = lines.subList(0, lines.size() - 1);
    String error =
        output.stream()
            .filter(line -> !line.contains(SUMMARY))
            .filter(line -> ERROR_LINE.matcher(line).find())
            .reduce((earlier, later) -> later)
            .map(line -> NOISE.matcher(line).replaceAll(""))
            .orElse(output.getLast());
    return output.size() > 1 ? error + "\n" + String.join("\n", output) : error;
  }
}
