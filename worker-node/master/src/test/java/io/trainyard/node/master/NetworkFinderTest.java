package io.trainyard.node.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.master.predict.SmallModel;
import io.trainyard.node.run.RunScenario;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class NetworkFinderTest {
  private static final Finding TOO_HIGH =
      FindingCode.LEARNING_RATE_TOO_HIGH.with(Remedy.none(), 1.0, 0.001);

  private final RunScenario scenario = new RunScenario();
  private final Owner owner = scenario.worker("worker-1");
  private final InMemoryDatasets datasets = new InMemoryDatasets();
  private final NetworkFinder finder =
      new NetworkFinder(
          datasets,
          (id, out) -> {
            out.write(SmallModel.file(1));
            return true;
          });

  @Test
  void aQueuedRunHasItsLayersEvenBeforeMnistIsStored() throws IOException {
    datasets.idByName.clear();
    submit(ModelType.CNN, Map.of("layers", "lenet-5"));

    RunNetwork network = find();

    assertThat(network.inputShape()).containsExactly(1, 28, 28);
    assertThat(network.layers().stream().mapToLong(LayerView::parameters).sum()).isEqualTo(61_706);
  }

  @Test
  void aHeadTakesTheEmbeddingOfItsEncoder() throws IOException {
    submit(ModelType.MLP, Map.of("encoder", "dinov2-small"));

    assertThat(find().inputShape()).hasSize(1).doesNotContain(28 * 28);
  }

  @Test
  void layersThatDoNotFitTheDatasetGiveNoTable() throws IOException {
    submit(ModelType.CNN, Map.of("layers", "maxpool 8, maxpool 8, maxpool 8"));

    assertThat(find().layers()).isEmpty();
  }

  @Test
  void withoutItsDatasetOnlyAModelTellsTheLayers() throws IOException {
    datasets.idByName.clear();
    scenario.running("run", owner);
    assertThat(find().layers()).isEmpty();

    scenario.then(new JournalEvent.Succeeded("run", 1, owner, RunScenario.result()));

    assertThat(find().layers()).last().extracting(LayerView::outputShape).isEqualTo(List.of(3));
  }

  @Test
  void aStoreThatIsDownIsNoRemovedDataset() {
    scenario.running("run", owner);
    datasets.onFind =
        () -> {
          throw new TrainyardException(ErrorCode.CASSANDRA_UNAVAILABLE, "away");
        };

    assertThatThrownBy(this::find).hasMessage("away");
  }

  @Test
  void theNewestFindingsHoldUntilOthersReplaceThem() throws IOException {
    scenario.running("run", owner);
    Metric.Iteration warning = report(1, List.of(TOO_HIGH));

    RunNetwork network = find(warning, report(2, null));

    assertThat(network.findings()).containsExactly(TOO_HIGH);
    assertThat(network.samples()).extracting(NetworkSample::iteration).containsExactly(1L, 2L);
    assertThat(find(warning, report(2, List.of())).findings()).isEmpty();
  }

  @Test
  void aFailedRunKeepsItsAdviceAsANewRun() throws IOException {
    Remedy steer = Remedy.steer(Map.of("learningRate", 0.001));
    Metric.Iteration warning =
        report(1, List.of(FindingCode.LEARNING_RATE_TOO_HIGH.with(steer, 1.0, 0.001, "", 0, 400)));
    scenario.running("run", owner);
    assertThat(find(warning).findings()).extracting(Finding::remedy).containsExactly(steer);

    scenario.then(new JournalEvent.Failed("run", 1, owner, RunError.of("DIVERGED", "NaN"), 1));

    assertThat(find(warning).findings())
        .extracting(Finding::remedy)
        .containsExactly(Remedy.cloneWith(steer.request()));
  }

  @Test
  void aResultReplacesTheLiveFindings() throws IOException {
    Finding overfits = FindingCode.OVERFITTING.with(Remedy.none(), 99, 70);
    List<Finding> found =
        List.of(FindingCode.MORE_DATA_WOULD_HELP.with(Remedy.addData(), 90, 20), overfits);
    RunResult result = RunScenario.result();
    result = result.withAssessment(Assessment.of(result, List.of()).withFindings(found));
    scenario.running("run", owner).then(new JournalEvent.Succeeded("run", 1, owner, result));

    assertThat(find(report(1, List.of(TOO_HIGH))).findings()).containsExactly(overfits);
  }

  private void submit(ModelType model, Map<String, Object> settings) {
    TrainingSpec spec = TaskRequest.DEFAULTS.withAdditional(settings).toSpec(model);
    scenario.then(JournalEvent.Submitted.of("run", spec, "hash"));
  }

  private RunNetwork find(Metric.Iteration... reports) throws IOException {
    return finder.find(scenario.run("run"), List.of(reports));
  }

  private static Metric.Iteration report(long at, @Nullable List<Finding> findings) {
    return new Metric.Iteration(
        "run",
        1,
        at,
        "w",
        1,
        9,
        at,
        99,
        1,
        1,
        Instant.EPOCH,
        null,
        null,
        null,
        null,
        0.01,
        new NetworkSample(at, List.of()),
        findings,
        null);
  }
}
