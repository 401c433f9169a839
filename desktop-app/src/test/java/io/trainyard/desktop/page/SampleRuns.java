package io.trainyard.desktop.page;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.telemetry.RunSeries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Consumer;

/** Runs for tests, based on the golden example of the contract. */
public final class SampleRuns {
  public static final RunSeries NO_SERIES = new RunSeries(0, List.of(), null, null);

  private SampleRuns() {}

  public static RunView run(String id, RunState state) {
    return run(id, state, run -> {});
  }

  public static RunView run(String id, RunState state, Consumer<ObjectNode> change) {
    try {
      ObjectNode run = (ObjectNode) Json.tree(example());
      run.put("runId", id).put("name", id).put("state", state.name());
      change.accept(run);
      return Json.read(Json.bytes(run), RunView.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A run that has succeeded, whose estimate from 200 items differs from its test accuracy. */
  public static RunView estimated(String id, double estimate, double testAccuracy) {
    return run(
        id,
        RunState.SUCCEEDED,
        run ->
            run.withObject("/result")
                .put("testAccuracy", testAccuracy)
                .putPOJO("estimate", Estimate.ofAccuracy(estimate, 0.5, 200, 200)));
  }

  private static byte[] example() {
    return Golden.answer(Route.RUN).orElseThrow();
  }
}
