package io.trainyard.node.master.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.master.ManualTimer;
import io.trainyard.node.master.TestHeartbeat;
import io.trainyard.node.master.WorkerRegistry;
import io.trainyard.node.run.RunScenario;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OlderWorkerTest {
  private final RunScenario scenario = new RunScenario();
  private final ManualTimer timer = new ManualTimer();
  private final WorkerRegistry workers = new WorkerRegistry(timer);
  private final WaitReasons reasons =
      new WaitReasons(
          new DatasetReadiness() {
            @Override
            public Answer lookUp(String ref) {
              return new Answer.Ready("newer", List.of());
            }

            @Override
            public int format(String datasetId) {
              return datasetId.equals("newer") ? 4 : 3;
            }
          },
          (run, encoder) -> new WeightsReadiness.Answer.Ready(),
          workers,
          new RetryBackoff(timer, () -> 0),
          () -> false);

  @Test
  void readsOnlyWhatTheLastReleaseHasWrittenAndTheRunSaysSo() throws IOException {
    Heartbeat.OfWorker older = TestHeartbeat.of(scenario.worker("worker-1")).build();
    Heartbeat.OfWorker upgraded =
        (Heartbeat.OfWorker)
            Json.read(
                Json.text(older)
                    .replaceFirst("}$", ",\"format\":4}")
                    .getBytes(StandardCharsets.UTF_8),
                Heartbeat.class);
    scenario.submitted("a");

    assertThat(reasons.canRead(older, scenario.run("a"), "released")).isTrue();
    assertThat(reasons.canRead(older, scenario.run("a"), "newer")).isFalse();
    Hyperparameters expected = new Hyperparameters(1, 8, 0.01, 1, Map.of("answer", "expected"));
    scenario.then(
        JournalEvent.Submitted.of(
            "b", RunSpec.of(ModelType.MLP, "released", expected, null, List.of()), "hash"));
    assertThat(reasons.canRead(upgraded, scenario.run("b"), "released"))
        .as("a newer setting")
        .isFalse();
    assertThat(reasonWith(older)).startsWith("waits for an upgraded worker");
    assertThat(reasonWith(upgraded)).startsWith("waits for a free worker");
  }

  @Test
  void aDetectorNeedsFormatSix() {
    RunSpec spec =
        RunSpec.of(ModelType.MLP, "released", Hyperparameters.of(1, 8, 0.01, 1), null, List.of());
    scenario.then(
        JournalEvent.Submitted.of(
            "a", spec.withPredict(LabelKind.BOXES).withNewerDataset(true), "hash"));

    assertThat(scenario.run("a").formatOfSettings()).isEqualTo(6);
    assertThat(scenario.run("a").spec().predict()).as("released clients fail on BOXES").isNull();
  }

  @Test
  void anExactGradientNeedsFormatFive() {
    Hyperparameters exact = new Hyperparameters(1, 8, 0.01, 1, Map.of("gradient", "exact"));
    scenario.then(
        JournalEvent.Submitted.of(
            "a", RunSpec.of(ModelType.CNN, "released", exact, null, List.of()), "hash"));

    assertThat(scenario.run("a").formatOfSettings()).isEqualTo(5);
  }

  @ParameterizedTest
  @CsvSource({
    "layers, lenet-5, 6",
    "optimizer, muon, 6",
    "schedule, linear, 6",
    "labelSmoothing, 0.1, 6",
    "clipNorm, 1, 6",
    "optimizer, sgd, 0"
  })
  void theSettingsOfOwnNetworksNeedFormatSix(String key, String text, int format) {
    Object value = HyperparameterCatalog.find(key).orElseThrow().fromText(text);
    Hyperparameters settings = new Hyperparameters(1, 8, 0.01, 1, Map.of(key, value));
    scenario.then(
        JournalEvent.Submitted.of(
            "a", RunSpec.of(ModelType.CNN, "released", settings, null, List.of()), "hash"));

    assertThat(scenario.run("a").formatOfSettings()).isEqualTo(format);
  }

  @ParameterizedTest
  @CsvSource({"resnet-8, 0.3, 7", "resnet-8, 0, 6", "lenet-5, 0.3, 6", "residual(dense 4), 0.3, 6"})
  void onlyADropoutThatOlderWorkersIgnoreNeedsFormatSeven(String layers, double rate, int format) {
    TaskRequest request =
        TaskRequest.DEFAULTS.withAdditional(Map.of("layers", layers, "dropout", rate));
    scenario.then(JournalEvent.Submitted.of("a", request.toSpec(ModelType.CNN), "hash"));

    assertThat(scenario.run("a").formatOfSettings()).isEqualTo(format);
  }

  private String reasonWith(Heartbeat.OfWorker worker) {
    workers.onHeartbeat(worker, Instant.EPOCH);
    return reasons.explain(scenario.run("a"), scenario.registry()).sentence();
  }
}
