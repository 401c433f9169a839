package io.trainyard.contract.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.TrainingSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchRequestTest {

  @Test
  void fillsInTheDefaultsOfASearch() {
    SearchSpec spec = spec("{'model':'cnn','space':{'learning-rate':'0.0001..0.01'}}");

    assertThat(spec.method()).isEqualTo(SearchMethod.ASHA);
    assertThat(spec.runs()).isEqualTo(20);
    assertThat(spec.run().training().hyperparameters().epochs()).isEqualTo(9);
    assertThat(spec.run().training().workers()).isEqualTo(1);
    assertThat(spec.priority()).isEqualTo(-100);
  }

  @Test
  void aSmallSpaceHasFewerRunsThanUsual() {
    assertThat(spec("{'model':'cnn','space':{'dropout':'0,0.5'}}").runs()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{'space':{'dropout':'0,0.5'}}|model",
        "{'model':'gan','space':{'dropout':'0,0.5'}}|model",
        "{'model':'cnn'}|space",
        "{'model':'cnn','space':{'dropout':'0,0.5'},'runs':3}|runs",
        "{'model':'cnn','space':{'dropout':'0..0.5'},'runs':1001}|runs",
        "{'model':'cnn','space':{'dropout':'0..0.5'},'runs':0}|runs",
        "{'model':'cnn','space':{'dropout':'0..0.5'},'minutes':0}|minutes",
        "{'model':'cnn','space':{'epochs':'3,9'}}|epochs",
        "{'model':'cnn','method':'GRID','space':{'dropout':'0..0.5'}}|dropout",
        "{'model':'cnn','method':'GRID','space':{'dropout':'0,0.1,0.5'},'runs':2}|runs",
        "{'model':'cnn','space':{'dropout':'0,0.5'},'run':{'batchSize':0}}|batchSize",
        "{'model':'cnn','space':{'dropout':'0,0.5'},'run':{'priority':101}}|priority",
      })
  void namesTheInvalidField(String json, String field) {
    TrainyardException refused = catchThrowableOfType(TrainyardException.class, () -> spec(json));

    assertThat(refused.problem().field()).isEqualTo(field);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{'model':'cnn','space':{'learning-rate':'0.1..2'}}|2",
        "{'model':'cnn','space':{'learningRate':'3,0.1'},'run':{'learningRate':5}}|3",
        "{'model':'cnn','space':{'optimizer':'adam,sgd'},'run':{'learningRate':5}}|5",
      })
  void knowsTheHighestLearningRateOfATrial(String json, double expected) {
    assertThat(request(json).highestLearningRate()).isEqualTo(expected);
  }

  @Test
  void aGridHasAllCombinationsAndItsLastKeyChangesFirst() {
    SearchSpec spec =
        spec("{'model':'cnn','method':'GRID','space':{'optimizer':'adam,sgd','dropout':'0,0.5'}}");

    assertThat(TrialSettingsGenerator.all(spec))
        .containsExactly(
            Map.of("optimizer", "adam", "dropout", 0.0),
            Map.of("optimizer", "adam", "dropout", 0.5),
            Map.of("optimizer", "sgd", "dropout", 0.0),
            Map.of("optimizer", "sgd", "dropout", 0.5));
  }

  /** Stored journals depend on these values, so they must never change. */
  @Test
  void trialsFollowFromTheSeedAndDoNotRepeat() {
    SearchSpec spec =
        spec("{'model':'cnn','space':{'learningRate':'0.0001..0.01','dropout':'0,0.2,0.5'}}");

    List<Map<String, Object>> trials = TrialSettingsGenerator.all(spec);

    assertThat(trials)
        .hasSize(20)
        .isEqualTo(TrialSettingsGenerator.all(spec))
        .doesNotHaveDuplicates();
    assertThat(trials.get(0)).isEqualTo(Map.of("learningRate", 0.00285, "dropout", 0.5));
    assertThat(new HashSet<>(trials))
        .isNotEqualTo(
            new HashSet<>(
                TrialSettingsGenerator.all(
                    spec(
                        "{'model':'cnn','space':{'learningRate':'0.0001..0.01',"
                            + "'dropout':'0,0.2,0.5'},'run':{'seed':1}}"))));
  }

  @Test
  void findsEveryCombinationOfASmallSpace() {
    assertThat(
            TrialSettingsGenerator.all(
                spec(
                    "{'model':'cnn','space':{'batchSize':'1..100','patience':'0..9'},'runs':1000}")))
        .hasSize(1000);
  }

  @Test
  void aTrialHasItsOwnValuesAndOtherwiseThoseOfTheSearch() {
    SearchSpec spec =
        spec(
            "{'model':'mlp','method':'RANDOM','space':{'epochs':'2,4','units':'64,32/512,256'},"
                + "'run':{'name':'"
                + "n".repeat(80)
                + "','batchSize':64,'shift':0.1,'tags':['t']}}");

    TrainingSpec run =
        TrialSettingsGenerator.run(spec, 3, Map.of("epochs", 4L, "units", List.of(512, 256)));

    assertThat(run.hyperparameters().epochs()).isEqualTo(4);
    assertThat(run.hyperparameters().batchSize()).isEqualTo(64);
    assertThat(run.hyperparameters().additional())
        .as("the model's default is not stored")
        .isEqualTo(Map.of("shift", 0.1));
    assertThat(run.name()).isEqualTo("n".repeat(70) + " 3");
    assertThat(run.tags()).containsExactly("t");
  }

  private static SearchSpec spec(String json) {
    return request(json).toSpec(null);
  }

  private static SearchRequest request(String json) {
    try {
      return Json.readStrict(
          json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), SearchRequest.class);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
