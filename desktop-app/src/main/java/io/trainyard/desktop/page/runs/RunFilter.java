package io.trainyard.desktop.page.runs;

import io.trainyard.client.DatasetNames;
import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TrainingWork;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.shared.runs.FieldTexts;
import io.trainyard.desktop.text.DisplayedState;
import io.trainyard.desktop.text.RunTexts;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Selects the runs in the table. Null matches every run. Immutable.
 *
 * @param scripts true shows only scripts, in place of a model; null in the settings of 0.6.0
 * @param text part of a name, file, id, tag or note, ignoring case
 * @param archived true shows archived runs only, false all others
 * @param where what the user has typed as a condition, by the id of the field
 */
record RunFilter(
    @Nullable DisplayedState state,
    @Nullable ModelOption model,
    @Nullable Boolean scripts,
    @Nullable String dataset,
    @Nullable String tag,
    String text,
    boolean archived,
    @Nullable String project,
    Map<String, String> where) {
  static final RunFilter ALL =
      new RunFilter(null, null, null, null, null, "", false, null, Map.of());

  RunFilter {
    where = where == null ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(where));
  }

  RunFilter withProject(@Nullable String other) {
    return new RunFilter(state, model, scripts, dataset, tag, text, archived, other, where);
  }

  /** Null removes the condition on this field. */
  RunFilter withCondition(String fieldId, @Nullable String condition) {
    Map<String, String> all = new LinkedHashMap<>(where);
    all.compute(fieldId, (id, before) -> condition);
    return new RunFilter(state, model, scripts, dataset, tag, text, archived, project, all);
  }

  /** Reads the conditions once for all runs. A text that is no condition yet selects them all. */
  Predicate<RunView> conditions(FieldTexts names) {
    return where.entrySet().stream()
        .flatMap(
            entry -> names.condition(RunField.parse(entry.getKey()), entry.getValue()).stream())
        .<Predicate<RunView>>map(
            condition -> run -> condition.accepts(run, names.value(condition.field(), run)))
        .reduce(run -> true, Predicate::and);
  }

  RunFilter withState(@Nullable DisplayedState other) {
    return new RunFilter(other, model, scripts, dataset, tag, text, archived, project, where);
  }

  RunFilter withModel(@Nullable ModelOption other) {
    return new RunFilter(state, other, null, dataset, tag, text, archived, project, where);
  }

  boolean onlyScripts() {
    return Boolean.TRUE.equals(scripts);
  }

  RunFilter withScripts() {
    return new RunFilter(state, null, true, dataset, tag, text, archived, project, where);
  }

  RunFilter withDataset(@Nullable String other) {
    return new RunFilter(state, model, scripts, other, tag, text, archived, project, where);
  }

  RunFilter withTag(@Nullable String other) {
    return new RunFilter(state, model, scripts, dataset, other, text, archived, project, where);
  }

  RunFilter withText(String other) {
    return new RunFilter(state, model, scripts, dataset, tag, other, archived, project, where);
  }

  RunFilter withArchived(boolean other) {
    return new RunFilter(state, model, scripts, dataset, tag, text, other, project, where);
  }

  /** Leaves out the {@link #conditions}. */
  boolean matches(RunView run, DatasetNames datasets) {
    return (state == null || DisplayedState.of(run) == state)
        && (model == null
            || (run.work() instanceof TrainingWork training
                && model.equals(ModelOption.of(training.model(), training.hyperparameters()))))
        && (!onlyScripts() || run.script() != null)
        && (dataset == null || datasets.of(run).equals(dataset))
        && (tag == null || run.tags().contains(tag))
        && (project == null || project.equals(run.project()))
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
