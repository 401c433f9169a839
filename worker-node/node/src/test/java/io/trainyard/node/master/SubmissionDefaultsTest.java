package io.trainyard.node.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.node.choice.FakeResources;
import io.trainyard.node.run.Run;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** What the defaults of a dataset mean for forms and clones. */
class SubmissionDefaultsTest {
  private final InMemoryJournal journal = new InMemoryJournal();
  private final InMemoryDatasets datasets = new InMemoryDatasets();
  private final SubmissionService submissions =
      new SubmissionService(journal, datasets, new FakeResources().settings(), new ManualTimer());

  @Test
  void mnistHasTheDefaultsOfItsRunsBeforeItIsStored() {
    datasets.idByName.clear();

    DatasetDefaultsView defaults = submissions.defaults("mnist");

    assertThat(defaults.applicable()).isNotEmpty();
    assertThat(defaults.models())
        .hasSize(3)
        .allSatisfy(
            model ->
                assertThat(model.hyperparameters())
                    .isEqualTo(submit(model.model()).spec().hyperparameters()));
  }

  @Test
  void thePicturesOfAnUploadAreReadOnceForARequest() {
    datasets.itemShape = List.of(32, 32, 3);

    Hyperparameters cnn = submissions.defaults("upload").models().get(0).hyperparameters();

    assertThat(Objects.requireNonNull(cnn).additional()).containsEntry("mirror", true);
    assertThat(datasets.mirrorTests).isOne();
  }

  @Test
  void aCloneWithAnEncoderDoesNotInheritTheDefaultAugmentation() {
    datasets.itemShape = List.of(32, 32, 3);
    Run parent = submit(ModelType.CNN);
    var changes =
        new CloneRequest(
            "mlp",
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            Map.of("encoder", "resnet18"));

    Run clone = submissions.cloneRun(parent.id(), changes, null);

    assertThat(parent.spec().hyperparameters().additional()).containsKeys("shift", "mirror");
    assertThat(clone.spec().hyperparameters().additional())
        .containsEntry("encoder", "resnet18")
        .doesNotContainKeys("shift", "mirror");
  }

  private Run submit(ModelType model) {
    return journal.scenario.run(submissions.submit(model, TaskRequest.DEFAULTS, null).runId());
  }
}
