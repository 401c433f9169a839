package io.trainyard.data.extension.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.kind.DatasetKind;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ForecastReaderTest extends ForecastFixture {
  /** Two stores with three items each; the last five days have only a price. */
  private static String stores() {
    return lines(
        "date,store,item,price,visitors,sales",
        6 * 45,
        i -> {
          int day = i % 45;
          String known = day < 40 ? (i * 7 % 50) + "," + (i * i % 97) : ",";
          return "%s,%s,%d,%d.5,%s"
              .formatted(
                  MONDAY.plusDays(day), i / 135 == 0 ? "north" : "south", i / 45 % 3, i % 4, known);
        });
  }

  @Test
  void findsTheSeriesAndWhatIsKnownInAdvance() throws IOException {
    ForecastPreparation model = model(stores(), "horizon=5", "label=sales");

    assertThat(model.source().idColumns()).containsExactly("store", "item");
    assertThat(model.history()).hasSize(6);
    assertThat(model.source().inputColumns(true)).containsExactly("price");
    assertThat(model.source().inputColumns(false)).containsExactly("visitors");
    assertThat(next(model)).isEqualTo("2024-02-10");
    assertThat(first(model).inputAt(0, first(model).end() + 1)).isEqualTo(1.5f);
  }

  @Test
  void theGivenIdColumnDecidesAndItsRowsAreAddedUp() throws IOException {
    ForecastPreparation model = model(stores(), "horizon=5", "label=sales", "idColumn=store");

    assertThat(model.history())
        .extracting(series -> series.id().get(0))
        .containsExactly("north", "south");
    assertThat(first(model).values()[0]).isEqualTo(45 * 45 % 97 + 90 * 90 % 97);
  }

  @Test
  void aTableThatCanBeEitherStaysATableAndGetsAHint() throws IOException {
    String table =
        lines("date,store,sales", 120, i -> MONDAY.plusDays(i / 2) + ",s" + i % 2 + "," + i * 1.5);

    try (ParsedDataset dataset = read(table, "label=sales")) {
      assertThat(dataset.kind()).isEqualTo(DatasetManifest.TABULAR_CLASSIFICATION);
      assertThat(dataset.arrangement().warnings().get(0).options())
          .isEqualTo(Map.of("horizon", "14", "label", "sales"));
    }
    assertThat(model(table, "horizon=14").source().idColumns()).containsExactly("store");
  }

  @ParameterizedTest
  @CsvSource({
    "'time_studied,score', seed=1",
    "'Year built,price', seed=1",
    "'year,price', as=table"
  })
  void aPropertyOfRowsIsNoTime(String header, String option) throws IOException {
    String table = lines(header, 60, i -> (1900 + i * i / 40) + "," + i * 1.5);

    try (ParsedDataset dataset = read(table, option, "label=2")) {
      assertThat(dataset.kind()).isEqualTo(DatasetManifest.TABULAR_CLASSIFICATION);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 195})
  void aProductWithFiveValuesIsASeriesOfItsOwn(int start) throws IOException {
    String table =
        lines(
            "date,product,sales",
            205,
            i ->
                MONDAY.plusDays(i < 200 ? i : start + i - 200) + (i < 200 ? ",old," : ",new,") + i);

    ParsedDataset dataset = read(table, "horizon=7");

    assertThat(model(dataset).history()).hasSize(2);
    ImportNote note = start == 0 ? ImportNote.FORECAST_ENDED : ImportNote.FORECAST_FEW_VALUES;
    assertThat(dataset.warnings()).contains(note.sentence("new"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "1", "7.5"})
  void aConstantNumberCanOnlyBeAForecast(String value) throws IOException {
    String table = lines("date,sales", 60, i -> MONDAY.plusDays(i) + "," + value);

    assertThatThrownBy(() -> read(table, "as=table")).isInstanceOf(TrainyardException.class);
    assertThat(model(table).horizon()).isEqualTo(14);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aFewDifferentNumbersStayClassesAndGetTheHint(int most) throws IOException {
    String table =
        lines("date,sales", 90, i -> MONDAY.plusDays(i) + "," + (i % 7 == 0 ? 1 + i % most : 0));

    try (ParsedDataset dataset = read(table)) {
      assertThat(dataset.kind()).isEqualTo(DatasetManifest.TABULAR_CLASSIFICATION);
      assertThat(dataset.arrangement().warnings())
          .anyMatch(hint -> hint.options().equals(Map.of("horizon", "14", "label", "sales")));
    }
    assertThat(model(table, "horizon=14").source().label()).isEqualTo("sales");
  }

  @Test
  void aSeriesThatAShortOneHasReplacedStillGivesBacktests() throws IOException {
    String table =
        lines(
            "date,product,sales",
            110,
            i -> MONDAY.plusDays(i < 100 ? i : i + 40) + (i < 100 ? ",old," : ",new,") + i);

    ForecastPreparation model = model(table, "horizon=7", "idColumn=product");

    assertThat(model.cutoff()).isStrictlyBetween(first(model).first(), first(model).end());
  }

  @Test
  void aLongGapBeforeTheLastValuesIsNamed() {
    String table = lines("date,sales", 60, i -> MONDAY.plusDays(i < 55 ? i : i + 5000) + "," + i);

    assertThatThrownBy(() -> read(table)).hasMessageContaining("long gaps");
  }

  @Test
  void aConstantColumnIsNotTheLabel() throws IOException {
    String table = lines("date,store,sales", 30, i -> MONDAY.plusDays(i) + ",1," + i);

    assertThat(model(table).source().label()).isEqualTo("sales");
  }

  @Test
  void oneSeriesWithoutItsLatestValuesMakesNoInputKnown() throws IOException {
    String table =
        lines(
            "date,shop,visitors,sales",
            120,
            i ->
                "%s,s%d,%d,%s"
                    .formatted(MONDAY.plusDays(i % 40), i / 40, i * i % 97, i < 115 ? i : ""));

    assertThat(model(table, "horizon=5", "label=sales").source().inputColumns(true)).isEmpty();
  }

  @Test
  void backtestsLieInTheStoredHistory() {
    Series series = new Series(List.of(), 0, new float[1000], List.of());

    assertThat(Horizons.cutoff(List.of(series), 28, 60)).isEqualTo(970);
  }

  @Test
  void seriesThatAreReadAsRecordingsGetTheHintToo() throws IOException {
    String table =
        lines(
            "date,store,sales",
            2000,
            i ->
                MONDAY.plusDays(i % 400) + ",s" + i / 400 + "," + (100 + i / 400 * 90 + i % 7 * 9));

    try (ParsedDataset dataset = read(table)) {
      assertThat(dataset.kind()).isEqualTo(DatasetKind.SERIES.key());
      assertThat(dataset.arrangement().warnings())
          .extracting(DataWarning::options)
          .contains(Map.of("horizon", "14", "label", "sales"));
    }
  }

  @Test
  void noLearnedExampleDependsOnAValueFromTheCutoffOn() throws IOException {
    ParsedDataset usual = read(days(200));
    long kept = model(usual).cutoff() - first(model(usual)).first();
    ParsedDataset changed =
        read(
            lines("date,sales", 200, i -> MONDAY.plusDays(i) + "," + (i < kept ? 100 + i : 7 * i)));

    assertThat(model(changed).scaling()).isEqualTo(model(usual).scaling());
    for (Split split : Split.values()) {
      assertThat(bytes(changed, split).equals(bytes(usual, split)))
          .as("the examples of %s are equal", split)
          .isEqualTo(split != Split.TEST);
    }
  }

  private static ByteBuffer bytes(ParsedDataset dataset, Split split) throws IOException {
    IndexedItems items = dataset.training();
    ByteBuffer all = ByteBuffer.allocate((int) items.items() * (items.itemBytes() + Double.BYTES));
    for (long index : dataset.arrangement().splits().indices(split).toArray()) {
      items.read(index, all);
      all.putDouble(items.labelValues(index)[0]);
    }
    return all.flip();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "5", "-3.5", "1e29", "1e-30"})
  void aConstantSeriesGivesFiniteExamples(String value) throws IOException {
    String table = lines("date,sales", 30, i -> MONDAY.plusDays(i) + "," + value);

    assertFinite(read(table, "horizon=3"));
  }

  private static void assertFinite(ParsedDataset dataset) throws IOException {
    IndexedItems items = dataset.training();
    for (long index = 0; index < items.items(); index += 7) {
      ByteBuffer item = ByteBuffer.allocate(items.itemBytes());
      items.read(index, item);
      for (item.flip(); item.hasRemaining(); ) {
        assertThat(Float.isFinite(item.getFloat())).isTrue();
      }
      assertThat(Math.abs(items.labelValues(index)[0])).isLessThan(NumberLabel.MAX_VALUE);
    }
  }

  @Test
  void whatCannotBeForecastIsRefusedInASentence() {
    assertThatThrownBy(() -> read(days(7))).hasMessageContaining("has 7 values");
    assertThatThrownBy(() -> read(days(20), "horizon=21")).hasMessageContaining("21 steps");
    assertThatThrownBy(() -> read(days(20), "testShare=0.2")).hasMessageContaining("test share");
    assertThatThrownBy(() -> read("@problemName a\n@data\n1,2,3:x\n", "horizon=2"))
        .hasMessageContaining("in one table");
    assertThatThrownBy(() -> read(stores(), "horizon=5")).hasMessageContaining("Choose one");
    assertThatThrownBy(() -> read(lines("a,b", 20, i -> "x," + i), "horizon=2"))
        .hasMessageContaining("--time-column");
  }

  @Test
  void aHorizonBeyondTheBacktestsIsSaid() throws IOException {
    assertThat(read(days(30), "horizon=20").warnings())
        .contains(ImportNote.FORECAST_PARTLY_TESTED.sentence(10, 20));
  }

  @Test
  void aStrayDateTakesNoMemory() throws IOException {
    String minutes =
        lines(
            "time,load",
            100,
            i -> MONDAY.atStartOfDay().plusMinutes(i).minusYears(i == 0 ? 900 : 0) + "," + i);

    assertThat(first(model(minutes)).length()).isEqualTo(99);
  }

  @Test
  void damagedTablesAreReadOrRefusedInASentence() throws IOException {
    Random random = new Random(3);
    String whole = stores();
    int readable = 0;
    for (int round = 0; round < 60; round++) {
      StringBuilder text = new StringBuilder(round % 2 == 0 ? whole : days(30));
      for (int change = random.nextInt(12); change >= 0; change--) {
        text.setCharAt(
            12 + random.nextInt(text.length() - 12), "0919-,.\ne ".charAt(random.nextInt(10)));
      }
      text.setLength(text.length() - random.nextInt(text.length() / 2));
      try {
        assertFinite(read(text.toString(), "horizon=3", "label=sales"));
        readable++;
      } catch (TrainyardException refused) {
        assertThat(refused.code()).isEqualTo(ErrorCode.INVALID_DATASET);
      }
    }
    assertThat(readable).isGreaterThan(20);
  }
}
