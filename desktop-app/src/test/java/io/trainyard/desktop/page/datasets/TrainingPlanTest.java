package io.trainyard.desktop.page.datasets;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.desktop.shared.dataset.DatasetEntry;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TrainingPlanTest {
  @Test
  void saysThatAllItemsTestOnlyIfThereAreFoldsThatLearnAll() throws IOException {
    assertThat(plan(5, true)).contains("each of 5 parts").endsWith("Nothing is downloaded.");
    assertThat(plan(1, true)).startsWith("The model is tested on items that it is not trained on.");
    assertThat(plan(5, false))
        .startsWith("The model is tested on items that it is not trained on.");
  }

  @Test
  void doesNotHideWhatMakesTheModelWorse() throws IOException {
    assertThat(
            plan(
                1,
                true,
                CodedReason.of(ReasonCode.CHOSE_WITHOUT_WEIGHTS, "CNN", "No hub.", "dinov2-small")))
        .endsWith("less accurate.");
    assertThat(plan(1, true, CodedReason.of(ReasonCode.PICTURES_SMALL_FOR_ENCODER, 32, 24)))
        .contains("only 32 × 24 pixels");
  }

  private static String plan(int folds, boolean learnAll, CodedReason... reasons)
      throws IOException {
    ObjectNode json = (ObjectNode) Json.tree(Golden.answer(Route.UPLOAD_STAGE).orElseThrow());
    json.withObjectProperty("preview").put("foldsLearnAll", learnAll);
    Recommendation best =
        new Recommendation(
            ModelType.MLP,
            new Hyperparameters(30, 16, 0.001, 42, Map.of("folds", folds)),
            new ModelChoice("", List.of(reasons)),
            null);
    return new TrainingPlan(new Translations(Language.ENGLISH), best, null, Duration.ZERO, true)
        .sentences(new DatasetEntry.Staged(Json.read(Json.bytes(json), StagedUpload.class)));
  }
}
