package io.trainyard.contract.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class HyperparameterCatalogTest {
  static List<HyperparameterDefinition<?>> all() {
    return HyperparameterCatalog.all();
  }

  @ParameterizedTest
  @MethodSource("all")
  <T> void hasTextsAndAllowedDefaults(HyperparameterDefinition<T> hyperparameter) {
    assertThat(hyperparameter.label(Locale.ENGLISH)).isNotBlank();
    assertThat(hyperparameter.label(Locale.GERMAN)).isNotBlank();
    assertThat(hyperparameter.help(Locale.GERMAN))
        .isNotEqualTo(hyperparameter.help(Locale.ENGLISH));
    for (ModelType model : ModelType.values()) {
      Optional<T> usual = hyperparameter.defaultOf(model);
      usual.ifPresent(value -> {
        String typed = hyperparameter.type().toText(value);
        assertThat(hyperparameter.fromText(typed)).isEqualTo(value);
        assertThat(hyperparameter.fromJson(value)).isEqualTo(value);
      });
    }
    assertThat(HyperparameterCatalog.find(hyperparameter.option().substring(2)))
        .contains(hyperparameter);
  }

  @ParameterizedTest
  @EnumSource
  void modelTypesHaveTextsInBothLanguages(ModelType model) {
    assertThat(model.label(Locale.GERMAN)).isNotEqualTo(model.label(Locale.ENGLISH));
    assertThat(model.help(Locale.GERMAN)).isNotEqualTo(model.help(Locale.ENGLISH));
    assertThat(ModelType.mostAccurateFirst()).contains(model);
  }

  @Test
  void requestsHaveAdditionalHyperparametersAsFields() throws Exception {
    TaskRequest request =
        read("{\"epochs\":5,\"dropout\":0.25,\"units\":[64,32],\"optimizer\":\"SGD\"}");

    Hyperparameters chosen = request.toSpec(ModelType.MLP).hyperparameters();

    assertThat(chosen.epochs()).isEqualTo(5);
    assertThat(chosen.get(HyperparameterCatalog.DROPOUT, ModelType.MLP)).isEqualTo(0.25);
    assertThat(chosen.get(HyperparameterCatalog.UNITS, ModelType.MLP)).containsExactly(64, 32);
    assertThat(chosen.get(HyperparameterCatalog.OPTIMIZER, ModelType.MLP)).isEqualTo("sgd");
    assertThat(chosen.get(HyperparameterCatalog.MIRROR, ModelType.MLP)).isFalse();
    assertThat(Json.text(chosen))
        .isEqualTo(
            "{\"epochs\":5,\"batchSize\":128,\"learningRate\":0.001,\"seed\":42,"
                + "\"dropout\":0.25,\"optimizer\":\"sgd\",\"units\":[64,32]}");
    assertThat(Json.read(Json.bytes(chosen), Hyperparameters.class)).isEqualTo(chosen);
  }

  @Test
  void defaultsAreNotStored() throws Exception {
    TaskRequest request = read("{\"dropout\":0,\"units\":[512,256],\"mirror\":null}");

    assertThat(request.toSpec(ModelType.MLP)).isEqualTo(TaskRequest.DEFAULTS.toSpec(ModelType.MLP));
    assertThat(Json.text(Hyperparameters.defaultsOf(ModelType.CNN)))
        .isEqualTo("{\"epochs\":2,\"batchSize\":128,\"learningRate\":0.001,\"seed\":42}");
  }

  @Test
  void unknownValuesCanBeReadButNotTrained() throws Exception {
    String newer =
        "{\"epochs\":2,\"batchSize\":128,\"learningRate\":0.001,\"seed\":42,\"colour\":[\"red\"]}";

    Hyperparameters read = Json.read(newer.getBytes(StandardCharsets.UTF_8), Hyperparameters.class);

    assertThat(read.additional()).isEqualTo(Map.of("colour", List.of("red")));
    assertThat(Json.text(read)).isEqualTo(newer);
    assertThatThrownBy(read::requireKnown)
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_HYPERPARAMETER))
        .hasMessage("There is no hyperparameter colour.");
  }

  @Test
  void allKnownHyperparametersCanBeTrained() throws Exception {
    Hyperparameters known = read("{\"patience\":3}").toSpec(ModelType.MLP).hyperparameters();

    assertThatCode(known::requireKnown).doesNotThrowAnyException();
  }

  @Test
  void invalidValuesAreRefusedWithTheAllowedOnes() {
    assertRefused("{\"dropout\":1}", "dropout must be a number from 0 to 0.9, not 1.");
    assertRefused("{\"dropout\":\"0.5\"}", "dropout must be a number from 0 to 0.9, not 0.5.");
    assertRefused(
        "{\"optimizer\":\"rms\"}", "optimizer must be adam, adamw, sgd or muon, not rms.");
    assertRefused("{\"units\":[]}", "units must be 1 to 8 whole numbers from 1 to 4096, not [].");
    assertRefused("{\"patience\":1.5}", "patience must be a whole number from 0 to 1000, not 1.5.");
    assertRefused("{\"filters\":[8]}", "filters does not apply to MLP models.");
    assertRefused(
        "{\"dropuot\":0.5}",
        "There is no field \"dropuot\"; the fields are dataset, epochs, batchSize, learningRate,"
            + " seed, workers, name, tags, priority, encoder, fineTune, recipe,");
  }

  private static void assertRefused(String json, String detail) {
    assertThatThrownBy(() -> read(json).toSpec(ModelType.MLP))
        .satisfies(thrown -> {
          Throwable cause = thrown;
          while (!(cause instanceof TrainyardException)) {
            assertThat(cause).isNotNull();
            cause = cause.getCause();
          }
          assertThat(((TrainyardException) cause).problem().detail()).startsWith(detail);
        });
  }

  private static TaskRequest read(String json) throws java.io.IOException {
    return Json.readStrict(json.getBytes(StandardCharsets.UTF_8), TaskRequest.class);
  }
}
