package io.trainyard.data.table.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.TableFixture;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NumberLabelTest {
  private final TableFixture tables;

  NumberLabelTest(@TempDir Path folder) {
    this.tables = new TableFixture(folder);
  }

  private static String table(int rows, IntFunction<Object> price) {
    return IntStream.range(0, rows)
        .mapToObj(i ->
            (30 + i * 7 % 53) + "," + (i % 3 == 0 ? "yes" : "no") + "," + price.apply(i) + "\n")
        .collect(Collectors.joining("", "area,garden,price\n", ""));
  }

  private ParsedDataset read(int rows, IntFunction<Object> price) throws IOException {
    return tables.read(table(rows, price), "label=price");
  }

  private static NumberLabel label(ParsedDataset dataset) {
    return Objects.requireNonNull(NumberLabel.of(dataset.preparation()));
  }

  @Test
  void asksInsteadOfTakingAnInputForTheLabel() {
    assertThatThrownBy(() -> tables.read(table(200, i -> 1000 + 37 * i)))
        .hasMessageContainingAll("garden", "price is a quantity");
  }

  @ParameterizedTest
  @ValueSource(strings = {"garden,area,price", "price,area,garden", "area,category,price"})
  void asksIfAPriceStandsAtAnEnd(String header) {
    assertThatThrownBy(() -> tables.read(inOrder(header)))
        .hasMessageContainingAll("Which column", "price");
  }

  @Test
  void namesAPriceAmongTheInputs() throws IOException {
    assertThat(tables.read(inOrder("area,price,garden")).warnings())
        .contains(ImportNote.LABEL_GUESSED.sentence("garden", "price"));
    assertThat(tables.read(inOrder("class,area,price")).warnings()).isEmpty();
  }

  private static String inOrder(String header) {
    return IntStream.range(0, 90)
        .mapToObj(i ->
            header
                .replace("area", Integer.toString(30 + i * 7 % 53))
                .replace("price", Integer.toString(1000 + i * 37 % 91))
                .replaceAll("garden|category|class", i % 3 == 0 ? "some" : "much"))
        .collect(Collectors.joining("\n", header + "\n", "\n"));
  }

  @Test
  void fewPricesStayClassesWithAHint() throws IOException {
    assertThat(read(200, i -> i % 6 + ".99").warnings())
        .contains(ImportNote.NUMBERS_AS_CLASSES.sentence("price"));
  }

  @Test
  void numbersThatAreNoQuantityNeverBecomeHundredsOfClasses() throws IOException {
    String words = table(200, i -> i % 2 == 0 ? "on request" : 1000 + i);

    assertThatThrownBy(() -> read(200, i -> i % 90 + (i % 2 == 0 ? " kg" : " cm")))
        .hasMessageContaining("different units");
    assertThatThrownBy(() -> read(200, i -> i % 90 + (i % 2 == 0 ? "k" : "M")))
        .hasMessageContaining("plain numbers");
    assertThatThrownBy(() -> read(200, i -> LocalDate.ofEpochDay(i)))
        .hasMessageContaining("has dates or times");
    assertThatThrownBy(() -> tables.read(words, "label=price"))
        .hasMessageContaining("mixes numbers and words");
    assertThat(tables.read(words, "label=price", "predict=number").warnings())
        .contains(ImportNote.ROWS_WITHOUT_NUMBER.sentence("price", 100));
  }

  @Test
  void answersAreNegativeOnlyIfALabelIs() throws IOException {
    assertThat(label(read(200, i -> i % 5 == 0 ? i * i : 0)).targets().valueOf(-50))
        .isCloseTo(0, within(1e-9))
        .isNotNegative();
    assertThat(label(read(200, i -> 2.5 * i - 30)).targets().valueOf(-50)).isLessThan(-30);
  }

  @Test
  void aWildInputIsAGapAndLeavesTheOtherRowsApart() throws IOException {
    ParsedDataset dataset = tables.read(table(100, i -> 10 * i) + "1e39,no,5\n", "label=price");

    assertThat(TableFixture.value(dataset, 1, 0)).isCloseTo(37, within(1e-3));
    assertThat(dataset.warnings())
        .anyMatch(warning -> warning.contains("counts as a gap, 1 times"));
  }

  @Test
  void offersAColumnOfFewPrices() {
    assertThatThrownBy(
            () -> tables.read(table(200, i -> i % 6 + ".99").replaceAll(",(yes|no|garden)", "")))
        .hasMessageContaining("It could be one of these: area, price.");
  }

  @Test
  void repeatedQuantitiesAreNumbersAndCodesStayClasses() throws IOException {
    assertThat(label(read(400, i -> 60_000 + i % 37 * 10_000)).levels().highest())
        .isEqualTo(420_000);
    assertThat(label(read(20, i -> 7.5 * i)).levels().highest()).isEqualTo(142.5);
    assertThat(
            tables
                .read(table(400, i -> i % 26 + 1).replace("price", "letter"), "label=letter")
                .training()
                .classes())
        .isEqualTo(26);
    assertThat(label(read(400, i -> i % 26 + 1)).levels().highest()).isEqualTo(26);
    assertThat(read(400, i -> i % 7 + 3).training().classes()).isEqualTo(7);
  }

  /** The numbers from 0 to 30, each in as many rows as the function says. */
  private static String counted(String name, IntUnaryOperator rows) {
    int[] labels =
        IntStream.rangeClosed(0, 30)
            .flatMap(value -> IntStream.range(0, rows.applyAsInt(value)).map(row -> value))
            .toArray();
    return table(labels.length, i -> labels[i]).replace("price", name);
  }

  private static int hill(int value) {
    return 40 - 2 * Math.abs(value - 17) + value % 3;
  }

  @Test
  void aScoreWithThinEndsIsANumberAndTheImportSaysSo() throws IOException {
    String scores = counted("mood", NumberLabelTest::hill) + "31,no,NA\n32,no,-999\n";
    String note = ImportNote.NUMBERS_AS_QUANTITY.sentence("mood");
    ParsedDataset detected = tables.read(scores, "label=mood");

    assertThat(label(detected).levels().highest()).isEqualTo(30);
    assertThat(detected.warnings()).contains(note);
    assertThat(tables.read(scores, "label=mood", "predict=number").warnings()).doesNotContain(note);
    assertThat(tables.read(counted("price", NumberLabelTest::hill), "label=price").warnings())
        .doesNotContain(ImportNote.NUMBERS_AS_QUANTITY.sentence("price"));
  }

  @Test
  void aNameOrTheOptionKeepsSuchNumbersClasses() throws IOException {
    assertThat(classes("class", NumberLabelTest::hill, "label=class")).isEqualTo(31);
    assertThat(classes("shop_id", NumberLabelTest::hill, "label=shop_id")).isEqualTo(31);
    assertThat(classes("mood", NumberLabelTest::hill, "label=mood", "predict=classes"))
        .isEqualTo(31);
  }

  @Test
  void codesInAnyOrderOrSortedByFrequencyStayClasses() throws IOException {
    assertThat(classes("bird", code -> code % 2 == 0 ? 6 : hill(code), "label=bird")).isEqualTo(31);
    assertThat(classes("bird", code -> 70 - 2 * code, "label=bird")).isEqualTo(31);
    assertThat(classes("bird", code -> 10 + 2 * code, "label=bird")).isEqualTo(31);
  }

  private int classes(String name, IntUnaryOperator rows, String... options) throws IOException {
    return tables.read(counted(name, rows), options).training().classes();
  }

  @Test
  void anUnknownWordIsToldToVoidTheRange() throws IOException {
    String table = table(200, i -> 10 * i).replace("yes", "north").replace(",no,", ",south,");
    PredictionRowPreparer rows =
        new PredictionRowPreparer(
            (TablePreparation)
                Objects.requireNonNull(tables.read(table, "label=price").preparation()));

    assertThat(rows.start(Map.of("area", 40, "garden", "west")).sentences())
        .containsExactly(
            ImportNote.CELL_UNKNOWN.sentence("garden", "west"),
            ImportNote.CELL_BEYOND_RANGE.sentence("garden"));
    assertThat(rows.start(Map.of("area", 40, "garden", "north")).sentences()).isEmpty();
  }

  @Test
  void theOptionDecidesOtherwise() throws IOException {
    assertThat(label(tables.read(table(60, i -> i % 5), "label=price", "predict=number")).median())
        .isEqualTo(2);
    assertThat(
            tables
                .read(table(60, i -> 10 * i), "label=price", "predict=classes")
                .training()
                .classes())
        .isEqualTo(60);
    assertThatThrownBy(() -> tables.read(table(60, i -> i), "label=garden", "predict=number"))
        .hasMessageContaining("garden does not have numbers");
  }

  @Test
  void readsUnitsAndLeavesOutRowsWithGaps() throws IOException {
    ParsedDataset dataset = read(100, i -> i % 10 == 5 ? "" : i == 7 ? "-9999" : (200 + i) + " kg");

    assertThat(dataset.items()).isEqualTo(89);
    assertThat(label(dataset).levels().lowest()).isEqualTo(200);
    assertThat(TableFixture.value(dataset, 1, 0)).isCloseTo(37, within(1e-3));
  }

  @Test
  void theLastAttributeOfArffIsTheLabel() throws IOException {
    String arff =
        "@relation houses\n@attribute area real\n@attribute garden {yes,no}\n@attribute price real\n@data"
            + table(60, i -> 10 * i).replace("area,garden,price", "");

    assertThat(
            label(tables.read(tables.file("houses.arff", arff), Optional.empty()))
                .levels()
                .highest())
        .isEqualTo(590);
  }

  @Test
  void theCodesOfANominalAttributeAreClasses() throws IOException {
    String codes =
        IntStream.range(0, 30).mapToObj(i -> "" + (100 + 7 * i)).collect(Collectors.joining(","));
    String arff =
        "@relation r\n@attribute area real\n@attribute garden {yes,no}\n@attribute zone {%s}\n@data"
                .formatted(codes)
            + table(180, i -> 100 + 7 * (i % 30)).replace("area,garden,price", "");

    ParsedDataset dataset = tables.read(tables.file("zones.arff", arff), Optional.empty());

    assertThat(dataset.training().classes()).isEqualTo(30);
    assertThat(dataset.warnings()).noneMatch(warning -> warning.contains("--predict"));
  }

  @Test
  void textsAndATestTableCanHaveANumber() throws IOException {
    String rows =
        IntStream.range(0, 40)
            .mapToObj(i -> "The flat on floor " + i + " has a fine view," + (100 + 7 * i) + "\n")
            .collect(Collectors.joining("", "advert,price\n", ""));
    ParsedDataset dataset =
        tables.read(
            tables.file("a.csv", rows),
            Optional.of(
                tables.file("b.csv", "price,advert\n5,A small dark room\n400,A large house\n")));
    IndexedItems test = dataset.test().orElseThrow();
    ByteBuffer item = ByteBuffer.allocate(test.itemBytes());

    test.read(1, item);

    assertThat(test.texts().read(item.array(), Float.BYTES)).containsExactly("A large house");
    assertThat(label(dataset).textOf(test.labelValues(1)[0])).isEqualTo("400");
  }

  @Test
  void refusesAConstantLabel() {
    assertThatThrownBy(() -> tables.read(table(60, i -> 4.5), "label=price", "predict=number"))
        .hasMessageContaining("price has one value only, 4.5");
  }

  @Test
  void aWildValueChangesNeitherTargetsNorPrecision() throws IOException {
    ParsedDataset dataset = read(100, i -> i == 0 ? 1e12 : 200 + i);
    NumberLabel label = label(dataset);

    assertThat(label.targets().highest()).isLessThan(300);
    assertThat(dataset.training().labelValues(40)).containsExactly(240);
    assertThat(dataset.warnings()).anyMatch(warning -> warning.contains("has 1000000000000, far"));
  }

  @Test
  void storesAndLearnsAnyScaleAndSkewedOnesAsLogarithms() throws IOException {
    Random random = new Random(1);
    for (int round = 0; round < 20; round++) {
      boolean skewed = round % 2 == 0;
      double unit = Math.pow(10, random.nextInt(20) - 8.0);
      double[] values =
          random.doubles(200).map(x -> unit * (skewed ? Math.exp(6 * x) : x - 0.3)).toArray();
      ParsedDataset dataset = read(values.length, i -> values[i]);
      NumberLabel label = label(dataset);

      assertThat(label.targets().logOffset() != null).isEqualTo(skewed);
      assertThat(label.targets().valueOf(label.targets().targetOf(values[0])))
          .isCloseTo(values[0], within(unit * 1e-6));
      for (int i = 0; i < values.length; i++) {
        assertThat(dataset.training().labelValues(i)[0])
            .isCloseTo(values[i], within(Math.abs(values[i]) * 1e-15));
      }
    }
  }

  @Test
  void aHugeCellOfAPredictionCountsAsMissing() throws IOException {
    PredictionRowPreparer preparer =
        new PredictionRowPreparer(
            (TablePreparation) Objects.requireNonNull(read(60, i -> 10 * i).preparation()));

    assertThat(preparer.encode(Map.of("area", "1e39", "garden", "no")).numbers())
        .isEqualTo(preparer.encode(Map.of("area", "", "garden", "no")).numbers());
    assertThat(preparer.notes())
        .containsExactly(
            "Column area has \"1e39\" instead of a number; 54.5 is used instead.",
            "Column area has no value; 54.5 is used instead.",
            "The range does not hold for a row that lacks a value: the error can be far larger"
                + " (2 rows).");
  }
}
