package io.trainyard.cli;

import io.trainyard.cli.compose.ComposeClusterAccess;
import io.trainyard.client.TrainyardClient;
import io.trainyard.localcluster.home.ClusterKind;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that a command uses: the one of {@code --cluster}, else of TRAINYARD_CLUSTER, else
 * the local cluster. For one thread.
 */
public final class ChosenCluster implements ClusterAccess {
  private final Console console;
  private @Nullable ClusterKind selected;

  public ChosenCluster(Console console) {
    this.console = console;
  }

  private static ClusterKind parse(String name) {
    if (name.isBlank()) {
      return ClusterKind.BOX;
    }
    try {
      return ClusterKind.valueOf(name.strip().toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException e) {
      throw new UsageException(
          ClusterKind.VARIABLE + " must be box or compose, not " + name + ".", e);
    }
  }

  /** The local cluster, whatever the environment says. */
  static ChosenCluster localCluster(Console console) {
    ChosenCluster local = new ChosenCluster(console);
    local.choose(ClusterKind.BOX);
    return local;
  }

  /** Overrides the environment from now on. */
  public void choose(ClusterKind chosen) {
    selected = chosen;
  }

  /** Passes the choice of the command line on to a child process with this environment. */
  void exportTo(Map<String, String> environment) {
    if (selected != null) {
      environment.put(ClusterKind.VARIABLE, selected.name().toLowerCase(Locale.ROOT));
    }
  }

  /**
   * Whether the cluster in containers is chosen.
   *
   * @throws UsageException if TRAINYARD_CLUSTER has an unknown value
   */
  public boolean isCompose() {
    ClusterKind kind =
        selected == null
            ? parse(console.environment().getOrDefault(ClusterKind.VARIABLE, ""))
            : selected;
    return kind == ClusterKind.COMPOSE;
  }

  @Override
  public TrainyardClient ensureUp(Console progress) {
    return access().ensureUp(progress);
  }

  @Override
  public TrainyardClient client() {
    return access().client();
  }

  @Override
  public OptionalLong memoryBytes() {
    return access().memoryBytes();
  }

  @Override
  public String token() {
    return access().token();
  }

  @Override
  public Path headerFile() {
    return access().headerFile();
  }

  private ClusterAccess access() {
    return isCompose() ? new ComposeClusterAccess(console) : new LocalClusterAccess(console);
  }
}
