package io.trainyard.desktop.page.run;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.control.ContinueFields;
import io.trainyard.desktop.control.SettingCheck.Fault;
import io.trainyard.desktop.control.SteeringFields;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Asks for confirmation or input before actions on a run. Use it on the JavaFX thread. */
final class RunConfirmations {
  private final RunViewModel viewModel;
  private final Translations texts;
  private final ConfirmationBar bar;

  RunConfirmations(RunViewModel viewModel, Translations texts, ConfirmationBar bar) {
    this.viewModel = viewModel;
    this.texts = texts;
    this.bar = bar;
    // The answer to a question about one run must not reach the next.
    viewModel
        .run()
        .addListener(
            (o, before, now) -> {
              if (now == null) {
                bar.close();
              }
            });
  }

  void cancel() {
    Label warning = new Label(texts.get("run.cancel.warning"));
    Button yes = new Button(texts.get("run.cancel.yes"));
    yes.getStyleClass().add("danger");
    bar.show(
        List.of(warning),
        yes,
        () -> {
          viewModel.cancel();
          return null;
        });
  }

  void steer() {
    RunView run = viewModel.run().get();
    if (run == null) {
      return;
    }
    SteeringFields fields = new SteeringFields(texts, run);
    List<Node> nodes =
        new ArrayList<>(ConfirmationBar.field(texts.get("run.steer.rate"), fields.rate()));
    nodes.addAll(ConfirmationBar.field(texts.get("run.steer.epochs"), fields.epochs()));
    nodes.add(warning(fields));
    Button yes = new Button(texts.get("run.steer.yes"));
    yes.getStyleClass().add("primary");
    yes.disableProperty().bind(fields.unusable());
    bar.show(
        nodes,
        yes,
        () -> {
          viewModel.steer(fields.request());
          return null;
        });
  }

  private static Node warning(SteeringFields fields) {
    VBox warning = new VBox(4, fields.hint(), fields.anyway());
    warning.setAlignment(Pos.CENTER_LEFT);
    return warning;
  }

  void continueRun() {
    RunView run = viewModel.run().get();
    if (run == null) {
      return;
    }
    ContinueFields fields = new ContinueFields(texts, run, 1);
    List<Node> nodes =
        new ArrayList<>(ConfirmationBar.field(texts.get("run.continue.epochs"), fields.epochs()));
    nodes.add(fields.fromBest());
    Button yes = new Button(texts.get("run.continue.yes"));
    yes.getStyleClass().add("primary");
    bar.show(nodes, yes, () -> continueRun(fields));
  }

  private @Nullable String continueRun(ContinueFields fields) {
    Optional<Fault> fault = fields.fault();
    if (fault.isPresent()) {
      return fault.get().text(texts);
    }
    viewModel.continueRun(fields.request());
    return null;
  }
}
