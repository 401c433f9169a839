package io.trainyard.desktop.page.run;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.text.PreparationProgress;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import org.jspecify.annotations.Nullable;

/** The state of a run and its worker; a tooltip shows the reason. Use it on the JavaFX thread. */
final class RunStatePill extends StatePill {
  private final Translations texts;

  RunStatePill(Translations texts) {
    this.texts = texts;
    setVisible(false);
  }

  void show(@Nullable RunView run) {
    setVisible(run != null);
    if (run != null) {
      show(StatusTone.of(run), word(run));
      explain(ReasonTexts.of(texts, run));
    }
  }

  private String word(RunView run) {
    String worker = run.worker();
    return run.state() == RunState.RUNNING
            && worker != null
            && PreparationProgress.of(run).isEmpty()
        ? texts.get("run.state.runningOn", worker)
        : new RunTexts(texts).state(run);
  }
}
