package io.trainyard.node.master;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.RunSpec;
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

  /** Adds the notes, and the warnings about settings without effect, to a checked run. */
  NewRun on(DatasetFinder.Found known) {
    List<CodedReason> all = new ArrayList<>(notes);
    List<String> keys = Objects.requireNonNullElse(given, List.of());
    known.expected().ifPresent(data -> all.addAll(new IdleSettings(spec, keys, data).warnings()));
    RunSpec noted = SettingNote.replaceIn(spec, all);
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
