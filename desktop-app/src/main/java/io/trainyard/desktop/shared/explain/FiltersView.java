package io.trainyard.desktop.shared.explain;

import io.trainyard.contract.model.LayerImages;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.scene.layout.VBox;

/**
 * The filters of a run's first layer, from its model or its newest checkpoint. It takes no room if
 * there are none, as for a table or behind an encoder. Use it on the JavaFX thread.
 */
public final class FiltersView extends VBox {
  private final PageContext context;
  private final SteppedRequest<LayerImages> request;
  private String runId = "";
  private String file = "";

  public FiltersView(PageContext context) {
    super(6);
    this.context = context;
    this.request = new SteppedRequest<>(context.tasks(), any -> 1);
    setId("filters");
    request.answer().addListener((o, before, now) -> draw());
    request.state().addListener((o, before, now) -> draw());
    Nodes.showWhile(this, Bindings.isNotEmpty(getChildren()));
  }

  /**
   * Call it whenever the run changes while this view can be seen. Each file is loaded only once.
   */
  public void show(RunView run) {
    String newest =
        Optional.ofNullable(run.result())
            .map(RunResult::modelId)
            .or(() -> Optional.ofNullable(run.checkpoint()).map(Checkpoint::blobId))
            .orElse("");
    if (newest.isEmpty() || !run.runId().equals(runId)) {
      request.clear();
      file = "";
    }
    if (file.isEmpty() && !newest.isEmpty()) {
      request.ask(step -> context.client().explanations().filters(run.runId()));
    } else if (!file.equals(newest)) {
      request.refresh();
    }
    runId = run.runId();
    file = newest;
  }

  private void draw() {
    Translations texts = context.texts();
    getChildren().clear();
    request
        .answer()
        .get()
        .filter(images -> !images.layers().isEmpty())
        .ifPresent(images -> getChildren().add(new LayerImageViews(texts).filters(images)));
    if (request.state().get() instanceof SteppedRequest.State.Failed failed) {
      String why = FailureMessage.of(texts, failed.failure()).happened();
      getChildren().add(LabelFactory.wrapped(texts.get("explain.filters.failed", why), "caption"));
    }
  }
}
