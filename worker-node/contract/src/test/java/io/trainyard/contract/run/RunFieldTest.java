package io.trainyard.contract.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.internal.runs.FieldCondition;
import io.trainyard.contract.internal.runs.FieldNames;
import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.script.ScriptSummary;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.telemetry.MetricRange;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RunFieldTest {
  private final List<RunView> runs =
      List.of(
          run("a", Map.of("lr", "1e-3", "optimizer", "adam", "size", "8"), 0.5, 0.9),
          run("b", Map.of("lr", "0.001", "optimizer", "SGD", "size", "8.0"), Double.NaN, 0.6),
          run("c", Map.of("lr", "0.02"), 0.7, 0.7),
          run("d", Map.of("lr", "10", "a<b=c", "1"), 0.2, 0.8));
  private final FieldNames names = new FieldNames(runs);

  private static RunView run(String id, Map<String, String> config, double last, double highest) {
    return run(id, new ScriptWork(script(id).withConfig(config)), last, highest);
  }

  private static ScriptView script(String id) {
    return ScriptView.of(new ScriptSpec(List.of("python", id + ".py"), null, null, null, null));
  }

  private static RunView scored(Map<String, Double> latest) {
    ScriptView script = script("s").with(new ScriptSummary(1, latest, "loss", List.of()));
    return run("s", new ScriptWork(script.brief()), 0, 0);
  }

  private static boolean meets(RunView run, String text) {
    FieldCondition condition = new FieldNames(List.of(run)).condition(text).orElseThrow();
    return condition.accepts(run, condition.field().valueOf(run));
  }

  private static RunView run(String id, RunWork work, double last, double highest) {
    var range = new MetricRange(9, last, 1 - highest, highest);
    return new RunView(
        id,
        id,
        RunState.SUCCEEDED,
        Instant.EPOCH,
        "",
        List.of("x", "tag-" + id),
        null,
        false,
        0,
        null,
        1,
        0,
        null,
        Instant.EPOCH,
        null,
        null,
        null,
        List.of(),
        null,
        null,
        null,
        null,
        "digits",
        Map.of("val/f1", range, "val_loss", range),
        work);
  }

  private static String ids(Stream<RunView> runs) {
    return runs.map(RunView::runId).collect(Collectors.joining());
  }

  @ParameterizedTest
  @CsvSource({
    "lr, abcd, dcab",
    "optimizer, abcd, bacd",
    "val/f1, cadb, dacb",
    "val_loss, dacb, cadb",
    "best:val/f1, adcb, bcda",
    "best:val_loss, adcb, bcda",
    "min:val/f1, bcda, adcb"
  })
  void sortsTheBestFirstAndMissingValuesLast(String word, String usual, String reversed) {
    RunField field = names.find(word).orElseThrow();

    assertThat(ids(runs.stream().sorted(field.order(field.highestFirst())))).isEqualTo(usual);
    assertThat(ids(runs.stream().sorted(field.order(!field.highestFirst())))).isEqualTo(reversed);
  }

  @ParameterizedTest
  @CsvSource({
    "lr=0.001, ab",
    "lr==10, d",
    "lr > 1e-3, cd",
    "lr=10..0.01, cd",
    "val/f1<=50%, ad",
    "best:val/f1>=0.8, ad",
    "optimizer=sgd, b",
    "optimizer!=adam, bcd",
    "optimizer~AD, a",
    "optimizer<1, ''",
    "tags=tag-c, c",
    "state=succeeded, abcd",
    "submitted<2020-01-01, abcd",
    "a<b=c=1, d"
  })
  void filters(String text, String expected) {
    FieldCondition condition = names.condition(text).orElseThrow();

    assertThat(ids(runs.stream().filter(run -> condition.accepts(condition.field().valueOf(run)))))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "lr", "lr>", "lr>high", "lr!1", "rate=1", "=1", "submitted>2027-02-30"})
  void refusesWhatIsNoCondition(String text) {
    assertThat(names.condition(text)).isEmpty();
  }

  @Test
  void aWordOfTrainingsMeansTheSettingOfAScript() {
    RunView script = run("s", Map.of("model", "resnet18", "epochs", "7"), 0, 0);
    RunView plain = runs.getFirst();
    RunField model = new FieldNames(List.of(script, plain)).find("model").orElseThrow();

    assertThat(model.valueOf(script)).isEqualTo("resnet18");
    assertThat(model.valueOf(plain)).isEqualTo("script");
    assertThat(new RunField.ByKind(RunField.parse("epochs")).valueOf(script)).isEqualTo("7");
  }

  @Test
  void aWordWithTwoMeaningsForAScriptIsRefused() {
    RunView script = run("s", Map.of("name", "exp"), 0, 0);

    assertThatThrownBy(() -> meets(script, "name=s"))
        .hasMessageContainingAll("run.name", "config.name");
    assertThat(meets(script, "run.name=s")).isTrue();
    assertThat(meets(script, "config.name=exp")).isTrue();
  }

  @Test
  void aLossMeetsNoLimitOfTheScore() {
    assertThat(meets(scored(Map.of("loss", 2.3)), "score>0.9")).isFalse();
    assertThat(meets(scored(Map.of("loss", 2.3, "val/acc", 0.95)), "score>0.9")).isTrue();
  }

  @Test
  void theScoreInAListIsTheAccuracyEvenIfItIsLoggedLate() {
    Map<String, Double> latest = new LinkedHashMap<>(Map.of("loss", 2.3));
    IntStream.range(0, 9).forEach(i -> latest.put("other" + i, 1.0));
    latest.put("val/accuracy", 0.95);

    assertThat(RunField.Fact.SCORE.valueOf(scored(latest))).isEqualTo(0.95);
  }

  @Test
  void equalsTakesDaysPercentagesAndLists() {
    RunView run = scored(Map.of("val/acc", 0.95));
    LocalDate day = LocalDate.ofInstant(run.submittedAt(), ZoneId.systemDefault());
    RunField layers = RunField.parse("hiddenLayers");
    FieldCondition german = FieldCondition.parse(layers, "64,32", true).orElseThrow();

    assertThat(meets(run, "score=95%")).isTrue();
    assertThat(meets(run, "submitted=" + day)).isTrue();
    assertThat(meets(run, "submitted=" + day.plusDays(1))).isFalse();
    assertThat(FieldCondition.parse(layers, "=64,32").orElseThrow().accepts(List.of(64, 32)))
        .isTrue();
    assertThat(german.accepts(List.of(64, 32))).isTrue();
    assertThat(german.accepts(64.32)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "validation_0-logloss, false",
    "eval-mlogloss, false",
    "val/mape, false",
    "val_categorical_crossentropy, false",
    "cross_entropy, false",
    "bpc, false",
    "gloss_accuracy, true"
  })
  void theNameOfAMetricSaysWhichValueIsBest(String name, boolean highest) {
    assertThat(RunField.parse("best:" + name).highestFirst()).isEqualTo(highest);
  }

  @Test
  void anyTextIsRefusedOrIsAConditionOnItsField() {
    List<String> parts = List.of("<", ">", "=", "!", "~", ".", "..", "1", "e", "-", "%", " ", "\n");
    Random random = new Random(7);
    RunField rate = RunField.parse("config.lr");
    for (int i = 0; i < 2_000; i++) {
      String text =
          random.ints(5, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());

      names
          .condition("lr" + text)
          .ifPresent(condition -> {
            assertThat(condition.field()).as(text).isEqualTo(rate);
            assertThat(condition.accepts(null)).as(text).isEqualTo(text.strip().startsWith("!="));
          });
    }
  }

  @Test
  void settingsDifferByTheirValuesAndNotByTheirSpelling() {
    assertThat(RunField.differing(runs))
        .extracting(RunField::id)
        .containsExactly("config.lr", "config.optimizer");
  }

  @Test
  void eachFieldIsFoundByItsId() {
    assertThat(RunField.available(runs))
        .isNotEmpty()
        .allMatch(field -> RunField.parse(field.id()).equals(field));
    assertThat(names.nearest("val/f2").getFirst()).isEqualTo("last:val/f1");
  }
}
