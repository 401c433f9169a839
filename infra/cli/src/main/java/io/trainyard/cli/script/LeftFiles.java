package io.trainyard.cli.script;

import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.localcluster.data.FileTree;
import io.trainyard.system.script.queue.ScriptWorkspace;
import io.trainyard.system.script.queue.ScriptWorkspaces;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The files of queued scripts that are on this computer and not in their runs. */
record LeftFiles(ScriptWorkspaces workspaces) {
  /**
   * The files of one run.
   *
   * @param state "running", "waits to be sent" or "stays here"
   */
  record Folder(String runId, String name, String state, long bytes, String path) {}

  List<Folder> list() throws IOException {
    List<Folder> folders = new ArrayList<>();
    for (ScriptWorkspace it : workspaces.all()) {
      String state =
          it.isRunning() ? "running" : it.isPending() ? "waits to be sent" : "stays here";
      folders.add(
          new Folder(
              it.runId(), it.runName(), state, FileTree.size(it.path()), it.path().toString()));
    }
    return folders;
  }

  static Table table(List<Folder> folders) {
    Table table = new Table("RUN", "NAME", "STATE", ">SIZE", "FOLDER");
    folders.forEach(it ->
        table.row(it.runId(), it.name(), it.state(), QuantityFormat.bytes(it.bytes()), it.path()));
    return table;
  }

  /** Takes only whole ids, because names repeat and these files have no copy. */
  List<ScriptWorkspace> find(List<String> runIds) throws IOException {
    List<ScriptWorkspace> found =
        workspaces.all().stream().filter(it -> runIds.contains(it.runId())).toList();
    if (found.size() < Set.copyOf(runIds).size()) {
      throw new UsageException(
          "Nothing was deleted. Give ids from the column RUN of `trainyard scripts files`.");
    } else if (workspaces.running().stream().anyMatch(found::contains)) {
      throw new UsageException(
          "Nothing was deleted, because the script still runs; cancel it first.");
    }
    return found;
  }
}
