package io.trainyard.node.worker.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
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
import org.junit.jupiter.api.Test;

class MissingEncoderFindingTest {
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
    return MissingEncoderFinding.mark(assessment, attempt).findings();
  }
}
