package io.trainyard.node.worker.script;

import io.trainyard.contract.cluster.ScriptOffer;
import io.trainyard.contract.internal.queue.ScriptWorkspace;
import io.trainyard.contract.internal.queue.ScriptWorkspaces;
import io.trainyard.contract.internal.script.ScriptSink;
import io.trainyard.node.worker.TrainingSessionListener.TrainingStart;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What all scripts of a worker share.
 *
 * @param root the folder for environments and data, which all workers of the computer share
 * @param starts where the metrics and the lines of a run begin; blocking
 */
public record ScriptResources(
    String workerId,
    String computer,
    Path root,
    ScriptWorkspaces workspaces,
    Supplier<ScriptOffer> offers,
    Archives archives,
    Function<String, TrainingStart> starts,
    Function<String, ScriptSink> sinks) {
  /** Reads stored zip files. */
  @FunctionalInterface
  public interface Archives {
    /** Returns false if there is none with this id. */
    boolean copyTo(String id, OutputStream out) throws IOException;
  }

  boolean allows(String person) {
    return offers.get().people().contains(person);
  }

  ResultSink sinkFor(ScriptWorkspace workspace) {
    return new ResultSink(sinks.apply(workspace.runId()), workspace, computer);
  }

  ScriptCache cache() {
    return new ScriptCache(root.resolve("cache"), ScriptCache.MAX_BYTES);
  }
}
