package io.trainyard.node.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.JournalEvent.Annotated;
import io.trainyard.contract.journal.JournalEvent.PriorityChanged;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.journal.ScriptEvent;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunQuery.Archived;
import io.trainyard.contract.run.RunQuery.Sort;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptSummary;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunScenario;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RunSearchTest {
  private final RunScenario scenario = new RunScenario();

  @BeforeEach
  void runs() {
    Owner owner = scenario.worker("worker-1");
    scenario.running("done", owner).then(new Succeeded("done", 1, owner, RunScenario.result()));
    scenario.submitted("first").submitted("second").submitted("old");
    scenario.then(new Annotated("old", "Night Two", List.of("slow"), null, true, null, null, null));
    scenario.then(
        new Annotated("second", "night one", List.of("slow", "x"), null, null, null, null, null));
    scenario.then(new PriorityChanged("second", 3));
  }

  @Test
  void archivedRunsAreExcludedUnlessRequested() {
    assertThat(ids(usual(Sort.NEWEST))).containsExactly("second", "first", "done");
    assertThat(ids(query(null, null, null, Archived.TRUE))).containsExactly("old");
    assertThat(ids(RunQuery.all(1))).containsExactly("old", "second", "first", "done");
  }

  @Test
  void runsMustMatchAllFilters() {
    assertThat(ids(query(RunState.SUCCEEDED, null, null, Archived.ALL))).containsExactly("done");
    assertThat(ids(query(null, "slow", null, Archived.ALL))).containsExactly("old", "second");
    assertThat(ids(query(null, null, "NIGHT", Archived.ALL))).containsExactly("old", "second");
    assertThat(ids(query(null, "x", "two", Archived.ALL))).isEmpty();
    assertThat(ids(query(null, null, "irs", Archived.ALL))).containsExactly("first");
    RunQuery lstm =
        new RunQuery(
            null,
            ModelType.LSTM,
            null,
            null,
            Archived.ALL,
            Sort.NEWEST,
            9,
            0,
            null,
            null,
            RunQuery.Fields.NONE);
    assertThat(ids(lstm)).isEmpty();
  }

  @Test
  void sortsAsRequested() {
    assertThat(ids(usual(Sort.OLDEST))).containsExactly("done", "first", "second");
    assertThat(ids(usual(Sort.PRIORITY))).containsExactly("second", "done", "first");
    assertThat(ids(usual(Sort.NAME))).containsExactly("second", "first", "done");
    assertThat(ids(usual(Sort.ACCURACY))).containsExactly("done", "second", "first");
    assertThat(ids(usual(Sort.CHANGED))).containsExactly("second", "first", "done");
  }

  @Test
  void aScriptIsSortedByItsValidationAccuracy() {
    ScriptSummary best = new ScriptSummary(9, Map.of("val/acc", 100.0), null, List.of());
    scenario.tracked("script").submitted("newest");
    scenario.then(new ScriptEvent.ScriptUpdated("script", null, null, best, null));

    assertThat(ids(usual(Sort.ACCURACY))).startsWith("script", "done", "newest");
  }

  private List<String> ids(RunQuery query) {
    return RunSearch.search(scenario.registry().newestFirst(), query).stream()
        .map(Run::id)
        .toList();
  }

  private static RunQuery usual(Sort sort) {
    return new RunQuery(
        null, null, null, null, Archived.FALSE, sort, 9, 0, null, null, RunQuery.Fields.NONE);
  }

  private static RunQuery query(
      @Nullable RunState state, @Nullable String tag, @Nullable String text, Archived archived) {
    return new RunQuery(
        state, null, tag, text, archived, Sort.NEWEST, 9, 0, null, null, RunQuery.Fields.NONE);
  }
}
