package io.trainyard.contract.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.search.SearchRange.DecimalRange;
import io.trainyard.contract.search.SearchRange.Options;
import io.trainyard.contract.search.SearchRange.WholeRange;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchSpaceTest {

  @Test
  void aNarrowRangeOfAScriptHasEnoughValues() {
    for (String text : List.of("0.99..0.999", "0.999..0.9999", "1.0..1.1", "-1.1..-1.0")) {
      SearchRange range = SearchRange.parse("gamma", text);

      assertThat(IntStream.range(0, 50).mapToObj(i -> range.at(i / 50.0))).doesNotHaveDuplicates();
    }
  }

  @Test
  void readsRangesAndOptionsByKeyOrOption() {
    assertThat(range("learning-rate", "0.0001..0.01")).isEqualTo(DecimalRange.of(0.0001, 0.01));
    assertThat(range("batchSize", "16..256")).isEqualTo(new WholeRange(16, 256));
    assertThat(range("dropout", "0, 0.2,0.5")).isEqualTo(new Options(List.of(0.0, 0.2, 0.5)));
    assertThat(range("units", "64,32/128"))
        .isEqualTo(new Options(List.of(List.of(64, 32), List.of(128))));
    assertThat(range("optimizer", "adam,sgd")).isEqualTo(new Options(List.of("adam", "sgd")));
    assertThat(range("mirror", "true,false")).isEqualTo(new Options(List.of(true, false)));
  }

  @Test
  void rangesOverAFactorOfTenAreLogarithmic() {
    assertThat(DecimalRange.of(0.0001, 0.01).at(0.5)).isEqualTo(0.001);
    assertThat(new WholeRange(1, 99).at(0.5)).isEqualTo(10L);
    assertThat(DecimalRange.of(0.1, 0.5).at(0.5)).isEqualTo(0.3);
    assertThat(DecimalRange.of(0, 0.5).at(0.5)).as("from 0, it cannot be").isEqualTo(0.25);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "learningRate|0.01..0.0001|learningRate",
        "learning-rate|0.01..0.01|learningRate",
        "learningRate|0..0.01|learningRate",
        "learningRate|NaN..1|learningRate",
        "dropout|0..1|dropout",
        "dropout|0.2|dropout",
        "dropout|0.2,0.20|dropout",
        "dropout|0.2,|dropout",
        "dropout|..|dropout",
        "units|64,128,256|units",
        "units|64..128|units",
        "optimizer|adam..sgd|optimizer",
        "optimizer|adam,adamax|optimizer",
        "filters|32/64|filters",
        "learnigRate|0.1,0.2|learnigRate",
      })
  void refusesAnInvalidEntryAndNamesItsKey(String key, String text, String field) {
    assertThat(refusal(Map.of(key, text), ModelType.MLP).problem().field()).isEqualTo(field);
  }

  @Test
  void refusesAnEmptySpaceAndAKeyThatIsGivenTwice() {
    assertThat(refusal(Map.of(), ModelType.CNN).problem().field()).isEqualTo("space");
    assertThat(refusal(Map.of("batch-size", "8,16", "batchSize", "8,16"), ModelType.CNN))
        .hasMessageContaining("batchSize is given twice");
  }

  /** Whatever a user types, the answer is a space with allowed values, or a problem with a key. */
  @Test
  void anyTextGivesAllowedValuesOrAProblem() {
    Random random = new Random(7);
    int valid = 0;
    for (int i = 0; i < 20_000; i++) {
      HyperparameterDefinition<?> known = any(random, HyperparameterCatalog.all());
      String text = randomText(random);
      try {
        SearchRange range =
            Objects.requireNonNull(
                SearchSpace.parse(Map.of(known.option().substring(2), text), ModelType.CNN)
                    .ranges()
                    .get(known.key()));
        Object value = range.at(random.nextDouble());
        assertThat(known.fromJson(value)).as("%s=%s", known, text).isEqualTo(value);
        valid++;
      } catch (TrainyardException e) {
        assertThat(e.problem().field()).isEqualTo(known.key());
      }
    }
    assertThat(valid).isGreaterThan(200);
  }

  private static String randomText(Random random) {
    List<String> values = List.of("0", "1", "64", "0.5", "1e-3", "-1", "1,2", "true", "adam", " ");
    List<String> separators = List.of("..", ",", "/", "");
    StringBuilder text = new StringBuilder(any(random, values));
    for (int i = random.nextInt(3); i >= 0; i--) {
      text.append(any(random, separators)).append(any(random, values));
    }
    return text.toString();
  }

  private static <T> T any(Random random, List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private static SearchRange range(String key, String text) {
    return SearchSpace.parse(Map.of(key, text), ModelType.CNN).ranges().values().iterator().next();
  }

  private static TrainyardException refusal(Map<String, String> space, ModelType model) {
    return catchThrowableOfType(TrainyardException.class, () -> SearchSpace.parse(space, model));
  }
}
