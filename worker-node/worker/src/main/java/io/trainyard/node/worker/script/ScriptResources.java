package io.trainyard.node.worker.script;

import io.trainyard.node.config.ScriptOffers;
import io.trainyard.node.run.Run;
import io.trainyard.node.worker.TrainingSessionListener.TrainingStart;
import io.trainyard.system.script.ScriptSink;
import io.trainyard.system.script.queue.ScriptPermission;
import io.trainyard.system.script.queue.ScriptWorkspace;
import io.trainyard.system.script.queue.ScriptWorkspaces;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What all scripts of a worker share.
 *
 * @param root the folder for environments and data, which all workers of the computer share
 * @param master the address at which the processes of this computer reach it
 * @param starts where the metrics and the lines of a run begin; blocking
 */
public record ScriptResources(
    String workerId,
    String computer,
    Path root,
    ScriptWorkspaces workspaces,
    ScriptOffers offers,
    Archives archives,
    Function<String, TrainingStart> starts,
    Function<ScriptWorkspace, ScriptSink> sinks,
    URI master) {
  /** Reads stored zip files, and the files of runs. */
  @FunctionalInterface
  public interface Archives {
    /** Returns false if there is none with this id. */
    boolean copyTo(String id, OutputStream out) throws IOException;
  }

  boolean allows(String person) {
    return offers.get().people().contains(person);
  }

  /** Returns 0 unless this is one of the further workers of a script with ranks. */
  int placeIn(Run run) {
    return Math.max(0, run.lastAttempt().orElseThrow().workers().indexOf(workerId));
  }

  ScriptWorkspace workspaceOf(Run run, int attempt) {
    return workspaces.of(
        ScriptWorkspace.nameOf(run.id(), attempt, run.resumed() != null, placeIn(run)));
  }

  /** Reads the token, but writes no file, because the disk may be the cause. */
  void withdraw(ScriptWorkspace workspace, String why) {
    RankLaunch.withdraw(sinks.apply(workspace), workerId + " " + why);
  }

  ResultSink sinkFor(ScriptWorkspace workspace) {
    return new ResultSink(sinks.apply(workspace), workspace, computer);
  }

  /** Returns empty if none works, and the owner has agreed to scripts without one. */
  Optional<Sandbox> sandbox(String person) throws IOException {
    ScriptPermission permission = offers.permission();
    List<Path> homes = List.of(Path.of(System.getProperty("user.home")), root);
    Optional<Sandbox> sandbox = offers.trySandbox().map(found -> new Sandbox(found, homes));
    if (sandbox.isEmpty() && permission.needsSandbox()) {
      throw new IOException("Its sandbox has stopped working.");
    }
    for (ScriptPermission.Folder folder : permission.folders()) {
      if (sandbox.isPresent() && folder.person().equals(person)) {
        sandbox.get().show(folder);
      }
    }
    return sandbox;
  }

  ScriptCache cache(String person) {
    return new ScriptCache(root.resolve("cache"), ScriptCache.MAX_BYTES, person);
  }
}
