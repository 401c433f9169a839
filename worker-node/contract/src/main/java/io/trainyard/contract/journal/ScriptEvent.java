package io.trainyard.contract.journal;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptSummary;
import io.trainyard.contract.script.UnsentFiles;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An event that only the run of a script has. A master appends it. */
public sealed interface ScriptEvent extends JournalEvent.RunEvent {
  /** Says where the metrics and log lines begin for a script that its user has started. */
  record ScriptStarted(String runId, StreamPosition metrics, StreamPosition logs)
      implements ScriptEvent {}

  /** Adds settings or a file, or replaces another part. It counts also after the end. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ScriptUpdated(
      String runId,
      @Nullable Map<String, String> config,
      @Nullable ScriptFile file,
      @Nullable ScriptSummary summary,
      @Nullable UnsentFiles unsent)
      implements ScriptEvent {}

  /**
   * The script has ended, or has been silent for too long.
   *
   * @param reason null for the reason that the script gives
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ScriptEnded(String runId, ScriptEnd end, @Nullable CodedReason reason)
      implements ScriptEvent {}

  /** The script has deleted these files, or they make room for newer ones. */
  record ScriptFilesRemoved(String runId, List<String> names) implements ScriptEvent {}

  /**
   * Gives a script that has ended a further attempt. It is complete, because a worker that started
   * after that end has no other event of the run.
   *
   * @param files with which it starts
   * @param setAside the attempts that no longer belong to its curve
   */
  record ScriptResumed(
      String runId,
      ScriptRunSpec spec,
      List<ScriptFile> files,
      Resumption resumption,
      List<Integer> setAside)
      implements ScriptEvent {}
}
