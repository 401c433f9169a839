package io.trainyard.desktop.page.runs;

import io.trainyard.client.DatasetNames;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TrainingWork;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.text.DisplayedState;
import io.trainyard.desktop.text.RunTexts;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Selects the runs in the table. Null matches every run. Immutable.
 *
 * @param scripts true shows only scripts, in place of a model; null in the settings of 0.6.0
 * @param text part of a name, file, id, tag or note, ignoring case
 * @param archived true shows archived runs only, false all others
 */
record RunFilter(
    @Nullable DisplayedState state,
    @Nullable ModelOption model,
    @Nullable Boolean scripts,
    @Nullable String dataset,
    @Nullable String tag,
    String text,
    boolean archived) {
  static final RunFilter ALL = new RunFilter(null, null, null, null, null, "", false);

  RunFilter withState(@Nullable DisplayedState other) {
    return new RunFilter(other, model, scripts, dataset, tag, text, archived);
  }

  RunFilter withModel(@Nullable ModelOption other) {
    return new RunFilter(state, other, null, dataset, tag, text, archived);
  }

  boolean onlyScripts() {
    return Boolean.TRUE.equals(scripts);
  }

  RunFilter withScripts() {
    return new RunFilter(state, null, true, dataset, tag, text, archived);
  }

  RunFilter withDataset(@Nullable String other) {
    return new RunFilter(state, model, scripts, other, tag, text, archived);
  }

  RunFilter withTag(@Nullable String other) {
    return new RunFilter(state, model, scripts, dataset, other, text, archived);
  }

  RunFilter withText(String other) {
    return new RunFilter(state, model, scripts, dataset, tag, other, archived);
  }

  RunFilter withArchived(boolean other) {
    return new RunFilter(state, model, scripts, dataset, tag, text, other);
  }

  boolean matches(RunView run, DatasetNames datasets) {
    return (state == null || DisplayedState.of(run) == state)
        && (model == null
            || (run.work() instanceof TrainingWork training
                && model.equals(ModelOption.of(training.model(), training.hyperparameters()))))
        && (!onlyScripts() || run.script() != null)
        && (dataset == null || datasets.of(run).equals(dataset))
        && (tag == null || run.tags().contains(tag))
        && run.archived() == archived
        && (text.isBlank() || containsText(run, text.strip().toLowerCase(Locale.ROOT)));
  }

  private static boolean containsText(RunView run, String part) {
    return containsIgnoreCase(RunTexts.name(run), part)
        || run.runId().contains(part)
        || (run.script() != null && containsIgnoreCase(run.script().spec().title(), part))
        || anyContains(run.tags(), part)
        || containsIgnoreCase(Objects.requireNonNullElse(run.notes(), ""), part);
  }

  /** A loop, because each key that the user types filters thousands of runs. */
  private static boolean anyContains(List<String> texts, String part) {
    for (String text : texts) {
      if (containsIgnoreCase(text, part)) {
        return true;
      }
    }
    return false;
  }

  private static boolean containsIgnoreCase(String text, String part) {
    return text.toLowerCase(Locale.ROOT).contains(part);
  }
}
