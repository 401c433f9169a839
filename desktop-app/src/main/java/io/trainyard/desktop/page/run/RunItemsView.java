package io.trainyard.desktop.page.run;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.shared.dataset.DatasetApi;
import io.trainyard.desktop.shared.dataset.DatasetEntry;
import io.trainyard.desktop.shared.dataset.ItemsCards;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.theme.StyleSheets;
import javafx.scene.control.ScrollPane;

/** Some items of the dataset on which a run trains. */
final class RunItemsView extends ScrollPane {
  private final PageContext context;

  private final ItemsCards items;
  private final Selection selection = new Selection();
  private String asked = "";

  private record Loaded(DatasetView dataset, SampleList list) {}

  RunItemsView(PageContext context) {
    this.context = context;

    items = new ItemsCards(context.texts());
    setContent(items);
    setFitToWidth(true);
    setHbarPolicy(ScrollBarPolicy.NEVER);
    setId("run-items");
    getStylesheets().add(StyleSheets.sheet("page/datasets/datasets.css"));
  }

  /** Loads the items once for each run. */
  void show(RunView run) {
    if (asked.equals(run.runId())) {
      return;
    }
    selection.changed();
    asked = run.runId();
    items.clear();
    items.setNote("");
    context.start(
        selection.guard(
            BackgroundTask.unlisted(run.runId(), progress -> load(run))
                .onSuccess(this::fill)
                .onFailure(failure ->
                    items.setNote(FailureMessage.of(context.texts(), failure).happened()))));
  }

  private Loaded load(RunView run) {
    String ref = run.training().datasetReference();
    DatasetApi api = new DatasetApi(context.connection());
    DatasetView dataset = api.find(ref);
    return new Loaded(dataset, api.samples(dataset));
  }

  private void fill(Loaded loaded) {
    items.setNote(loaded.dataset().name());
    items.show(new DatasetEntry.Stored(loaded.dataset()), loaded.list());
  }
}
