package io.trainyard.desktop.page.run.result;

import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.desktop.page.SampleRuns;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The run "a" on the dataset "d", and its model. */
final class SampleResults {
  private SampleResults() {}

  static ModelView model(@Nullable Double threshold) {
    RunView run = SampleRuns.run("a", RunState.SUCCEEDED);
    return new ModelView(
        "m",
        "a",
        null,
        run.training().model(),
        "d",
        "d",
        run.training().hyperparameters(),
        1,
        0.9,
        1,
        1,
        run.submittedAt(),
        List.of(),
        null,
        threshold,
        null,
        null);
  }

  static RunView run(@Nullable Estimate estimate, List<Finding> findings) {
    return SampleRuns.run(
        "a",
        RunState.SUCCEEDED,
        run ->
            run.put("datasetId", "d")
                .withObject("/result")
                .putPOJO("estimate", estimate)
                .putPOJO("findings", findings));
  }
}
