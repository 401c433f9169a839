package io.trainyard.node.worker.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.contract.score.Remedy;
import io.trainyard.engine.diagnosis.FailedSettings;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.worker.AttemptSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModelSaverTest {
  private static final List<Finding> FOUND =
      List.of(
          FindingCode.PRETRAINED_WOULD_HELP.with(Remedy.inspect(), 42, "resnet18"),
          FindingCode.OVERFITTING.with(Remedy.addData(), 100, 60));

  @Test
  void aRunWithoutWeightsLeadsWithTheEncoderThatWasWanted() {
    List<Finding> findings =
        marked(ReasonCode.CHOSE_WITHOUT_WEIGHTS, "CNN", "No way.", "dinov2-small");

    assertThat(findings).extracting(Finding::code).containsExactly("WEAKER_MODEL", "OVERFITTING");
    assertThat(findings.get(0).remedy().command("run"))
        .contains("trainyard train --dataset 0123456789ab --encoder dinov2-small");
  }

  @Test
  void aStoredEncoderIsWeakerUnlessItIsTheAccurateOne() {
    assertThat(marked(ReasonCode.CHOSE_STORED_ENCODER, "resnet18", "dinov2-small").get(0).text())
        .startsWith("This is the weaker model: the pretrained encoder dinov2-small");
    assertThat(marked(ReasonCode.CHOSE_STORED_ENCODER, "dinov2-small", "resnet18"))
        .isEqualTo(FOUND);
  }

  @Test
  void aModelThatTheUserWantedKeepsItsFindings() {
    assertThat(marked(ReasonCode.CHOSE_FOR_SETTING, "CNN", "encoder")).isEqualTo(FOUND);
  }

  /** Without an accuracy, the earlier run has ended within epoch 8. */
  @ParameterizedTest
  @CsvSource({
    "0.9, 6, NO_BETTER_EPOCH",
    "0.9, 8, NO_BETTER_EPOCH",
    "0.9, 9, TOO_FEW_EPOCHS",
    ", 7, NO_BETTER_EPOCH",
    ", 8, TOO_FEW_EPOCHS"
  })
  void replacesTheAdviceToContinueUnlessANewEpochChangedTheModel(
      @Nullable Double accuracy, int newestEpoch, String code) {
    Checkpoint start = new Checkpoint("blob", 1, 8, 80, accuracy, null, null);
    Finding advice = FindingCode.TOO_FEW_EPOCHS.with(Remedy.moreEpochs(10), 11, 2, 5);
    Assessment found =
        Assessment.withoutVerdict(
            null,
            List.of(advice),
            List.of(),
            null,
            List.of(),
            List.of(),
            ItemPage.EMPTY,
            ItemPage.EMPTY,
            List.of());

    assertThat(ModelSaver.markNoBetterEpoch(found, start, newestEpoch).findings())
        .extracting(Finding::code)
        .containsExactly(code);
  }

  private static List<Finding> marked(ReasonCode why, Object... values) {
    TrainingSpec spec =
        RunScenario.spec().withChoice(new ModelChoice("", List.of(CodedReason.of(why, values))));
    AttemptSpec attempt =
        new AttemptSpec(
            "run",
            1,
            spec,
            "0123456789abcdef",
            List.of(),
            null,
            List.of(),
            null,
            null,
            null,
            FailedSettings.NONE);
    Assessment assessment =
        Assessment.withoutVerdict(
            null,
            FOUND,
            List.of(),
            null,
            List.of(),
            List.of(),
            ItemPage.EMPTY,
            ItemPage.EMPTY,
            List.of());
    return ModelSaver.markMissingEncoder(assessment, attempt).findings();
  }
}
