package io.trainyard.desktop.control.hyperparameter;

import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.hyperparameter.SettingCheck.Fault;
import io.trainyard.desktop.text.Translations;
import java.util.Optional;
import javafx.scene.control.CheckBox;
import javafx.scene.control.TextField;

/** The input fields for continuing a run that has ended. */
public final class ContinueFields {
  private final TextField epochs;
  private final CheckBox fromBest = new CheckBox();

  public ContinueFields(Translations texts, RunView run, int suggestedEpochs) {
    epochs = new TextField(Integer.toString(suggestedEpochs));
    RunResult result = run.result();
    Integer best = result != null && result.hasOtherLastNetwork() ? result.bestEpoch() : null;
    Nodes.setShown(fromBest, best != null);
    if (best != null) {
      fromBest.setText(texts.get("run.continue.fromBest", best));
    }
  }

  public TextField epochs() {
    return epochs;
  }

  /** Starts from the best network instead of the last one; invisible if they are the same. */
  public CheckBox fromBest() {
    return fromBest;
  }

  public Optional<Fault> fault() {
    return SettingCheck.epochs(epochs.getText(), 0);
  }

  /** Call it only without a {@link #fault}. */
  public ContinueRequest request() {
    return new ContinueRequest(
        Integer.parseInt(epochs.getText().strip()), fromBest.isSelected() ? "best" : null);
  }
}
