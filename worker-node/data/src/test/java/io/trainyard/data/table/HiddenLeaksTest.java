package io.trainyard.data.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.data.item.Split;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Leaks that no name of a column shows: individuals, drift and copied test rows. */
class HiddenLeaksTest extends TableSplitsFixture {
  private static final LocalDate FIRST_DAY = LocalDate.of(2025, 1, 1);

  HiddenLeaksTest(@TempDir Path folder) {
    super(folder);
  }

  private static int age(int person) {
    return new SplittableRandom(7L * person + 100_003).nextInt(18, 80);
  }

  private static int income(int person) {
    return 1000 * new SplittableRandom(11L * person + 900_007).nextInt(20, 120);
  }

  private static String visits(int people, int each, IntFunction<String> label) {
    return table(
        "age,income,a,b,c,y",
        people * each,
        i -> age(i % people) + "," + income(i % people) + "," + measured(i) + "," + label.apply(i));
  }

  @ParameterizedTest
  @ValueSource(strings = {"cust_no", "acct", "x"})
  void numbersOfCustomersAreFoundUnderAnyName(String column) throws IOException {
    Result result = read(patients(column, id -> "" + (1000 + id)));

    assertThat(result.codes()).containsExactly("ROWS_GROUPED");
    assertThat(result.together(i -> i % 60)).isTrue();
    assertThat(read(patients(column, id -> "" + (1000 + id)), "split=random").together(i -> i % 60))
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource({"15,40", "60,8", "300,2", "1000,8"})
  void customersWithoutAnIdAreFoundByTheirAttributes(int people, int each) throws IOException {
    Result result = read(visits(people, each, i -> classOf(i % people)));

    assertThat(result.together(i -> i % people)).isTrue();
    assertThat(result.table().columns()).contains("age", "income");
  }

  @Test
  void theLabelsOfACustomerNeedNotBeEqual() throws IOException {
    IntFunction<String> amount = i -> "" + (income(i % 60 + 500) + age(i) * 100.5);

    assertThat(read(visits(60, 8, amount)).together(i -> i % 60)).isTrue();
    assertThat(read(visits(60, 8, amount), "group=none").together(i -> i % 60)).isFalse();
  }

  @Test
  void labelsThatCannotBeRememberedOrFollowARuleMakeNoGroups() throws IOException {
    assertThat(read(visits(60, 8, i -> classOf(i))).codes()).isEmpty();
    assertThat(read(visits(200, 4, i -> age(i % 200) > 45 ? "old" : "young")).codes())
        .doesNotContain("ROWS_GROUPED");
    assertThat(read(visits(3000, 1, i -> classOf(i))).codes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"sold,true", "birthday,false"})
  void shuffledRowsWhoseLabelDriftsAreTestedOnTheLatest(String column, boolean byTime)
      throws IOException {
    IntFunction<String> row =
        day -> FIRST_DAY.plusDays(day) + "," + measured(day) + "," + (day + age(day) * 1.5);

    Result result = read(table(column + ",a,b,c,y", 240, i -> row.apply(i * 77 % 240)));

    assertThat(result.rows(Split.TEST).allMatch(i -> i * 77 % 240 >= 200)).isEqualTo(byTime);
  }

  @ParameterizedTest
  @CsvSource({"true,TESTED_ON_LATEST", "false,ORDERED_IN_TIME"})
  void customersAreSplitByTimeIfTheyComeOneAfterAnother(boolean inTurn, String note)
      throws IOException {
    IntFunction<String> row =
        i -> {
          int person = inTurn ? i / 6 : i % 60;
          return FIRST_DAY.plusDays(i) + ",P" + person + "," + measured(i) + "," + classOf(person);
        };

    Result result = read(table("day,patient,a,b,c,y", 360, row));

    assertThat(result.codes()).containsExactly("IDS_GROUPED", note);
    assertThat(result.together(i -> inTurn ? i / 6 : i % 60)).isTrue();
  }

  /** Of 900 possible rows, many occur twice by chance. */
  @ParameterizedTest
  @CsvSource({"0,true", "400,false"})
  void aCopiedTestSetIsToldFromRowsThatRepeatByChance(int firstTestRow, boolean copied)
      throws IOException {
    IntFunction<String> row = i -> age(i) % 30 + "," + income(i) / 1000 % 30 + "," + classOf(i);

    Result result =
        result(
            tables.read(
                tables.file("a.csv", table("a,b,y", 400, row)),
                Optional.of(
                    tables.file("b.csv", table("a,b,y", 200, i -> row.apply(firstTestRow + i)))),
                "label=y"));

    assertThat(result.codes().contains("EQUAL_ITEMS_TESTED")).isEqualTo(copied);
  }
}
