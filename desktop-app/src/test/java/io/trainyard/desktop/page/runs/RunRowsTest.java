package io.trainyard.desktop.page.runs;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.DatasetNames;
import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Estimate;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.shared.runs.FieldTexts;
import io.trainyard.desktop.shared.runs.RunEntry;
import io.trainyard.desktop.shared.runs.RunGrouping;
import io.trainyard.desktop.text.DisplayedState;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.junit.jupiter.api.Test;

class RunRowsTest {
  private static final FieldTexts NAMES =
      new FieldTexts(new Translations(Language.ENGLISH), () -> DatasetNames.NONE);

  private final RunRows rows = new RunRows(() -> DatasetNames.NONE);
  private final RunView first = SampleRuns.run("a", RunState.RUNNING);
  private final RunView second = SampleRuns.run("b", RunState.SUCCEEDED);

  @Test
  void sortsAgainWhenDatasetsGetOtherNames() {
    ObjectProperty<DatasetNames> names = new SimpleObjectProperty<>(DatasetNames.NONE);
    RunRows sorted = new RunRows(names::get);
    Function<RunEntry, SortValue> name =
        entry -> SortValue.ofText(names.get().byId().getOrDefault(entry.id(), entry.id()));
    sorted.sortBy(new RunRowOrder(Comparator.comparing(row -> row.sortValue(name))));
    sorted.show(List.of(first, second), List.of());
    assertThat(sorted.shown()).extracting(RunRow::run).containsExactly(first, second);

    names.set(new DatasetNames(Map.of(first.runId(), "zoo"), Set.of("zoo")));
    sorted.show(List.of(first, second), List.of());

    assertThat(sorted.shown()).extracting(RunRow::run).containsExactly(second, first);
  }

  @Test
  void keepsRowAndCheckBoxWhenARunChanges() {
    rows.show(List.of(first, second), List.of());
    RunRow line = rows.shown().get(0);
    line.checked().set(true);

    rows.show(List.of(SampleRuns.run("a", RunState.SUCCEEDED), second), List.of());

    assertThat(rows.shown().get(0)).isSameAs(line);
    assertThat(rows.checked())
        .extracting(row -> row.run().state())
        .containsExactly(RunState.SUCCEEDED);
  }

  @Test
  void appliesACommandToAllCheckedRowsOnlyFromACheckedRow() {
    rows.show(List.of(first, second, SampleRuns.run("c", RunState.SUCCEEDED)), List.of());
    RunRow a = rows.shown().get(0);
    RunRow b = rows.shown().get(1);
    RunRow c = rows.shown().get(2);
    a.checked().set(true);
    b.checked().set(true);

    assertThat(rows.commandTargetsAt(a, List.of(c))).containsExactly(a, b);
    assertThat(rows.commandTargetsAt(c, List.of(c))).containsExactly(c);
    assertThat(rows.commandTargetsAt(c, List.of(b))).containsExactly(c);
  }

  @Test
  void excludesCheckedRowsThatTheFilterHides() {
    rows.show(List.of(first, second), List.of());
    rows.shown().get(0).checked().set(true);
    RunRow ended = rows.shown().get(1);

    rows.filter(RunFilter.ALL.withState(DisplayedState.SUCCEEDED), NAMES);

    assertThat(rows.commandTargets(List.of(ended))).containsExactly(ended);
  }

  @Test
  void hidesAChangedRunThatNoLongerMatchesTheFilter() {
    rows.filter(RunFilter.ALL.withState(DisplayedState.RUNNING), NAMES);
    rows.show(List.of(first, second), List.of());
    assertThat(rows.shown()).hasSize(1);

    rows.show(List.of(SampleRuns.run("a", RunState.FAILED), second), List.of());

    assertThat(rows.shown()).isEmpty();
  }

  @Test
  void removesDeletedRunsAndAddsNewOnesFirst() {
    rows.show(List.of(first), List.of());

    rows.show(List.of(second), List.of());

    assertThat(rows.shown()).extracting(row -> row.run().runId()).containsExactly("b");
  }

  @Test
  void searchesNamesTagsAndNotes() {
    RunView tagged =
        SampleRuns.run("c", RunState.SUCCEEDED, run -> run.putArray("tags").add("Base"));
    RunView noted =
        SampleRuns.run("d", RunState.SUCCEEDED, run -> run.put("notes", "the BASE line"));

    rows.show(List.of(first, tagged, noted), List.of());
    rows.filter(RunFilter.ALL.withText("base"), NAMES);

    assertThat(rows.shown()).extracting(row -> row.run().runId()).containsExactly("c", "d");
  }

  @Test
  void showsOneRowForTheTrialsOfASearchWithItsBestTrial() {
    rows.show(List.of(trial("t2", 2, 0.9), first, trial("t1", 1, 0.95)), List.of());

    assertThat(rows.shown()).extracting(row -> row.entry().get().id()).containsExactly("a", "s");
    assertThat(rows.shown().get(1).run().runId()).isEqualTo("t1");
    assertThat(RunRows.runsOf(rows.shown())).extracting(RunView::runId).contains("t1", "t2", "a");
  }

  @Test
  void keepsTheTrialsOfAnOpenSearchBelowItsRowHoweverTheyAreSorted() {
    rows.show(List.of(trial("t2", 2, 0.9), first, trial("t1", 1, 0.95)), List.of());
    rows.toggle(rows.shown().get(1));

    Comparator<RunRow> byId = Comparator.comparing(row -> row.run().runId());

    assertThat(ids(rows.shown().sorted(new RunRowOrder(byId))))
        .containsExactly("a", "s", "t1", "t2");
    assertThat(ids(rows.shown().sorted(new RunRowOrder(byId.reversed()))))
        .containsExactly("s", "t2", "t1", "a");
  }

  @Test
  void groupsRunsByASetting() {
    rows.show(List.of(withRate("a", 0.01), withRate("b", 0.001), withRate("c", 0.01)), List.of());

    rows.group(new RunGrouping.ByField(RunField.parse("learningRate"), NAMES));

    assertThat(rows.shown())
        .extracting(row -> row.entry().get().id())
        .containsExactlyInAnyOrder("0.01", "0.001");
    assertThat(RunField.differing(rows.runs()))
        .extracting(RunField::id)
        .containsExactly("learningRate");
  }

  @Test
  void reportsTheSelectionOfAllRowsAsOneChange() {
    rows.show(List.of(first, second), List.of());
    int before = rows.checkChanges().get();

    rows.checkAll(true);

    assertThat(rows.checked()).hasSize(2);
    assertThat(rows.checkChanges().get()).isEqualTo(before + 1);
  }

  private static List<String> ids(List<RunRow> sorted) {
    return sorted.stream().map(row -> row.entry().get().id()).toList();
  }

  private static RunView trial(String id, int number, double accuracy) {
    return SampleRuns.run(
        id,
        RunState.SUCCEEDED,
        run -> {
          run.putObject("trial").put("searchId", "s").put("number", number);
          run.withObject("/result")
              .putPOJO("estimate", Estimate.ofAccuracy(accuracy, 0.1, 200, 200));
        });
  }

  private static RunView withRate(String id, double rate) {
    return SampleRuns.run(
        id,
        RunState.SUCCEEDED,
        run -> run.withObject("/hyperparameters").put("learningRate", rate));
  }
}
