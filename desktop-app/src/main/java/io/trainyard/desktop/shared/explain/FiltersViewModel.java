package io.trainyard.desktop.shared.explain;

import io.trainyard.contract.model.LayerImages;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.context.PageContext;
import java.util.Optional;

/** Loads the filters of a run's model or newest checkpoint, each file only once. */
final class FiltersViewModel {
  private final PageContext context;
  private final SteppedRequest<LayerImages> request;
  private String runId = "";
  private String file = "";

  FiltersViewModel(PageContext context) {
    this.context = context;
    this.request = new SteppedRequest<>(context.tasks(), any -> 1);
  }

  SteppedRequest<LayerImages> request() {
    return request;
  }

  void show(RunView run) {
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
}
