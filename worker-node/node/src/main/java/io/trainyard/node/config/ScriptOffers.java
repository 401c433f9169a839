package io.trainyard.node.config;

import io.trainyard.contract.cluster.ScriptOffer;
import io.trainyard.contract.internal.queue.Gpus;
import io.trainyard.contract.internal.queue.ScriptPermission;
import io.trainyard.contract.internal.queue.ScriptWorkspaces;
import io.trainyard.store.NamedThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What this computer offers to scripts at present. Thread-safe. */
public final class ScriptOffers implements Supplier<ScriptOffer> {
  private static final Logger LOG = LoggerFactory.getLogger(ScriptOffers.class);

  private final ScriptPermission permission;
  private final ScriptWorkspaces workspaces;
  private final CompletableFuture<List<ScriptOffer.Gpu>> gpus;

  /** Asks for the GPUs in the background, because a driver can take seconds to wake up. */
  public ScriptOffers(Path home, Map<String, String> environment) {
    this.permission = new ScriptPermission(home);
    this.workspaces = ScriptWorkspaces.of(home);
    this.gpus =
        CompletableFuture.supplyAsync(
            () -> Gpus.find(environment), task -> NamedThreads.daemon("gpus", task).start());
  }

  /** Reads the permission anew, so that a change needs no restart. */
  @Override
  public ScriptOffer get() {
    try {
      List<String> people = permission.people();
      return new ScriptOffer(people, gpus.getNow(List.of()), people.isEmpty() ? null : obstacle());
    } catch (IOException e) {
      LOG.warn(
          "No scripts are allowed, because {} cannot be read: {}", permission.file(), e.toString());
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
