package io.trainyard.desktop.page.run;

import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.shared.curves.ComparisonCharts;
import io.trainyard.desktop.shared.curves.ScriptCurves;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.Selection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.ComboBox;
import org.jspecify.annotations.Nullable;

/**
 * Chooses between the one curve of a resumed script and the curves of one attempt, which also have
 * the points that a later attempt has replaced.
 */
final class AttemptChoice extends ComboBox<AttemptChoice.Entry> {
  private final PageContext context;
  private final Entry whole;
  private final Selection selection = new Selection();
  private String runId = "";
  private @Nullable Shown loaded;

  /** Attempt 0 stands for the whole run. */
  record Entry(int attempt, String title, Instant start) {
    @Override
    public String toString() {
      return title;
    }
  }

  record Shown(ScriptCurves curves, long originMillis) {}

  AttemptChoice(PageContext context) {
    this.context = context;
    this.whole = new Entry(0, context.texts().get("script.attempts.whole"), Instant.EPOCH);
    setId("script-attempt");
    setAccessibleText(context.texts().get("script.attempts"));
    setMinWidth(USE_PREF_SIZE);
    valueProperty().subscribe((before, now) -> load(now));
  }

  /** Call it often. Returns what the charts should show. */
  Shown follow(RunView run, ScriptCurves live) {
    List<Entry> entries = new ArrayList<>(List.of(whole));
    for (AttemptView attempt : run.attempts()) {
      if (attempt.startedAt() != null && attempt.endedAt() != null) {
        String title = context.texts().get("script.attempts.one", attempt.number());
        entries.add(new Entry(attempt.number(), title, attempt.startedAt()));
      }
    }
    if (!run.runId().equals(runId) || !entries.equals(getItems())) {
      Entry kept = run.runId().equals(runId) && entries.contains(getValue()) ? getValue() : whole;
      runId = run.runId();
      getItems().setAll(entries);
      setValue(kept);
    }
    Nodes.setShown(this, run.attempts().stream().filter(it -> it.startedAt() != null).count() > 1);
    return loaded == null ? new Shown(live, ComparisonCharts.origin(run)) : loaded;
  }

  private void load(@Nullable Entry entry) {
    selection.changed();
    loaded = null;
    if (entry != null && entry.attempt() > 0) {
      String id = runId;
      context.start(
          selection.guard(
              BackgroundTask.of(
                      entry.title(), _ -> ScriptCurves.ofAttempt(context, id, entry.attempt()))
                  .onSuccess(curves -> loaded = new Shown(curves, entry.start().toEpochMilli()))
                  .onFailure(cause -> {
                    setValue(whole);
                    context.notifications().failed(entry.title(), cause);
                  })));
    }
  }
}
