package io.trainyard.client.compare;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.RunView;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SettingTest {
  @Test
  void aQueuedRunThatKnowsOnlyTheNameOfItsDatasetDoesNotDiffer() throws Exception {
    assertThat(Setting.differing(List.of(run("f5b50ee7"), run(null)), Setting.Key.MODEL::of))
        .isEmpty();
  }

  @Test
  void aRunThatWasSubmittedWithTheIdOfTheDatasetDoesNotDiffer() throws Exception {
    RunView named = run("f5b50ee7");
    ObjectNode json = (ObjectNode) Json.tree(Json.bytes(named));
    RunView byId = Json.read(Json.bytes(json.put("dataset", "f5b50ee7")), RunView.class);

    assertThat(Setting.differing(List.of(named, byId), Setting.Key.MODEL::of)).isEmpty();
  }

  @Test
  void datasetsOfTheSameNameDiffer() throws Exception {
    assertThat(Setting.differing(List.of(run("f5b50ee7"), run("0a1b2c3d")), Setting.Key.MODEL::of))
        .containsExactly(
            new Setting(
                Setting.Key.DATASET, null, List.of("mnist (f5b50ee7)", "mnist (0a1b2c3d)")));
  }

  private static RunView run(@Nullable String datasetId) throws Exception {
    ObjectNode run = (ObjectNode) Json.tree(Golden.answer(Route.RUN).orElseThrow());
    run.put("dataset", "mnist").put("datasetId", datasetId);
    return Json.read(Json.bytes(run), RunView.class);
  }
}
