package io.trainyard.cli.cluster;

import io.trainyard.cli.command.ClusterAccess;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.compose.ComposeCluster;
import io.trainyard.cli.terminal.Console;
import io.trainyard.client.TrainyardClient;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.home.ClusterKind;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.join.Inviter;
import io.trainyard.localcluster.join.RemoteCluster;
import io.trainyard.localcluster.sharing.JoinedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that a command uses: the one of {@code --cluster}, else of TRAINYARD_CLUSTER, else
 * whatever the home has. For one thread.
 */
public final class ChosenCluster implements ClusterAccess {
  private final Console console;
  private @Nullable ClusterKind selected;
  private @Nullable LocalClusterAccess local;
  private @Nullable ClusterAccess access;

  public ChosenCluster(Console console) {
    this.console = console;
  }

  /** The local cluster, whatever the environment says. */
  public static ChosenCluster localCluster(Console console) {
    return of(console, ClusterKind.BOX);
  }

  public static ChosenCluster of(Console console, ClusterKind kind) {
    ChosenCluster cluster = new ChosenCluster(console);
    cluster.choose(kind);
    return cluster;
  }

  /** Overrides the environment from now on. */
  public void choose(ClusterKind chosen) {
    selected = chosen;
    local = null;
    access = null;
  }

  /** Passes the choice of the command line on to a child process with this environment. */
  public void exportTo(Map<String, String> environment) {
    if (selected != null) {
      environment.put(ClusterKind.VARIABLE, selected.name().toLowerCase(Locale.ROOT));
    }
  }

  /**
   * Returns whether the cluster in containers is chosen.
   *
   * @throws UsageException if TRAINYARD_CLUSTER has an unknown value
   */
  public boolean isCompose() {
    return kind() == ClusterKind.COMPOSE;
  }

  /** Returns null if the user has chosen none. */
  public @Nullable ClusterKind kind() {
    String name = console.environment().getOrDefault(ClusterKind.VARIABLE, "");
    if (selected != null || name.isBlank()) {
      return selected;
    }
    return ClusterKind.chosenIn(console.environment())
        .orElseThrow(() ->
            new UsageException(
                ClusterKind.VARIABLE + " must be embedded, box or compose, not " + name + "."));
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
  public boolean runsEmbedded() {
    return access().runsEmbedded();
  }

  @Override
  public Optional<String> refusal() {
    return access().refusal();
  }

  @Override
  public Optional<String> workerFailure() {
    return access().workerFailure();
  }

  @Override
  public String token() {
    return access().token();
  }

  @Override
  public String identity() {
    Path joined = console.home().joinedClusterFile();
    try {
      return isCompose()
          ? "compose"
          : Files.exists(joined)
              ? JoinedCluster.read(joined).fingerprint()
              : remote().map(it -> it.fingerprint() + it.person()).orElse("own");
    } catch (IOException e) {
      throw new LocalClusterException("The file " + joined + " cannot be read.", e);
    }
  }

  @Override
  public Path headerFile() {
    return access().headerFile();
  }

  private ClusterAccess access() {
    if (access == null) {
      access =
          isCompose()
              ? new ComposeCluster(console)
              : remote().<ClusterAccess>map(RemoteClusterAccess::new).orElseGet(this::local);
    }
    return access;
  }

  /** The cluster that this home has joined without lending, unless the user has chosen another. */
  public Optional<RemoteCluster> remote() {
    TrainyardHome own = TrainyardHome.namedIn(console.environment());
    try {
      return !Files.exists(own.remoteClusterFile()) || kind() != null
          ? Optional.empty()
          : RemoteCluster.of(own);
    } catch (IOException e) {
      throw new LocalClusterException(
          "The file "
              + own.remoteClusterFile()
              + " cannot be read; type `trainyard leave`, and join again.",
          e);
    }
  }

  /** Throws unless the cluster is this computer's. */
  public Inviter inviter() {
    if (!isHosted()) {
      throw new LocalClusterException("This works only on the computer that shares the cluster.");
    }
    return new Inviter(console.home(), isCompose() ? new ComposeCluster(console).sharing() : null);
  }

  public boolean isHosted() {
    return isCompose() || (remote().isEmpty() && !Files.exists(console.home().joinedClusterFile()));
  }

  public LocalClusterAccess local() {
    if (local == null) {
      local = new LocalClusterAccess(console, kind());
    }
    return local;
  }
}
