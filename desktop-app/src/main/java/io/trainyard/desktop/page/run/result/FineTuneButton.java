package io.trainyard.desktop.page.run.result;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Remedy;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.shared.dataset.DatasetApi;
import io.trainyard.desktop.task.BackgroundTask;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;
import org.jspecify.annotations.Nullable;

/** Offers to fine-tune a model, with the expected time. It is hidden if the master cannot. */
final class FineTuneButton {
  private final PageContext context;
  private final Button button;
  private @Nullable Remedy offered;

  FineTuneButton(PageContext context, Consumer<Remedy> apply) {
    this.context = context;
    this.button = Buttons.small("", () -> apply.accept(Objects.requireNonNull(offered)));
    button.setTooltip(new Tooltip(context.texts().get("training.will.fineTune")));
    Nodes.showWhile(button, button.textProperty().isNotEmpty());
  }

  Button node() {
    return button;
  }

  void show(RunView run) {
    button.setText("");
    offered = null;
    String dataset = run.datasetId();
    if (dataset != null && !run.training().hyperparameters().fineTunes()) {
      run.work()
          .encoder()
          .filter(Encoder::isTunable)
          .ifPresent(encoder ->
              load(dataset, encoder, Remedy.fineTune(dataset, run.training().hyperparameters())));
    }
  }

  private void load(String dataset, Encoder encoder, Remedy remedy) {
    offered = remedy;
    context.start(
        BackgroundTask.unlisted(
                dataset, progress -> new DatasetApi(context.connection()).defaults(dataset))
            .onSuccess(defaults ->
                Optional.ofNullable(defaults.expected().fineTuningSeconds().get(encoder.key()))
                    .filter(seconds -> remedy.equals(offered))
                    .ifPresent(this::offer))
            .orLog("A result offers no fine-tuning"));
  }

  private void offer(long seconds) {
    button.setText(
        context
            .texts()
            .get(
                "result.fineTune",
                context.texts().formats().expected(Duration.ofSeconds(seconds))));
  }
}
