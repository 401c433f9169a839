package io.trainyard.engine.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.item.TextSlots;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.train.TrainingJob;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FineTuningFindingsTest {
  private static final Hyperparameters SETTINGS = Hyperparameters.of(3, 16, 0.001, 1);

  @ParameterizedTest
  @CsvSource({
    "400, 300, 340, FINE_TUNING_HELPED, 'has helped. On 400 items'",
    "400, 300, 302, FINE_TUNING_HELPED, chance could explain",
    "400, 300, 300, FINE_TUNING_NO_BETTER, 75 % for this model and 75 % for",
    "400, 300, 280, FINE_TUNING_NO_BETTER, 75 % for this model and 70 % for the discarded",
    "40, 30, 32, FINE_TUNING_UNPROVEN, The 40 compared",
    "40, 20, 40, FINE_TUNING_HELPED, has helped",
    "10, 0, 10, FINE_TUNING_UNPROVEN, The 10 compared",
    "0, 0, 0, FINE_TUNING_UNPROVEN, The 0 compared"
  })
  void fewItemsNeedAClearGain(int items, int frozen, int tuned, FindingCode code, String words) {
    Finding verdict =
        compare(SETTINGS, answers(Split.TEST, items, frozen), answers(Split.TEST, items, tuned));
    assertThat(verdict.code()).isEqualTo(code.name());
    assertThat(verdict.text()).contains(words);
  }

  @Test
  void validationItemsCountUnlessTheyHaveChosenTheEpoch() {
    List<HeldOutPrediction> frozen = answers(Split.VALIDATION, 400, 200);
    List<HeldOutPrediction> tuned = answers(Split.VALIDATION, 400, 400);
    assertThat(compare(SETTINGS, frozen, tuned).rejectsFineTuning()).isFalse();
    assertThat(
            compare(SETTINGS.with(HyperparameterCatalog.KEEP, "best"), frozen, tuned)
                .rejectsFineTuning())
        .isTrue();
  }

  @Test
  void aModelThatFindsTheRareClassWinsDespiteALowerAccuracy() {
    assertThat(compare(SETTINGS, alarms(0), alarms(60)).text())
        .contains(
            "has helped",
            "F1 of the rare class is 50 % for this fine-tuned model and 0 % with the frozen");
    assertThat(compare(SETTINGS, alarms(60), alarms(0)).rejectsFineTuning()).isTrue();
  }

  @Test
  void aFewSharedCasesDoNotDecide() {
    assertThat(compare(SETTINGS, alarms(60), alarms(60).subList(17, 400)).text())
        .contains("the accuracy is");
  }

  /** The first 20 of 400 items are cases. */
  private static List<HeldOutPrediction> alarms(int first) {
    return IntStream.range(0, 400)
        .mapToObj(i ->
            HeldOutPrediction.of(
                Split.TEST,
                i,
                new double[] {i < 20 ? 1 : 0},
                i < first ? new float[] {0.2f, 0.8f} : new float[] {0.8f, 0.2f}))
        .toList();
  }

  @Test
  void aRejectedFineTuningIsNotAdvisedAgain() {
    Finding advice =
        FindingCode.FINE_TUNING_WOULD_HELP.with(
            Remedy.fineTune(
                "0123456789abcdef",
                SETTINGS
                    .with(HyperparameterCatalog.ENCODER, "minilm")
                    .with(HyperparameterCatalog.CLASS_WEIGHTS, "balanced")),
            900);
    Finding rejection = compare(SETTINGS, List.of(), List.of());
    assertThat(advice.remedy().command("a"))
        .contains(
            "trainyard train --class-weights balanced --dataset 0123456789ab --encoder minilm --fine-tune");
    assertThat(
            FineTuningFindings.addTo(
                    Assessment.ofForecast(null, List.of(advice), List.of(), List.of()), rejection)
                .findings())
        .containsExactly(rejection);
  }

  private static Finding compare(
      Hyperparameters settings, List<HeldOutPrediction> frozen, List<HeldOutPrediction> tuned) {
    ChunkCodec codec =
        ChunkCodec.of(
            ItemShape.of(1), NumberFormat.FLOAT, TextSlots.NONE, new LabelCodec.ClassIndex(2));
    SplitData items = new InMemorySplitData(List.of(codec.unpack(new byte[400 * 6])));
    return FineTuningFindings.compare(
        TrainingJob.of(
            NetworkLayout.of(ModelType.MLP, codec.shape(), 2, settings),
            settings,
            items,
            items,
            items),
        List.of("a", "b"),
        frozen,
        tuned);
  }

  private static List<HeldOutPrediction> answers(Split split, int items, int right) {
    return IntStream.range(0, items)
        .mapToObj(i ->
            HeldOutPrediction.of(
                split,
                i,
                new double[1],
                i < right ? new float[] {0.8f, 0.2f} : new float[] {0.2f, 0.8f}))
        .toList();
  }
}
