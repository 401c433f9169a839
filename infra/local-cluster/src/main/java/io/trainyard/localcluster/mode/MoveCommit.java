package io.trainyard.localcluster.mode;

import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.data.FileTree;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.PrivateFile;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.system.file.DiskSync;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The record that a move is complete. Before it is on the disk, the source is the home's data;
 * afterwards the copy is, and the next start does the steps that a crash has left. Whoever changes
 * folders here holds the home's lock.
 *
 * @param from the name of the source's topology
 * @param to the name of the target's topology
 * @param keptAs the folder in which the source stays; null if it is deleted
 */
public record MoveCommit(String from, String to, @Nullable String keptAs) {
  /** One change on the disk. It may be repeated. */
  interface Step {
    void run() throws IOException;
  }

  /** Makes the copy in {@link LocalClusterFolder#ofMove} the data, and removes the source. */
  public void commit(TrainyardHome home) throws IOException {
    run(steps(home));
  }

  List<Step> steps(TrainyardHome home) {
    List<Step> steps = new ArrayList<>();
    steps.add(() -> FileTree.sync(LocalClusterFolder.ofMove(home).root()));
    steps.add(() -> PrivateFile.write(file(home), Json.text(this) + "\n"));
    steps.addAll(afterRecord(home));
    return steps;
  }

  private List<Step> afterRecord(TrainyardHome home) {
    LocalClusterFolder copy = LocalClusterFolder.ofMove(home);
    Step syncNames = () -> DiskSync.folder(home.folder());
    return List.of(
        syncNames,
        () -> {
          if (copy.hasData()) {
            // It has no data, but may have the logs of a failed start.
            PatientFiles.deleteTree(home.localClusterFolder(to));
          }
        },
        () -> renameIfThere(copy.root(), home.localClusterFolder(to)),
        syncNames,
        () ->
            renameIfThere(
                home.localClusterFolder(from),
                keptAs == null ? trash(home) : home.folder().resolve(keptAs)),
        syncNames,
        () -> PatientFiles.delete(file(home)),
        syncNames,
        () -> PatientFiles.deleteTree(trash(home)));
  }

  /** Completes a committed move, and deletes what any other move has left. */
  public static void recover(TrainyardHome home) throws IOException {
    Optional<MoveCommit> pending = pending(home);
    if (pending.isPresent()) {
      run(pending.get().afterRecord(home));
    }
    if (PatientFiles.delete(file(home))) {
      DiskSync.folder(home.folder());
    }
    PatientFiles.deleteTree(LocalClusterFolder.ofMove(home).root());
    PatientFiles.deleteTree(trash(home));
  }

  /** Whether a move is under way, or was interrupted. One that has failed leaves only its logs. */
  public static boolean isUnfinished(TrainyardHome home) {
    return LocalClusterFolder.ofMove(home).hasData()
        || Files.exists(file(home))
        || Files.exists(trash(home));
  }

  /** Returns sentences that tell the user what {@link #recover} does with an unfinished move. */
  public static String outcome(TrainyardHome home) {
    boolean finished = pending(home).isPresent() || Files.exists(trash(home));
    return "A move between the modes was interrupted, and has now been %s. The data is in %s."
        .formatted(
            finished ? "finished" : "taken back", HomeMode.of(home).topology().description());
  }

  /**
   * The move that is committed but not complete. It needs exactly one copy: an earlier version,
   * which knows no moves, may have purged it, or have started a cluster in its place.
   */
  public static Optional<MoveCommit> pending(TrainyardHome home) {
    try {
      return Optional.of(Json.read(Files.readAllBytes(file(home)), MoveCommit.class))
          .filter(move ->
              LocalClusterFolder.ofMove(home).hasData()
                  != new LocalClusterFolder(home.localClusterFolder(move.to)).hasData());
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw new LocalClusterException(
          "The file " + file(home) + " cannot be read: " + e.getMessage() + ".", e);
    }
  }

  private static void run(List<Step> steps) throws IOException {
    for (Step step : steps) {
      step.run();
    }
  }

  private static void renameIfThere(Path folder, Path name) throws IOException {
    if (Files.exists(folder)) {
      PatientFiles.move(folder, name, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static Path file(TrainyardHome home) {
    return home.folder().resolve("move.json");
  }

  private static Path trash(TrainyardHome home) {
    return home.localClusterFolder("moved");
  }
}
