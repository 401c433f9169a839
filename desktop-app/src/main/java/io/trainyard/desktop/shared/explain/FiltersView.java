package io.trainyard.desktop.shared.explain;

import io.trainyard.contract.model.LayerImages;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import javafx.beans.binding.Bindings;
import javafx.scene.layout.VBox;

/**
 * The filters of a run's first layer, from its model or its newest checkpoint. It takes no room if
 * there are none, as for a table or behind an encoder. Use it on the JavaFX thread.
 */
public final class FiltersView extends VBox {
  private final Translations texts;
  private final FiltersViewModel viewModel;
  private final SteppedRequest<LayerImages> request;

  public FiltersView(PageContext context) {
    super(6);
    this.texts = context.texts();
    this.viewModel = new FiltersViewModel(context);
    this.request = viewModel.request();
    setId("filters");
    request.answer().addListener((o, before, now) -> draw());
    request.state().addListener((o, before, now) -> draw());
    Nodes.showWhile(this, Bindings.isNotEmpty(getChildren()));
  }

  /**
   * Call it whenever the run changes while this view can be seen. Each file is loaded only once.
   */
  public void show(RunView run) {
    viewModel.show(run);
  }

  private void draw() {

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
