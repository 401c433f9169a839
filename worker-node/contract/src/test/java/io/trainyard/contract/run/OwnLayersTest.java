package io.trainyard.contract.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchSpec;
import io.trainyard.contract.search.TrialSettingsGenerator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How {@code layers} combines with {@code units} and {@code filters} in runs, clones and trials.
 */
class OwnLayersTest {
  private static final Map<String, Object> OWN = Map.of("layers", "conv 8, relu");
  private static final Map<String, Object> SIZES =
      Map.of("filters", List.of(4), "units", List.of(8));

  private static TaskRequest request(Map<String, Object> given) {
    return TaskRequest.DEFAULTS.withAdditional(given);
  }

  private static Hyperparameters settings(Map<String, Object> additional) {
    return new Hyperparameters(1, 8, 0.01, 1, additional);
  }

  private static Map<String, Object> run(Map<String, Object> defaults, Map<String, Object> given) {
    return request(given).toSpec(ModelType.CNN, settings(defaults)).hyperparameters().additional();
  }

  private static Map<String, Object> cloned(Map<String, Object> parent, Map<String, Object> given) {
    var changes =
        new CloneRequest(null, null, null, null, null, null, null, null, null, null, given);
    return changes.over(request(parent)).toSpec(ModelType.CNN).hyperparameters().additional();
  }

  private static List<Map<String, Object>> trials(
      Map<String, Object> defaults, Map<String, Object> given, Map<String, String> space) {
    SearchSpec search =
        new SearchRequest("cnn", space, null, null, SearchMethod.GRID, request(given), null)
            .toSpec(request(given).toSpec(ModelType.CNN, settings(defaults)), null);
    return TrialSettingsGenerator.all(search).stream()
        .map(values -> TrialSettingsGenerator.run(search, 1, values).hyperparameters().additional())
        .toList();
  }

  @Test
  void whatIsGivenReplacesTheOtherWayOfTheDefaultsAndOfAParent() {
    assertThat(run(SIZES, OWN)).isEqualTo(OWN);
    assertThat(run(OWN, SIZES)).isEqualTo(SIZES);
    assertThat(cloned(SIZES, OWN)).isEqualTo(OWN);
    assertThat(cloned(OWN, SIZES)).isEqualTo(SIZES);
    assertThat(cloned(OWN, Map.of())).isEqualTo(OWN);
    assertThat(cloned(OWN, Map.of("layers", "auto"))).isEmpty();
  }

  @Test
  void bothWaysTogetherAreRefusedUnlessTheLayersAreAuto() {
    Map<String, Object> both = Map.of("layers", List.of("conv 8", "relu"), "filters", List.of(4));

    assertThatThrownBy(() -> run(Map.of(), both))
        .hasMessageStartingWith("Give either layers or filters");
    assertThatThrownBy(() -> cloned(OWN, both)).hasMessageStartingWith("Give either");
    assertThatThrownBy(() -> trials(Map.of(), OWN, Map.of("units", "8/16")))
        .hasMessageStartingWith("Give either");
    assertThatThrownBy(() -> trials(Map.of(), SIZES, Map.of("layers", "relu/tanh")))
        .hasMessageStartingWith("Give either");
    assertThat(run(OWN, Map.of("layers", "auto", "units", List.of(8)))).containsOnlyKeys("units");
  }

  @Test
  void aSlashSeparatesTheNetworksOfASearch() {
    assertThat(trials(SIZES, Map.of(), Map.of("layers", "conv 8, relu / LeNet5 / auto")))
        .containsExactly(OWN, Map.of("layers", "lenet-5"), SIZES);
    assertThat(trials(OWN, Map.of(), Map.of("filters", "4/8")))
        .allMatch(trial -> !trial.containsKey("layers"));
    assertThatThrownBy(() -> trials(OWN, Map.of(), Map.of("layers", "lenet-5,resnet-8")))
        .hasMessageContaining("such as lenet-5/resnet-8");
  }

  @ParameterizedTest
  @CsvSource({
    "'conv 8 padding 0, relu, maxpool 2', true",
    "'dense 8, relu', true",
    "'conv 8, relu, maxpool 2', false",
    "'conv 8 padding 0, relu, avgpool 2', false",
    "'whiten, relu', false"
  })
  void theGradientAppliesOnlyToLayersThatCanSampleIt(String layers, boolean applies) {
    assertThat(
            LayerSettings.applies(
                HyperparameterCatalog.GRADIENT, ModelType.CNN, settings(Map.of("layers", layers))))
        .isEqualTo(applies);
  }

  @Test
  void anotherModelTypeInheritsOnlyLayersThatItCanHave() {
    assertThat(settings(OWN).additionalFor(ModelType.CNN)).isEqualTo(OWN);
    assertThat(settings(Map.of("layers", "residual(conv 8)")).additionalFor(ModelType.MLP))
        .isEmpty();
    assertThat(settings(Map.of("layers", "dense 8")).additionalFor(ModelType.CNN)).hasSize(1);
  }
}
