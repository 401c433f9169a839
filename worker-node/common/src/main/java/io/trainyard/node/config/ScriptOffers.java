package io.trainyard.node.config;

import io.trainyard.contract.cluster.ScriptOffer;
import io.trainyard.system.script.queue.Bubblewrap;
import io.trainyard.system.script.queue.Gpus;
import io.trainyard.system.script.queue.ScriptPermission;
import io.trainyard.system.script.queue.ScriptWorkspaces;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What this computer offers to scripts at present. Thread-safe. */
public final class ScriptOffers implements Supplier<ScriptOffer> {
  private static final Logger LOG = LoggerFactory.getLogger(ScriptOffers.class);

  private final Path home;
  private final Map<String, String> environment;
  private final ScriptWorkspaces workspaces;
  private final CompletableFuture<List<ScriptOffer.Gpu>> gpus;
  private volatile boolean sandboxFailed;

  /** Asks for the GPUs in the background, because a driver can take seconds to wake up. */
  public ScriptOffers(Path home, Map<String, String> environment) {
    this.home = home;
    this.environment = environment;
    this.workspaces = ScriptWorkspaces.of(home);
    this.gpus =
        CompletableFuture.supplyAsync(() -> Gpus.find(environment), DaemonThreads.perTask("gpus"));
  }

  public ScriptPermission permission() throws IOException {
    return ScriptPermission.read(home);
  }

  /** After a failure, nobody is allowed here while the owner relies on a sandbox. */
  public Optional<Bubblewrap> trySandbox() {
    try {
      Bubblewrap sandbox = Bubblewrap.find(environment);
      sandboxFailed = false;
      return Optional.of(sandbox);
    } catch (IOException e) {
      if (!sandboxFailed) {
        LOG.warn("No sandbox for scripts works here: {}", e.getMessage());
      }
      sandboxFailed = true;
      return Optional.empty();
    }
  }

  /** Reads the permission anew, so that a change needs no restart. */
  @Override
  public ScriptOffer get() {
    try {
      ScriptPermission permission = permission();
      boolean refused = permission.needsSandbox() && sandboxFailed && trySandbox().isEmpty();
      List<String> people = refused ? List.of() : permission.people();
      return new ScriptOffer(people, gpus.getNow(List.of()), people.isEmpty() ? null : obstacle());
    } catch (IOException e) {
      LOG.warn(
          "No scripts are allowed, because {} cannot be read: {}",
          ScriptPermission.file(home),
          e.toString());
      return ScriptOffer.NONE;
    }
  }

  /** A disk that fails must not count as a withdrawn permission, which ends running scripts. */
  private ScriptOffer.@Nullable Obstacle obstacle() {
    try {
      return workspaces.obstacle().orElse(null);
    } catch (IOException e) {
      LOG.warn("No script can start in {}: {}", workspaces.root(), e.toString());
      return ScriptOffer.Obstacle.DISK_FULL;
    }
  }
}
