package io.trainyard.node.choice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.search.SearchRequest;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ForecasterChoiceTest {
  private static final TrainingData SALES = ExampleData.forecast();

  private final FakeResources cluster = new FakeResources();

  private TrainingSpec run(TrainingData data, Map<String, Object> given) {
    TaskRequest request =
        new TaskRequest("data", null, null, null, null, null, null, null, null, given);
    TrainingSpec spec = cluster.settings().complete(null, request, GivenSettings.of(request), data);
    DatasetCompatibility.check(spec, data);
    return spec;
  }

  @Test
  void aForecastGetsThePretrainedMemberUnlessTheUserOrASearchWantsNone() {
    SearchRequest search =
        new SearchRequest(
            "auto", Map.of("dropout", "0,0.3"), 2, null, null, TaskRequest.DEFAULTS, null);

    TrainingSpec trial =
        cluster.settings().complete(null, search.common(), GivenSettings.of(search), SALES);

    assertThat(Encoder.of(run(SALES, Map.of()).hyperparameters())).contains(Encoder.CHRONOS_2);
    assertThat(Encoder.of(run(SALES, Map.of("encoder", "none")).hyperparameters())).isEmpty();
    assertThat(Encoder.of(trial.hyperparameters())).isEmpty();
  }

  @Test
  void theDefaultRunOfASearchHasThePretrainedMemberUnlessTheUserWantsNone() {
    assertThat(encoderOfDefaultRun(Map.of())).contains(Encoder.CHRONOS_2);
    assertThat(encoderOfDefaultRun(Map.of("encoder", "none"))).isEmpty();
  }

  private Optional<Encoder> encoderOfDefaultRun(Map<String, Object> given) {
    TaskRequest common =
        new TaskRequest("data", null, null, null, null, null, null, null, null, given);
    SearchRequest search =
        new SearchRequest("auto", Map.of("dropout", "0,0.3"), 2, null, null, common, null);
    TrainingSpec trial = cluster.settings().complete(null, common, GivenSettings.of(search), SALES);
    return new SearchFinalChoice(cluster.settings(), SALES)
        .of(search, search.toSpec(trial, SALES.view().id()))
        .flatMap(last -> Encoder.of(last.defaultRun().hyperparameters()));
  }

  @Test
  void withoutANetworkTheChoiceSaysWhatIsMissing() {
    cluster.offline = true;

    TrainingSpec spec = run(SALES, Map.of());

    assertThat(Encoder.of(spec.hyperparameters())).isEmpty();
    assertThat(Objects.requireNonNull(spec.choice()).reason())
        .contains("less accurate", "No chronos-2.");
  }

  @Test
  void whatDoesNotFitIsRefused() {
    assertThatThrownBy(() -> run(SALES, Map.of("folds", 5))).hasMessageContaining("has no folds");
    assertThatThrownBy(() -> run(SALES, Map.of("encoder", "minilm")))
        .hasMessageContaining("takes texts");
    assertThatThrownBy(() -> run(ExampleData.table(100), Map.of("encoder", "chronos-2")))
        .hasMessageContaining("is not a forecast");
  }
}
