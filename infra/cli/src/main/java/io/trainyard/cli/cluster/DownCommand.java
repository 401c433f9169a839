package io.trainyard.cli.cluster;

import io.trainyard.cli.compose.ComposeCluster;
import io.trainyard.cli.terminal.Console;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.DowntimeFile;
import io.trainyard.localcluster.control.InterruptedWork;
import io.trainyard.localcluster.control.LocalClusterShutdown;
import io.trainyard.localcluster.control.RunningScripts;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.data.FileTree;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.ClusterKind;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.running.LocalCluster;
import io.trainyard.localcluster.storage.FormerData;
import io.trainyard.system.file.LockFile;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code trainyard down}: stops the cluster; its data stays. */
@Command(name = "down", mixinStandardHelpOptions = true)
public final class DownCommand extends ProcessCommand {
  @Option(names = "--purge")
  private boolean purge;

  @Option(names = "--yes")
  private boolean yes;

  @Option(names = "--compose")
  private boolean compose;

  public DownCommand(Console console, ChosenCluster cluster) {
    super(console, cluster);
  }

  /** Stops the local cluster, whatever the environment says. */
  public static DownCommand forLocalCluster(Console console) {
    return new DownCommand(console, ChosenCluster.localCluster(console));
  }

  @Override
  public Integer call() throws Exception {
    if (compose || cluster.isCompose()) {
      return stopContainers();
    }
    TrainyardHome home = console.home();
    if (purge && Files.exists(home.joinedClusterFile())) {
      throw new LocalClusterException(
          "This computer has joined the cluster of another one, whose data only that computer can"
              + " delete. To leave the cluster, type `trainyard leave`.");
    }
    if (purge && !yes && !confirmPurge(LocalClusterDataPurge.of(home, cluster.kind()).describe())) {
      return ExitCode.USAGE;
    }
    LockFile starts = lockAgainstStarts(home);
    try (starts) {
      stop(home);
      if (purge) {
        purge(home);
      }
    }
    return ExitCode.OK;
  }

  private LockFile lockAgainstStarts(TrainyardHome home) throws IOException, InterruptedException {
    Optional<LockFile> free = LockFile.tryAcquire(home.launchLock());
    if (free.isPresent()) {
      return free.get();
    }
    console.errorWriter().println("Waiting for another command that starts or stops Trainyard ...");
    return home.lockAgainstStarts();
  }

  private void purge(TrainyardHome home) throws IOException {
    // The folders are listed again, because a move may have renamed them meanwhile.
    LocalClusterDataPurge purged = LocalClusterDataPurge.of(home, cluster.kind());
    purged.deleteAll();
    console.print(
        purged.folders().isEmpty() && cluster.kind() != null
            ? "The chosen mode has no data; nothing was deleted."
            : "The data of the local cluster was deleted.");
    for (Path kept : new FormerData(home).leftByRestores()) {
      console.print("The data in " + kept + " stays until you delete it.");
    }
  }

  private int stopContainers() throws Exception {
    if (purge && !yes && !confirmPurge("all data of the cluster in containers")) {
      return ExitCode.USAGE;
    }
    new ComposeCluster(console).down(purge);
    return ExitCode.OK;
  }

  private boolean confirmPurge(String what) throws IOException {
    if (!console.isTerminal()) {
      console
          .errorWriter()
          .println("--purge deletes data; add --yes to confirm it without a terminal.");
      return false;
    }
    return console.confirm("Permanently delete " + what + "?");
  }

  /** Also drops the restart that interrupted work has left pending. */
  private int cleanUp(TrainyardHome home) throws IOException, InterruptedException {
    var _ = new InterruptedWork(home, console::print).settle();
    DowntimeFile.forget(home);
    return LocalCluster.cleanUp(home);
  }

  private void stop(TrainyardHome home) throws Exception {
    LocalClusterShutdown end = new LocalClusterShutdown(new SupervisorClient(home));
    if (!end.isNeeded()) {
      int leftovers = cleanUp(home);
      console.print(
          leftovers == 0
              ? "The local cluster is not running."
              : "Stopped processes that a crashed local cluster had left: " + leftovers + ".");
      return;
    }
    boolean joined = Files.exists(home.joinedClusterFile());
    boolean embedded =
        Files.exists(LocalClusterFolder.of(home, Topology.embedded()).startedProcessesFile());
    String what = joined ? "this computer's workers" : LocalClusterStatusPrinter.name(embedded);
    console.print("Stopping " + what + " ...");
    new RunningScripts(home).stopNotice().ifPresent(console::print);
    end.shutDown(console.errorWriter()::println);
    cleanUp(home);
    console.print(
        joined
            ? "This computer's workers have stopped; the shared cluster goes on without them."
            : "%s has stopped; its data stays in %s."
                .formatted(embedded ? "The embedded mode" : "The local cluster", home.folder()));
  }

  /**
   * Deletes the data of the local cluster. It only touches folders with the marker file that the
   * cluster writes.
   *
   * @param folders of all topologies, and those that were moved aside
   */
  private record LocalClusterDataPurge(List<Path> folders) {
    LocalClusterDataPurge {
      folders = List.copyOf(folders);
    }

    /**
     * @param kind limits it to the embedded mode or to the local clusters; null for both
     */
    static LocalClusterDataPurge of(TrainyardHome home, @Nullable ClusterKind kind)
        throws IOException {
      String embedded = LocalClusterFolder.of(home, Topology.embedded()).root().toString();
      List<Path> folders = new ArrayList<>();
      try (DirectoryStream<Path> found = Files.newDirectoryStream(home.folder(), "box-*")) {
        for (Path folder : found) {
          boolean chosen =
              kind == null
                  || (kind == ClusterKind.EMBEDDED) == folder.toString().startsWith(embedded);
          if (chosen && Files.exists(folder.resolve(LocalClusterFolder.FINGERPRINT_FILE))) {
            folders.add(folder);
          }
        }
      }
      return new LocalClusterDataPurge(folders);
    }

    String describe() throws IOException {
      long bytes = 0;
      for (Path folder : folders) {
        bytes += FileTree.size(folder);
      }
      return folders.isEmpty()
          ? "nothing"
          : folders.stream().map(Path::toString).collect(Collectors.joining(", "))
              + " ("
              + LocalClusterStatusPrinter.memoryText(bytes)
              + ")";
    }

    void deleteAll() throws IOException {
      for (Path folder : folders) {
        PatientFiles.deleteTree(folder);
      }
    }
  }
}
