package io.trainyard.data.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.split.SplitChoice;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.ItemStaging;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The splits of tables: by classes, groups and time. */
class TableSplitsTest extends TableSplitsFixture {
  private static final LocalDate FIRST_DAY = LocalDate.of(2025, 1, 1);

  TableSplitsTest(@TempDir Path folder) {
    super(folder);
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

  @ParameterizedTest
  @CsvSource({"seed=3, true", "testShare=0.2, false", "split=time, false"})
  void foldsMayLearnOnlyTestRowsThatNobodyAskedFor(String option, boolean drawn)
      throws IOException {
    assertThat(read(days(i -> i * 77 % 240), option).table().arrangement().splits().testDrawn())
        .isEqualTo(drawn);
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
  void groupsWordsThatShareTheirLabel() throws IOException {
    Result result =
        read(patients("who", id -> "" + (char) ('a' + id / 8) + (char) ('k' + id % 8) + "son"));

    assertThat(result.codes()).containsExactly("ROWS_GROUPED");
    assertThat(result.together(i -> i % 60)).isTrue();
    assertThat(result.table().columns()).containsExactly("a", "b", "c");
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
  void splitsByTimeIfTheRowsFollowItAndWarnsOfARandomSplit() throws IOException {
    assertThat(read(days(i -> i / 2)).rows(Split.TEST)).hasSize(40).allMatch(row -> row >= 200);
    assertThat(read(days(i -> i / 2), "split=random").warnings())
        .singleElement()
        .satisfies(
            warning ->
                assertThat(warning.values()).containsExactly("day", "2025-01-01", "2025-04-30"),
            warning -> assertThat(warning.options()).isEqualTo(Map.of("split", "time")));
    assertThat(read(days(i -> 300 - i)).codes()).containsExactly("TESTED_ON_LATEST");
    assertThat(read(days(i -> i * 77 % 240)).warnings()).isEmpty();
  }

  @Test
  void aSplitByTimeTestsTheLatestDaysInAnyOrderOfRows() throws IOException {
    IntUnaryOperator day = i -> i * 77 % 120;
    Result result = read(days(day), "split=time");

    assertThat(result.rows(Split.TEST).map(day)).hasSize(40).allMatch(number -> number >= 100);
    assertThat(result.rows(Split.VALIDATION).map(day)).hasSize(16).allMatch(number -> number >= 92);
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
        staging.add(Split.TRAINING, i % 10 == 0 ? "rare" : "usual", new byte[1]);
      }

      SplitAssignment splits = new SplitChoice(staging.pool(1, false), HoldOut.NONE).oneByOne();

      assertThat(splits.indices(Split.TEST).filter(i -> i % 10 == 0)).hasSize(120);
      assertThat(splits.indices(Split.VALIDATION).filter(i -> i % 10 == 0)).hasSize(50);
    }
  }
}
