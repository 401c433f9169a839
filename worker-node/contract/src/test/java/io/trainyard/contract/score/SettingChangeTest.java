package io.trainyard.contract.score;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class SettingChangeTest {

  @Test
  void adviceNamesOnlyWhatItChanges() throws IOException {
    Remedy clone =
        Remedy.cloneWith(Map.of("learningRate", 0.001, "epochs", 50, "units", List.of(8, 4)));

    assertThat(SettingChange.of(clone, run(json -> {})))
        .containsExactly(
            new SettingChange("learningRate", "0.00002", "0.001"),
            new SettingChange("units", "16", "8,4"));
    assertThat(SettingChange.of(Remedy.threshold(0.3), run(json -> {}))).isEmpty();
  }

  @Test
  void aContinuationAddsToTheEpochsThatWereTrained() throws IOException {
    RunView stopped = run(json -> {});
    RunView longer =
        run(json ->
            json.putPOJO("parent", new Lineage("r", Lineage.Kind.CONTINUE))
                .withObject("/hyperparameters")
                .put("epochs", 17));

    assertThat(SettingChange.of(Remedy.moreEpochs(5), stopped))
        .containsExactly(new SettingChange("epochs", "12", "17"))
        .isEqualTo(between(stopped, longer));
  }

  @Test
  void aRunWithATimeHasTheEpochsThatItHasTrained() throws IOException {
    RunView timed = run(json -> json.withObject("/hyperparameters").put("time", "5m"));

    assertThat(between(timed, run(json -> {}))).contains(new SettingChange("epochs", "12", "50"));
  }

  @Test
  void theEpochsOfTwoRunsWithATimeAreNoChange() throws IOException {
    Consumer<ObjectNode> timed = json -> json.withObject("/hyperparameters").put("time", "5m");
    RunView faster = run(timed.andThen(json -> json.withObject("/result").put("epochs", 14)));

    assertThat(between(run(timed), faster)).isEmpty();
  }

  @Test
  void onlyAppliedSteeringCounts() throws IOException {
    List<Steering> steering =
        List.of(
            new Steering(SteerKey.LEARNING_RATE, 0.01, 1, Instant.EPOCH, 5L),
            new Steering(SteerKey.EPOCHS, 70, 2, Instant.EPOCH, null));

    assertThat(between(run(json -> {}), run(json -> json.putPOJO("steering", steering))))
        .containsExactly(new SettingChange("learningRate", "0.00002", "0.01"));
  }

  @Test
  void anotherNameOfTheSameDatasetIsNoChange() throws IOException {
    RunView first = run(json -> {});

    assertThat(between(first, run(json -> json.put("dataset", "new")))).isEmpty();
    assertThat(between(first, run(json -> json.put("dataset", "new").put("datasetId", "2"))))
        .containsExactly(new SettingChange("dataset", first.training().dataset(), "new"));
  }

  @Test
  void aFindingOfAScriptWithoutACommitChangesNothing() throws IOException {
    JsonNode json = Json.tree(Golden.answer(Route.SCRIPT_END).orElseThrow());
    json.withObject("/script/spec").remove("commit");

    assertThat(SettingChange.of(Remedy.none(), Json.read(Json.bytes(json), RunView.class)))
        .isEmpty();
  }

  private static List<SettingChange> between(RunView earlier, RunView later) {
    return SettingChange.between(earlier, later, run -> run.training().dataset());
  }

  /** An MLP that has stopped after 12 of 50 epochs. */
  private static RunView run(Consumer<ObjectNode> change) throws IOException {
    ObjectNode json = (ObjectNode) Json.tree(Golden.answer(Route.RUN).orElseThrow());
    json.remove(List.of("parent", "checkpoint", "progress"));
    json.put("model", "MLP").putArray("steering");
    json.putObject("hyperparameters")
        .put("epochs", 50)
        .put("batchSize", 8)
        .put("learningRate", 2e-5)
        .put("seed", 1)
        .putArray("units")
        .add(16);
    json.withObject("/result").put("epochs", 12);
    change.accept(json);
    return Json.read(Json.bytes(json), RunView.class);
  }
}
