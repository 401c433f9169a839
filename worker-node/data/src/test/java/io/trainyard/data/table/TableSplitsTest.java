package io.trainyard.data.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.split.SplitChoice;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The splits of tables, and the warnings about what would flatter their scores. */
class TableSplitsTest {
  private static final LocalDate FIRST_DAY = LocalDate.of(2025, 1, 1);

  private final TableFixture tables;
  private final Random random = new Random(1);

  TableSplitsTest(@TempDir Path folder) {
    this.tables = new TableFixture(folder);
  }

  private record Result(ParsedDataset table, List<Split> splits, List<DataWarning> warnings) {
    List<String> codes() {
      return warnings.stream().map(DataWarning::code).toList();
    }

    /** Whether all rows with the same key are in one split. */
    boolean together(IntUnaryOperator key) {
      Map<Integer, Split> seen = new HashMap<>();
      return IntStream.range(0, splits.size())
          .allMatch(
              row ->
                  seen.computeIfAbsent(key.applyAsInt(row), k -> splits.get(row))
                      == splits.get(row));
    }

    IntStream rows(Split split) {
      return IntStream.range(0, splits.size()).filter(row -> splits.get(row) == split);
    }
  }

  private Result read(String text, String... options) throws IOException {
    return result(
        tables.read(
            text, Stream.concat(Stream.of("label=y"), Stream.of(options)).toArray(String[]::new)));
  }

  private Result readWithTest(String training, String test) throws IOException {
    return result(
        tables.read(
            tables.file("a.csv", training), Optional.of(tables.file("b.csv", test)), "label=y"));
  }

  private static Result result(ParsedDataset table) throws IOException {
    try (table) {
      Arrangement arrangement = table.arrangement();
      return new Result(
          table,
          LongStream.range(0, table.training().items())
              .mapToObj(arrangement.splits()::splitOf)
              .toList(),
          arrangement.warnings());
    }
  }

  private static String table(String head, int rows, IntFunction<String> row) {
    return head + "\n" + IntStream.range(0, rows).mapToObj(row).collect(Collectors.joining("\n"));
  }

  /** Three measurements that depend only on the number. */
  private static String measured(int number) {
    return new SplittableRandom(number)
        .ints(3, 1000, 9000)
        .mapToObj(n -> "" + n / 100.0)
        .collect(Collectors.joining(","));
  }

  private static String classOf(int number) {
    return new SplittableRandom(~number).nextBoolean() ? "ill" : "well";
  }

  private static String copies() {
    return table("a,b,c,y", 300, i -> measured(i % 100) + "," + classOf(i % 100));
  }

  private static String patients(String column, IntFunction<String> id) {
    return table(
        column + ",a,b,c,y",
        360,
        i -> id.apply(i % 60) + "," + measured(i) + "," + classOf(i % 60));
  }

  private static String days(IntUnaryOperator day) {
    return table(
        "day,a,b,c,y",
        240,
        i -> FIRST_DAY.plusDays(day.applyAsInt(i)) + "," + measured(i) + "," + classOf(i));
  }

  @Test
  void givesValidationAndTestTheirShareOfEachClass() throws IOException {
    Result result =
        read(table("a,b,c,y", 720, i -> measured(i) + (i % 10 == 0 ? ",rare" : ",usual")));

    assertThat(result.warnings()).isEmpty();
    assertThat(result.rows(Split.TEST)).hasSize(120).filteredOn(i -> i % 10 == 0).hasSize(12);
    assertThat(result.rows(Split.VALIDATION)).hasSize(50).filteredOn(i -> i % 10 == 0).hasSize(5);
  }

  @Test
  void givesValidationAndTestTheirShareOfEachRangeOfNumbers() throws IOException {
    Result result = read(table("a,b,c,y", 720, i -> measured(i) + "," + i * 1.5), "predict=number");

    for (int tenth = 0; tenth < 10; tenth++) {
      int range = tenth;
      assertThat(result.rows(Split.TEST).filter(i -> i / 72 == range).count()).isBetween(11L, 13L);
      assertThat(result.rows(Split.VALIDATION).filter(i -> i / 72 == range).count())
          .isBetween(3L, 7L);
    }
  }

  @Test
  void learnsAndTestsEachOfManySmallClasses() throws IOException {
    Result result =
        read(table("a,b,c,y", 400, i -> measured(i) + ",class" + i / 4), "predict=classes");

    assertThat(result.rows(Split.TRAINING).map(i -> i / 4).distinct()).hasSize(100);
    assertThat(result.rows(Split.TEST).map(i -> i / 4).distinct()).hasSize(100);
    assertThat(result.rows(Split.VALIDATION).count()).isBetween(20L, 26L);
  }

  @Test
  void keepsCopiesTogetherAndBlamesNoColumn() throws IOException {
    Result result = read(copies());

    assertThat(result.together(i -> i % 100)).isTrue();
    assertThat(result.codes()).containsExactly("EQUAL_ITEMS");
    assertThat(result.table().warnings())
        .singleElement()
        .asString()
        .startsWith("200 of 300 items repeat another one, such as table.csv:2 and table.csv:102.");
  }

  @Test
  void aRandomSplitSeparatesCopiesAndSaysSo() throws IOException {
    Result result = read(copies(), "split=random");

    assertThat(result.together(i -> i % 100)).isFalse();
    assertThat(result.codes()).containsExactly("EQUAL_ITEMS_APART");
    assertThat(result.warnings().get(0).applyTo(UploadOptions.of(Map.of("split", "random"))))
        .isEqualTo(UploadOptions.NONE);
  }

  @Test
  void aRowThatFillsHalfTheTableIsLearned() throws IOException {
    Result result =
        read(table("a,b,c,y", 400, i -> i < 200 ? "0,0,0,ill" : measured(i) + "," + classOf(i)));

    assertThat(result.splits().subList(0, 200)).containsOnly(Split.TRAINING);
    assertThat(result.rows(Split.TEST).count()).isBetween(50L, 80L);
    assertThat(result.rows(Split.VALIDATION)).isNotEmpty();
  }

  @Test
  void warnsOfEqualRowsInTwoClasses() throws IOException {
    assertThat(read(table("a,b,c,y", 110, i -> measured(i % 100) + "," + classOf(i))).codes())
        .containsExactly("EQUAL_ITEMS", "EQUAL_ITEMS_OTHER_CLASS");
  }

  @Test
  void warnsOfTestRowsThatAreLearned() throws IOException {
    Result result =
        readWithTest(
            table("a,b,c,y", 100, i -> measured(i) + "," + classOf(i)),
            table("a,b,c,y", 30, i -> measured(i + 90) + "," + classOf(i + 90)));

    assertThat(result.warnings())
        .singleElement()
        .extracting(DataWarning::values)
        .isEqualTo(List.of(10L, 30, "a.csv:92", "b.csv:2"));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 6, 20})
  void rowsThatAreEqualByChanceGetUsualSplitsAndNoWarning(int values) throws IOException {
    Result result =
        read(
            table(
                "a,b,c,y",
                720,
                i ->
                    random.nextInt(values)
                        + ","
                        + random.nextInt(values)
                        + ","
                        + random.nextInt(values)
                        + ","
                        + classOf(i)));

    assertThat(result.warnings()).isEmpty();
    assertThat(result.rows(Split.TEST).count()).isBetween(117L, 123L);
    assertThat(result.rows(Split.VALIDATION).count()).isBetween(47L, 53L);
  }

  @ParameterizedTest
  @CsvSource({"patient_id,P", "PatientNr,1", "subject,1", "id,1", "mouse,M-"})
  void keepsTheRowsOfAnIdTogetherAndLeavesItOut(String column, String prefix) throws IOException {
    Result result = read(patients(column, id -> prefix + id));

    assertThat(result.codes()).containsExactly("IDS_GROUPED");
    assertThat(result.together(i -> i % 60)).isTrue();
    assertThat(result.rows(Split.TEST)).hasSize(60);
    assertThat(result.table().columns()).containsExactly("a", "b", "c");
  }

  @Test
  void keepsIdsTogetherThatTheUserLeftOutAndDoesNotStoreThem() throws IOException {
    Result result =
        read(patients("patient", id -> "P" + id), "columnUses={\"patient\":\"LEFT_OUT\"}");

    assertThat(result.together(i -> i % 60)).isTrue();
    assertThat(result.table().arrangement().columns()).containsExactly("a", "b", "c", "y");
  }

  @Test
  void proposesGroupsOfWordsThatShareTheirLabel() throws IOException {
    String text =
        patients("home town", id -> "" + (char) ('a' + id / 8) + (char) ('k' + id % 8) + "ton");
    Result proposed = read(text);
    Result grouped = read(text, "group=" + proposed.warnings().get(0).options().get("group"));

    assertThat(proposed.warnings().get(0).sentence()).endsWith("(--group 1).");
    assertThat(proposed.together(i -> i % 60)).isFalse();
    assertThat(grouped.together(i -> i % 60)).isTrue();
    assertThat(grouped.warnings()).isEmpty();
  }

  @Test
  void withoutGroupsAnIdIsAnInput() throws IOException {
    Result result = read(patients("patient_id", id -> "P" + id), "group=none");

    assertThat(result.together(i -> i % 60)).isFalse();
    assertThat(result.table().columns()).contains("patient_id");
  }

  @ParameterizedTest
  @ValueSource(strings = {"store_id", "uv_index", "zone"})
  void codesThatDoNotDetermineTheLabelAreInputs(String column) throws IOException {
    Result result =
        read(
            table(
                column + ",a,b,c,y",
                360,
                i -> "S" + i % 30 + "," + measured(i) + "," + classOf(i)));

    assertThat(result.warnings()).isEmpty();
    assertThat(result.table().columns()).contains(column);
  }

  @Test
  void warnsOfIdsInBothGivenTables() throws IOException {
    Result result =
        readWithTest(
            patients("patient_id", id -> "P" + id),
            table("y,a,b,c,patient_id", 8, i -> "ill," + measured(500 + i) + ",p" + (57 + i)));

    assertThat(result.warnings())
        .singleElement()
        .extracting(DataWarning::values)
        .isEqualTo(List.of(3, 8, "patient_id", "b.csv:2"));
  }

  @ParameterizedTest
  @CsvSource({
    "group=site,too few groups",
    "group=y,is the label",
    "group=town,no column",
    "split=later,random or time"
  })
  void refusesWhatCannotBeSplit(String option, String message) {
    String text =
        table(
            "site,a,b,c,y",
            60,
            i -> (i < 30 ? "north," : "south,") + measured(i) + "," + classOf(i));

    assertThatThrownBy(() -> read(text, option)).hasMessageContaining(message);
  }

  @Test
  void findsAColumnThatRestatesTheClassAndItsOptionMendsIt() throws IOException {
    String text =
        table(
            "a,b,c,cured,y",
            300,
            i ->
                measured(i)
                    + (classOf(i).equals("ill") != (i == 7) ? ",no," : ",yes,")
                    + classOf(i));
    String cLeftOut = "columnUses={\"c\":\"LEFT_OUT\"}";

    DataWarning warning = read(text, cLeftOut).warnings().get(0);
    Result mended = read(text, "columnUses=" + warning.options().get("columnUses"));

    assertThat(warning.sentence())
        .startsWith("Column cured alone")
        .endsWith("(--column cured=left-out).");
    assertThat(mended.table().columns()).containsExactly("a", "b");
    assertThat(mended.warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0,classes,1", "25,classes,0", "0,number,1", "25,number,0"})
  void findsANumberThatDeterminesTheLabelButNotOneThatHelps(double noise, String label, int found)
      throws IOException {
    IntFunction<String> row =
        i -> {
          double score = random.nextDouble(100);
          double cause = score + noise * random.nextDouble();
          String y = label.equals("number") ? "" + cause * cause : "grade" + (int) (cause / 30);
          return measured(i) + "," + score + "," + y;
        };

    assertThat(read(table("a,b,c,score,y", 200, row), "predict=" + label).codes())
        .isEqualTo(Collections.nCopies(found, "LABEL_GIVEN_AWAY"));
  }

  @Test
  void proposesASplitByTimeOnlyIfTheRowsFollowIt() throws IOException {
    assertThat(read(days(i -> i / 2)).warnings())
        .singleElement()
        .satisfies(
            warning ->
                assertThat(warning.values()).containsExactly("day", "2025-01-01", "2025-04-30"),
            warning -> assertThat(warning.options()).isEqualTo(Map.of("split", "time")));
    assertThat(read(days(i -> 300 - i)).codes()).containsExactly("ORDERED_IN_TIME");
    assertThat(read(days(i -> i * 77 % 240)).warnings()).isEmpty();
  }

  @Test
  void aSplitByTimeTestsTheLatestDaysInAnyOrderOfRows() throws IOException {
    IntUnaryOperator day = i -> i * 77 % 120;
    Result result = read(days(day), "split=time");

    assertThat(result.rows(Split.TEST).map(day)).hasSize(40).allMatch(one -> one >= 100);
    assertThat(result.rows(Split.VALIDATION).map(day)).hasSize(16).allMatch(one -> one >= 92);
    assertThat(result.codes()).containsExactly("SPLIT_BY_COLUMN");
  }

  @Test
  void withoutDatesTheLastRowsAreTheLatest() throws IOException {
    Result result =
        read(
            table("a,b,c,y", 60, i -> measured(i) + "," + (i > 55 ? "new" : classOf(i))),
            "split=time");

    assertThat(result.rows(Split.TEST)).hasSize(10).allMatch(row -> row >= 50);
    assertThat(result.codes()).containsExactly("SPLIT_BY_ORDER", "CLASSES_ONLY_TESTED");
  }

  @Test
  void splitsOfVeryManyItemsAreStratifiedToo() throws IOException {
    try (ItemStaging staging =
        ItemStaging.open(tables.folder(), TableFixture.limits(), HoldOut.NONE)) {
      for (int i = 0; i < 7200; i++) {
        staging.add(
            ItemStaging.DestinationSplit.TRAINING, i % 10 == 0 ? "rare" : "usual", new byte[1]);
      }

      SplitAssignment splits = new SplitChoice(staging.pool(1, false), HoldOut.NONE).oneByOne();

      assertThat(splits.indices(Split.TEST).filter(i -> i % 10 == 0)).hasSize(120);
      assertThat(splits.indices(Split.VALIDATION).filter(i -> i % 10 == 0)).hasSize(50);
    }
  }
}
