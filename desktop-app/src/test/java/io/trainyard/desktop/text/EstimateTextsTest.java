package io.trainyard.desktop.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.internal.text.VerdictSentences;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.MemberScore;
import io.trainyard.contract.score.RareClass;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.ScoreMetric;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class EstimateTextsTest {
  private final EstimateTexts english = new EstimateTexts(new Translations(Language.ENGLISH));
  private final EstimateTexts german = new EstimateTexts(new Translations(Language.GERMAN));

  @Test
  void listsShowTheRoundedEstimateOrElseTheTestScore() {
    Estimate error = Estimate.of("error", 12_437, 11_000, 14_000, 41_000, 300, null, null);

    assertThat(english.figure(error, null)).isEqualTo("off by 12,400");
    assertThat(german.figure(error, null)).isEqualTo("um 12.400 daneben");
    assertThat(english.figure(null, ScoreMetric.ACCURACY.of(0.5))).isEqualTo("50.00 %");
  }

  @Test
  void theVerdictIsThatOfTheCommandLine() {
    for (Estimate estimate :
        List.of(
            Estimate.ofAccuracy(0.9893, 0.1135, 10_000, 10_000),
            Estimate.of("error", 12_400, 11_000, 14_000, 41_000, 300, null, null))) {
      assertThat(english.expectation(estimate) + " " + english.baseline(estimate))
          .isEqualTo(estimate.sentence());
    }
  }

  @Test
  void anUnknownFindingKeepsItsText() {
    assertThat(german.finding(new Finding("NEWER", List.of(), "Do this.", Remedy.inspect())))
        .isEqualTo("Do this.");
    assertThat(
            german.finding(
                new Finding("TOO_FEW_EPOCHS", List.of("a", "b"), "Do that.", Remedy.inspect())))
        .isEqualTo("Do that.");
  }

  @Test
  void saysWhatAModelWithTreesConsistsOf() throws IOException {
    ObjectNode json = (ObjectNode) Json.tree(Golden.answer(Route.MODEL_ASSESSMENT).orElseThrow());
    json.putPOJO(
        "members",
        List.of(
            new MemberScore("network", 0.91, 0.5),
            new MemberScore("boosted", 0.92, 0.3),
            new MemberScore("forest", 0.9, 0.2)));
    Assessment assessment = Json.read(Json.bytes(json), Assessment.class);

    assertThat(english.members(assessment))
        .contains(
            "The model is the weighted mean of a neural network (weight 0.50; alone 91 % right),"
                + " boosted trees (weight 0.30; alone 92 % right) and a random forest (weight 0.20; alone 90 % right).");
    assertThat(german.members(assessment).orElseThrow())
        .contains(") und einem Random Forest (Gewicht 0,20;");
  }

  @Test
  void aModelIsDescribedAsItAnswersNow() {
    Estimate without =
        Estimate.ofAccuracy(0.96, 0.96, 1000, 1000)
            .withRare(new RareClass("ill", 0.7, 0.1, 0.043, null));
    Estimate with =
        without.withThreshold(
            Estimate.ofAccuracy(0.8, 0.96, 1000, 1000)
                .withRare(new RareClass("ill", 0.5, 0.2, null, null)));
    EstimateTexts words = new EstimateTexts(new Translations(Language.ENGLISH));

    assertThat(words.figure(without, null)).isEqualTo("misses most cases");
    assertThat(words.figure(with, null)).isEqualTo("finds 50 % of cases");
    assertThat(words.expectation(with)).startsWith("Finds about 5 of 10");
    assertThat(words.brief(with)).endsWith(") without its threshold; with it, finds 50 % of cases");
    assertThat(words.brief(without)).endsWith("); misses most cases");
  }

  @Test
  void oneRareClassAmongManyLeavesTheAccuracyInLists() {
    Estimate faces =
        Estimate.ofAccuracy(0.52, 0.25, 400, 400)
            .withRare(new RareClass("disgust", 0, 0, null, null));

    assertThat(new EstimateTexts(new Translations(Language.ENGLISH)).figure(faces, null))
        .startsWith("52");
    assertThat(VerdictSentences.warnsOfMisses(faces)).isFalse();
  }
}
