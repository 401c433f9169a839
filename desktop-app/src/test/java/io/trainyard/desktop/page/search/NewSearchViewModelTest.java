package io.trainyard.desktop.page.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelDefaultsView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.desktop.page.SampleOptions;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.shared.choice.ModelOptions;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class NewSearchViewModelTest {
  private final NewSearchViewModel form =
      new NewSearchViewModel(new Translations(Language.ENGLISH));

  @Test
  void startsWithAValidRequest() {
    SearchRequest request = form.request();

    assertThat(form.isValid()).isTrue();
    assertThat(request.space())
        .isEqualTo(Map.of("learningRate", "0.0001..0.01", "dropout", "0,0.2,0.5"));
    assertThat(request.method()).isEqualTo(SearchMethod.ASHA);
    assertThat(request.runs()).isNull();
  }

  @Test
  void followsTheModelTypeThatSuitsTheDataset() {
    ModelDefaultsView mlp =
        new ModelDefaultsView(ModelType.MLP, Hyperparameters.defaultsOf(ModelType.MLP), null, null);
    ModelDefaultsView cnn = new ModelDefaultsView(ModelType.CNN, null, "CNN needs pictures.", null);
    form.use(new ModelOptions(null, List.of(mlp, cnn), null, null, List.of(), List.of()));

    assertThat(form.model().get()).isEqualTo(ModelOption.of(ModelType.MLP));

    form.model().set(ModelOption.of(ModelType.CNN));
    assertThat(form.isValid()).isFalse();
    assertThat(form.reasonAgainst(ModelOption.of(ModelType.CNN))).contains(cnn);

    form.use(ModelOptions.UNKNOWN);
    assertThat(form.isValid()).isTrue();
  }

  @Test
  void sendsWhatTheUserHasTyped() {
    form.runs().set(" 30 ");
    form.minutes().set("90");
    form.name().set("wide");
    form.dataset().set("flowers");

    SearchRequest request = form.request();

    assertThat(request.runs()).isEqualTo(30);
    assertThat(request.minutes()).isEqualTo(90);
    TaskRequest run = Objects.requireNonNull(request.run());
    assertThat(run.name()).isEqualTo("wide");
    assertThat(run.dataset()).isEqualTo("flowers");
  }

  @Test
  void warnsAboutLearningRatesWithWhichTrainingDiverges() {
    assertThat(form.warningOf("learningRate")).isEmpty();

    form.varied().get(0).values().set("0.1,5");

    assertThat(form.isValid()).isTrue();
    assertThat(form.warningOf("learningRate"))
        .hasValueSatisfying(fault -> assertThat(fault.key()).isEqualTo("training.fault.diverges"));
    assertThat(form.warningOf("dropout")).isEmpty();
  }

  @Test
  void isInvalidWithAnInvalidNumberOrWithoutValues() {
    form.runs().set("0");
    assertThat(form.isValid()).isFalse();

    form.runs().set("");
    form.varied().get(0).values().set(" ");
    assertThat(form.isValid()).isFalse();

    form.varied().clear();
    assertThat(form.isValid()).isFalse();
    assertThat(form.errorOf("space")).isPresent();
  }

  @Test
  void checksTheValuesWhileTheUserTypes() {
    form.varied().get(1).values().set("0.5..0.2");
    assertThat(form.errorOf("dropout"))
        .hasValueSatisfying(text -> assertThat(text).contains("0.5"));
    assertThat(form.isValid()).isFalse();

    form.varied().get(1).values().set("0.2..0.5");
    assertThat(form.errorOf("dropout")).isEmpty();
    assertThat(form.isValid()).isTrue();
  }

  @Test
  void proposesOptionsForAGridButKeepsWhatTheUserTyped() {
    form.method().set(SearchMethod.GRID);
    assertThat(form.request().space()).containsEntry("learningRate", "0.0001,0.001,0.01");
    assertThat(form.isValid()).isTrue();

    form.method().set(SearchMethod.ASHA);
    form.varied().get(0).values().set("0.001..0.1");
    form.method().set(SearchMethod.GRID);
    assertThat(form.errorOf("learningRate")).isPresent();
  }

  @Test
  void anotherModelTypeGetsItsOwnProposalsButKeepsWhatTheUserTyped() {
    form.vary(form.free().get(0));
    form.varied().get(2).hyperparameter().set(HyperparameterCatalog.FILTERS);
    form.vary(form.free().get(0));
    form.varied().get(3).hyperparameter().set(HyperparameterCatalog.UNITS);
    form.varied().get(1).values().set("0.1,0.3");

    form.model().set(ModelOption.of(ModelType.MLP));

    assertThat(form.request().space())
        .containsOnlyKeys("learningRate", "dropout", "units")
        .containsEntry("dropout", "0.1,0.3")
        .containsEntry("units", "256,128/512,256/1024,512");
  }

  @Test
  void offersEachHyperparameterOnceAndEpochsOnlyWithoutAsha() {
    assertThat(form.free())
        .doesNotContain(HyperparameterCatalog.LEARNING_RATE, HyperparameterCatalog.EPOCHS);

    form.method().set(SearchMethod.RANDOM);

    assertThat(form.free())
        .contains(HyperparameterCatalog.EPOCHS)
        .doesNotContain(HyperparameterCatalog.TIME);
  }

  @Test
  void assignsTheClustersAnswerToTheFieldThatItNames() {
    refuse("learning-rate");
    assertThat(form.errorOf("learningRate")).contains("No.");
    assertThat(form.generalError()).isEmpty();

    assertThat(form.isValid()).isTrue();

    refuse("runs");
    assertThat(form.errorOf("runs")).contains("No.");

    form.runs().set("3");
    assertThat(form.errorOf("runs")).isEmpty();
  }

  @Test
  void showsAnAnswerAboutNoFieldOfTheFormSeparately() {
    refuse("seed");
    assertThat(form.generalError()).contains("No.");

    refuse(null);
    assertThat(form.generalError()).contains("No.");
  }

  private void refuse(@Nullable String field) {
    form.refused(Problem.of(ErrorCode.INVALID_HYPERPARAMETER, "No.", field, null));
  }

  @Test
  void searchesWithTheRecommendedRecipeUnlessItVariesTheRecipe() {
    form.use(SampleOptions.table());
    assertThat(form.request().common().additional()).isEqualTo(Map.of("recipe", "tabular"));

    form.varied().get(1).hyperparameter().set(HyperparameterCatalog.RECIPE);
    assertThat(form.request().common().additional()).isEmpty();
    assertThat(form.isValid()).isTrue();
  }

  @Test
  void searchesWithTheRecommendedEncoderUnlessItVariesTheEncoder() {
    form.use(SampleOptions.texts());
    assertThat(form.request().common().additional()).isEqualTo(Map.of("encoder", "minilm"));
    assertThat(form.free()).doesNotContain(HyperparameterCatalog.MIRROR);

    form.varied().get(1).hyperparameter().set(HyperparameterCatalog.ENCODER);
    assertThat(form.request().space()).containsEntry("encoder", "minilm,multilingual-minilm");
    assertThat(form.request().common().additional()).isEmpty();
    assertThat(form.isValid()).isTrue();
  }
}
