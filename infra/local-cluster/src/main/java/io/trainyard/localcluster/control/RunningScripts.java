package io.trainyard.localcluster.control;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.system.file.LockFile;
import io.trainyard.system.script.queue.ScriptWorkspaces;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Keeps work that stops Trainyard from ending the scripts of this computer unnoticed. */
public record RunningScripts(TrainyardHome home) {
  /** Says which scripts a stop ends. */
  public Optional<String> stopNotice() throws IOException {
    return home.workspaces()
        .runningNames()
        .map(names ->
            "Ending these scripts, which have %d s to save: %s."
                .formatted(ScriptWorkspaces.TIME_TO_SAVE.toSeconds(), names));
  }

  /** Returns when no script runs. None starts until the lock is closed. */
  public LockFile awaitEnd(Consumer<String> waiting) throws IOException, InterruptedException {
    return hold(names -> {
      waiting.accept(
          "Waiting until these scripts have ended, because Trainyard must stop: "
              + names
              + ". No others start here meanwhile. Ctrl+C cancels, and leaves them running.");
      while (!home.workspaces().awaitIdle(Duration.ofHours(1))) {
        waiting.accept("Still waiting for the scripts ...");
      }
    });
  }

  /** Throws if a script runs. None starts until the lock is closed. */
  public LockFile requireNone() throws IOException, InterruptedException {
    return hold(names -> {
      throw new LocalClusterException(
          "Nothing has changed, because this would end running scripts: "
              + names
              + ". Try again when they have ended.");
    });
  }

  private interface Reaction {
    void to(String names) throws IOException, InterruptedException;
  }

  private LockFile hold(Reaction reaction) throws IOException, InterruptedException {
    LockFile held = home.workspaces().hold();
    try {
      // The scripts of a joined cluster go on, whatever happens to this computer's own data.
      Optional<String> names =
          home.equals(home.active()) ? home.workspaces().runningNames() : Optional.empty();
      if (names.isPresent()) {
        reaction.to(names.get());
      }
      return held;
    } catch (IOException | InterruptedException | RuntimeException e) {
      held.close();
      throw e;
    }
  }
}
