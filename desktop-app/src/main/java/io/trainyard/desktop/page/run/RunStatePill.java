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
final class RunStatePill {
  private final Translations texts;
  private final StatePill pill = new StatePill();

  RunStatePill(Translations texts) {
    this.texts = texts;
    pill.setVisible(false);
  }

  StatePill node() {
    return pill;
  }

  void show(@Nullable RunView run) {
    pill.setVisible(run != null);
    if (run != null) {
      pill.show(StatusTone.of(run), word(run));
      pill.explain(ReasonTexts.of(texts, run));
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
