package io.trainyard.contract.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.internal.runs.FieldCondition;
import io.trainyard.contract.internal.runs.FieldNames;
import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.telemetry.MetricRange;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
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
    var spec = new ScriptSpec(List.of("python", id + ".py"), null, null, null, null);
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
        new ScriptWork(ScriptView.of(spec).withConfig(config)));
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
