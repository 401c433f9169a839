package io.trainyard.node.master;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.node.choice.IdleSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A run to submit, without its id.
 *
 * @param datasetName the name of its dataset, if known; the spec can contain an id instead
 * @param parent the run that it is derived from
 * @param startFrom the checkpoint to start from; null for a new network
 * @param priority null means 0
 * @param given the keys of the settings that a user has given; null if that is unknown
 */
record NewRun(
    RunSpec spec,
    String datasetName,
    @Nullable Lineage parent,
    @Nullable Checkpoint startFrom,
    @Nullable Integer priority,
    @Nullable List<String> given,
    List<CodedReason> notes) {

  /** A script without a name is named after its file. */
  static NewRun of(ScriptRunSpec spec, @Nullable Lineage parent, @Nullable Integer priority) {
    String file = spec.script().title().replaceAll("\\.py$", "");
    return new NewRun(spec, file, parent, null, priority, null, List.of());
  }

  /** Adds the notes, and the warnings about settings without effect, to a checked training. */
  NewRun on(DatasetFinder.Found known) {
    List<CodedReason> all = new ArrayList<>(notes);
    List<String> keys = Objects.requireNonNullElse(given, List.of());
    known
        .expected()
        .ifPresent(data -> all.addAll(new IdleSettings(spec.training(), keys, data).warnings()));
    TrainingSpec noted = SettingNote.replaceIn(spec.training(), all);
    return new NewRun(
        known.stored().map(data -> data.noteIn(noted)).orElse(noted),
        known.stored().map(data -> data.view().name()).orElse(datasetName),
        parent,
        startFrom,
        priority,
        given,
        notes);
  }
}
