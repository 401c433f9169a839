package io.trainyard.node.run;

import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptJob;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the stored blobs that runs still need. */
public final class RunBlobIds {
  private RunBlobIds() {}

  public static Set<String> of(RunRegistry registry) {
    return Stream.concat(
            registry.runs().values().stream().flatMap(RunBlobIds::of),
            registry.searches().active().stream().flatMap(Search::archives))
        .collect(Collectors.toSet());
  }

  /**
   * Returns the ids of the model, its answers, the checkpoints and the files that one run needs.
   */
  public static Stream<String> of(Run run) {
    Stream<String> kept = run.checkpoints().kept().stream().map(Checkpoint::blobId);
    Checkpoint startFrom = run.submission().startFrom();
    Stream<String> begin =
        run.hasEnded()
            ? run.resumeCheckpoint().map(Checkpoint::blobId).stream()
            : Stream.ofNullable(startFrom).map(Checkpoint::blobId);
    return Stream.of(kept, begin, run.modelId().stream(), run.answersId().stream(), ofScript(run))
        .flatMap(ids -> ids);
  }

  /** Returns the files of a script, and the folder and data that a retry needs. */
  public static Stream<String> ofScript(Run run) {
    return Stream.concat(
        keptFiles(run).map(ScriptFile::id), run.job().stream().flatMap(ScriptJob::archives));
  }

  /** Returns the files of a script together with those of its earlier attempts. */
  public static Stream<ScriptFile> keptFiles(Run run) {
    Stream<ScriptFile> earlier =
        Stream.ofNullable(run.script())
            .flatMap(script -> script.earlier().stream())
            .flatMap(attempt -> attempt.files().stream());
    return Stream.concat(run.files().stream(), earlier);
  }
}
