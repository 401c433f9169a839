package io.trainyard.node.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.internal.layers.LayerFault;
import io.trainyard.contract.internal.layers.LayerPreset;
import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.node.choice.FakeResources;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A preview says what a submission with the same settings does. */
class NetworkPreviewTest {
  private final InMemoryJournal journal = new InMemoryJournal();
  private final InMemoryDatasets datasets = new InMemoryDatasets();
  private final SubmissionService submissions =
      new SubmissionService(journal, datasets, new FakeResources().settings(), new ManualTimer());

  private static TaskRequest with(String layers) {
    return TaskRequest.DEFAULTS.withAdditional(Map.of("layers", layers));
  }

  @Test
  void aCloneHasTheTimeOfTheSameSettings() {
    TaskRequest request = with("lenet-5").withEpochs(500);
    String run = submissions.submit(ModelType.CNN, request, null).runId();
    long seconds = submissions.preview(ModelType.CNN, request).expectedSeconds();

    assertThat(submissions.previewClone(run, CloneRequest.SAME).expectedSeconds())
        .isEqualTo(seconds);
    assertThat(submissions.previewClone(run, CloneRequest.SAME.withEpochs(50)).expectedSeconds())
        .isBetween(seconds / 11, seconds / 3);
    assertThat(journal.appended).hasSize(1);
  }

  @Test
  void hasTheTableOfLeNetAndTheSettingsOfItsRun() {
    NetworkPreview preview = submissions.preview(ModelType.CNN, with("lenet-5"));

    assertThat(journal.appended).isEmpty();
    assertThat(preview.problem()).isNull();
    assertThat(preview.layers()).isEqualTo(LayerPreset.LENET_5.text());
    assertThat(preview.inputShape()).containsExactly(1, 28, 28);
    assertThat(preview.parameters()).isEqualTo(61_706);
    assertThat(preview.table().stream().mapToLong(LayerView::multiplyAdds).sum())
        .isEqualTo(preview.multiplyAdds());
    assertThat(
            submissions
                .preview(ModelType.CNN, with("lenet-5").withEpochs(10_000))
                .expectedSeconds())
        .isGreaterThan(preview.expectedSeconds());
    String run = submissions.submit(ModelType.CNN, with("lenet-5"), null).runId();
    assertThat(journal.scenario.run(run).spec().training().hyperparameters())
        .isEqualTo(preview.hyperparameters());
  }

  @ParameterizedTest
  @EnumSource
  void theLayersOfADefaultNetworkGiveTheSameNetworkAgain(ModelType model) {
    NetworkPreview usual = submissions.preview(model, TaskRequest.DEFAULTS);

    assertThat(submissions.preview(model, with(usual.layers())).parameters())
        .isEqualTo(usual.parameters());
  }

  @ParameterizedTest
  @CsvSource({"resnet-8, CNN, true", "lstm 8, LSTM, true", "lstm 8, LSTM, false"})
  void theLayersChooseTheModelType(String layers, ModelType model, boolean stored) {
    if (!stored) {
      datasets.idByName.clear();
    }

    NetworkPreview preview = submissions.preview(null, with(layers));

    assertThat(preview.problem()).isNull();
    assertThat(preview.model()).isEqualTo(model);
  }

  @ParameterizedTest
  @CsvSource({
    "'dense 8, conv 8', LAYER_NEEDS_PICTURE, true",
    "'maxpool 11, maxpool 11', LAYER_INPUT_TOO_SMALL, false",
    "'conv 64, dense 4096', LAYER_TOO_MANY_PARAMETERS, true"
  })
  void namesTheLayerAtWhichASubmissionIsRefused(String layers, String code, boolean stored) {
    if (!stored) {
      datasets.idByName.clear();
    }

    Problem problem =
        Objects.requireNonNull(submissions.preview(ModelType.CNN, with(layers)).problem());

    CodedReason reason = Objects.requireNonNull(problem.codedReason());
    assertThat(reason.code()).isEqualTo(code);
    assertThat(LayerFault.layerOf(reason)).hasValue(2);
    assertThatThrownBy(() -> submissions.submit(ModelType.CNN, with(layers), null))
        .hasMessage(problem.detail());
    assertThat(journal.appended).isEmpty();
  }

  @Test
  void keepsTheTableIfAnotherSettingIsRefused() {
    datasets.validationItems = 0;

    NetworkPreview preview =
        submissions.preview(
            ModelType.MLP, TaskRequest.DEFAULTS.withAdditional(Map.of("patience", 2)));

    assertThat(preview.problem()).extracting(Problem::field).isEqualTo("patience");
    assertThat(preview.table()).isNotEmpty();
  }
}
