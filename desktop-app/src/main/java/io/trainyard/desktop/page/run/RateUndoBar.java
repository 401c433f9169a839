package io.trainyard.desktop.page.run;

import io.trainyard.contract.internal.facts.TrainingSentences;
import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.shared.command.RunCommand;
import io.trainyard.desktop.shared.command.RunCommandExecutor;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;

/** Says that the learning rate of a run was changed, and offers to undo it. */
final class RateUndoBar extends HBox {
  private final Translations texts;
  private final Label text = LabelFactory.wrapped("", "muted");

  RateUndoBar(Translations texts, RunViewModel viewModel, RunCommandExecutor commands) {
    super(12);
    this.texts = texts;
    Button undo =
        Buttons.small(texts.get("run.action.undo"), () -> undo(viewModel.run().get(), commands));
    undo.setId("undo-rate");

    setAlignment(Pos.CENTER_LEFT);
    setMinHeight(USE_PREF_SIZE);
    getChildren().addAll(text, LabelFactory.spacer(), undo);
    managedProperty().bind(visibleProperty());
    setVisible(false);
    viewModel.run().addListener((property, before, now) -> show(now, commands));
  }

  private void show(@Nullable RunView run, RunCommandExecutor commands) {
    Optional<RateChange> change = Optional.ofNullable(run).flatMap(RateChange::undoable);
    String key =
        run != null && RateChange.hasDiverged(run) ? "run.rateDiverged" : "run.rateChanged";
    LocalFormats formats = texts.formats();
    List<RunView> runs = run == null ? List.of() : List.of(run);
    setVisible(change.isPresent() && commands.refusal(RunCommand.STEER, runs).isEmpty());
    change.ifPresent(rateChange ->
        text.setText(
            texts.get(
                key, formats.shortest(rateChange.from()), formats.shortest(rateChange.to()))));
  }

  /** A run that has diverged goes on from its best network. */
  private static void undo(@Nullable RunView run, RunCommandExecutor commands) {
    if (run != null && RateChange.hasDiverged(run)) {
      int left =
          TrainingSentences.plannedEpochs(run) - Objects.requireNonNull(run.checkpoint()).epoch();
      commands.proceed(List.of(run), new ContinueRequest(Math.max(1, left), null));
    } else if (run != null) {
      RateChange.undoable(run)
          .ifPresent(change -> commands.steer(run, new SteerRequest(change.from(), null)));
    }
  }
}
