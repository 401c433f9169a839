package io.trainyard.data.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.item.Split;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies of rows, and the warnings about what would flatter the scores of a table. */
class TableLeakWarningsTest extends TableSplitsFixture {
  private final Random random = new Random(1);

  TableLeakWarningsTest(@TempDir Path folder) {
    super(folder);
  }

  private Result readWithTest(String training, String test) throws IOException {
    return result(
        tables.read(
            tables.file("a.csv", training), Optional.of(tables.file("b.csv", test)), "label=y"));
  }

  private static String copies() {
    return table("a,b,c,y", 300, i -> measured(i % 100) + "," + classOf(i % 100));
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

  @ParameterizedTest
  @CsvSource({"0,1", "9,0"})
  void findsThePartsOfATotalButNotOfAnEstimate(int noise, int found) throws IOException {
    IntFunction<String> row =
        i -> {
          int casual = random.nextInt(200);
          int registered = random.nextInt(300);
          int total = casual + registered + random.nextInt(noise + 1);
          return measured(i) + "," + (i == 5 ? "" : casual) + "," + registered + "," + total;
        };

    assertThat(read(table("a,b,c,casual,registered,y", 300, row), "predict=number").warnings())
        .hasSize(found)
        .allMatch(
            w -> w.sentence().endsWith("(--column casual=left-out --column registered=left-out)."));
  }

  @Test
  void findsColumnsThatSpellTheClassAndItsOptionMendsIt() throws IOException {
    IntFunction<String> row =
        i -> "%s,g%d,t%d,s%d,k%d%d".formatted(measured(i), i % 2, i % 3, i % 5, i % 2, i % 3);
    String text = table("a,b,c,gene,drug,site,y", 300, row);

    DataWarning warning = read(text).warnings().get(0);
    Result mended = read(text, "columnUses=" + warning.options().get("columnUses"));

    assertThat(warning.sentence()).startsWith("The columns gene, drug together determine");
    assertThat(mended.table().columns()).containsExactly("a", "b", "c", "site");
    assertThat(mended.warnings()).isEmpty();
  }
}
