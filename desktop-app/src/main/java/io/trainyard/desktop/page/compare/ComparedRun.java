package io.trainyard.desktop.page.compare;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.text.RunTexts;

/**
 * A run in the comparison.
 *
 * @param colour index of its series colour
 */
record ComparedRun(RunView run, int colour) {
  String runId() {
    return run.runId();
  }

  boolean isScript() {
    return run.script() != null;
  }

  String label() {
    return RunTexts.name(run);
  }
}
