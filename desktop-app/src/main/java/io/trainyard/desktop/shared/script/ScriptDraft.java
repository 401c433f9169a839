package io.trainyard.desktop.shared.script;

import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.team.Person;
import io.trainyard.localcluster.script.ScriptUpload;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the user has entered to start a script.
 *
 * @param folder null to use the folder, data and GPUs of {@code from}, which then has a job
 * @param from the run that is repeated
 * @param onlyFile the name of the one file to send; null for the whole folder
 * @param ranks null for a script that runs by itself
 */
public record ScriptDraft(
    @Nullable Path folder,
    @Nullable RunView from,
    List<String> command,
    @Nullable Path data,
    int gpus,
    @Nullable String onlyFile,
    @Nullable RankOptions ranks) {
  public ScriptDraft {
    command = List.copyOf(command);
  }

  static ScriptDraft of(RunView run) {
    ScriptView script = Objects.requireNonNull(run.script());
    ScriptJob job = script.spec().job();
    return new ScriptDraft(
        null,
        run,
        script.submittedCommand(),
        null,
        job == null ? 0 : job.gpus(),
        null,
        job == null ? null : job.ranks());
  }

  /** Whether the cluster has the files of {@code from}, and lets this person use them. */
  boolean reusesFiles(Person me) {
    return folder == null
        && from != null
        && earlier().job() != null
        && from.origin() == null
        && me.owns(from.submittedBy());
  }

  /** The script of {@code from}, without its secrets. */
  ScriptSpec earlier() {
    return Objects.requireNonNull(Objects.requireNonNull(from).script()).spec();
  }

  ScriptUpload upload() {
    return new ScriptUpload(
        Objects.requireNonNull(folder), onlyFile, data, gpus, command, Map.of());
  }
}
