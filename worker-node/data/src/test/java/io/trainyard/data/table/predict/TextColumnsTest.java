package io.trainyard.data.table.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.TableFixture;
import io.trainyard.data.table.cell.DateOrder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextColumnsTest {
  private final TableFixture tables;

  TextColumnsTest(@TempDir Path folder) {
    this.tables = new TableFixture(folder);
  }

  private static String lines(String header, int rows, IntFunction<String> row) {
    return header
        + IntStream.range(0, rows).mapToObj(row).collect(Collectors.joining("\n", "", "\n"));
  }

  /** Letters that differ for each number. */
  private static String word(int number) {
    return "w" + (char) ('a' + number % 26) + (char) ('a' + number / 26 % 26);
  }

  private static String sentence(int number) {
    return "The parcel " + word(number) + " came" + " very".repeat(number % 4) + " late";
  }

  private static String label(int row) {
    return row % 2 == 0 ? "good" : "bad";
  }

  private static TablePreparation preparation(ParsedDataset table) {
    return (TablePreparation) Objects.requireNonNull(table.preparation());
  }

  private List<String> textColumns(String table, String... options) throws IOException {
    try (ParsedDataset read = tables.read(table, options)) {
      return preparation(read).texts().stream().map(TextColumn::name).toList();
    }
  }

  private static String besideANumber(String template) {
    return lines(
        "c,size,label\n",
        40,
        i ->
            Csv.line(List.of(template.formatted(word(i)), i % 7 + ".5", label(i))).stripTrailing());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "It broke after %s days, sadly.",
        "Die Lieferung %s kam leider zu spät",
        "Посылка %s пришла очень поздно",
        "这个产品质量很好我很喜欢%s",
        "配達がとても遅かったです%s",
        "배송이 너무 늦게 왔어요 %s",
        "สินค้ามาถึงช้ามากและกล่องก็เสียหาย%s",
        "وصل الطرد متأخرا جدا اليوم %s",
        "STOCKS RISE AS THE BANK CUTS X%s"
      })
  void learnsFromSentencesInAnyLanguage(String template) throws IOException {
    assertThat(textColumns(besideANumber(template))).containsExactly("c");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Miller, Mrs. John (Anna X%s)",
        "ford torino %s",
        "https://example.org/a/long/way/to/%s?page=1",
        "%s@example.org",
        "AB-17 X%s 4711",
        "12 North X%s Street, Springfield",
        "山田 太郎%s"
      })
  void leavesOutNamesCodesAndLinks(String template) throws IOException {
    assertThat(textColumns(besideANumber(template))).isEmpty();
  }

  @Test
  void theUserDecidesOtherwise() throws IOException {
    assertThat(textColumns(besideANumber("X%s"), "textColumns=[\"c\"]")).containsExactly("c");
    assertThat(
            textColumns(besideANumber("It broke after %s days"), "columnUses={\"c\":\"LEFT_OUT\"}"))
        .isEmpty();
  }

  @Test
  void aFewSentencesThatRepeatAreACategory() throws IOException {
    assertThat(textColumns(lines("c,label\n", 60, i -> sentence(i % 5) + "," + label(i))))
        .isEmpty();
  }

  @Test
  void findsTheClassesBesideShortOrRepeatedTexts() throws IOException {
    assertThat(textColumns(lines("a,b\n", 40, i -> "play " + word(i) + "," + label(i))))
        .containsExactly("a");
    assertThat(textColumns(lines("a,b\n", 200, i -> label(i) + "," + sentence(i % 40))))
        .containsExactly("b");
    assertThat(textColumns(lines("a,b\n", 300, i -> sentence(i) + "," + i % 30)))
        .containsExactly("a");
  }

  @Test
  void saysHowToLearnFromAColumnOfNames() {
    assertThatThrownBy(
            () -> tables.read(lines("a,label\n", 40, i -> "X" + word(i) + "," + label(i))))
        .hasMessageContaining("no column to learn from")
        .hasMessageContaining("--column NAME=text");
  }

  @Test
  void refusesTooManyTextsOnlyIfTheUserAsksForThem() throws IOException {
    String table =
        lines("a,b,c,d,e,f,g,h,i,label\n", 30, i -> (sentence(i) + ",").repeat(9) + label(i));

    assertThat(String.join("", textColumns(table))).isEqualTo("abcdefgh");
    assertThat(String.join("", textColumns(table, "textColumns=[9]"))).isEqualTo("abcdefgi");
    assertThatThrownBy(() -> tables.read(table, "textColumns=[1,2,3,4,5,6,7,8,9]"))
        .hasMessageContaining("9 columns of texts, but at most 8");
  }

  @Test
  void keepsStrayQuotesOfAFileWithTabsAndNoHeader() throws IOException {
    List<String> texts =
        IntStream.range(0, 2000)
            .mapToObj(i -> (i > 1500 && i % 7 == 0 ? "\"" : "") + sentence(i))
            .toList();

    try (ParsedDataset table = tables.read(lines("", 2000, i -> label(i) + "\t" + texts.get(i)))) {
      assertThat(TableFixture.texts(table.training())).isEqualTo(texts);
    }
  }

  @Test
  void readsQuotedLineBreaksOfAFileWithTabs() throws IOException {
    try (ParsedDataset table =
        tables.read(lines("", 30, i -> label(i) + "\t\"" + sentence(i) + "\nand wet\""))) {
      assertThat(TableFixture.texts(table.training()))
          .hasSize(30)
          .startsWith(sentence(0) + "\nand wet");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\t"})
  void readsAFileWithTabsInWhichEachRowQuotesASeparator(String separator) throws IOException {
    IntFunction<String> text = i -> sentence(i) + separator + "and wet";
    String table =
        lines("size\tc\tlabel\n", 30, i -> i % 7 + ".5\t\"" + text.apply(i) + "\"\t" + label(i));

    try (ParsedDataset read = tables.read(table)) {
      assertThat(TableFixture.texts(read.training())).hasSize(30).startsWith(text.apply(0));
    }
  }

  @Test
  void saysHowManyTextsWereCutOrEmpty() throws IOException {
    String table =
        lines(
            "review,stars\n",
            30,
            i -> (i < 2 ? "" : i == 9 ? "so süß ".repeat(2000) : sentence(i)) + "," + (1 + i % 5));

    try (ParsedDataset read = tables.read(table, "label=stars")) {
      assertThat(read.warnings())
          .containsExactly(
              "In column review, 1 of 30 texts were cut to their first 4096 bytes.",
              "In column review, 2 of 30 texts are empty.");
      assertThat(TableFixture.column(read, "review").hasTexts()).isTrue();
    }
  }

  @Test
  void oneLongTextAmongThousandsDoesNotWidenAllItems() throws IOException {
    String table =
        lines("a,label\n", 2000, i -> sentence(i).repeat(i == 9 ? 200 : 1) + "," + label(i));

    try (ParsedDataset read = tables.read(table)) {
      assertThat(preparation(read).texts().get(0).bytes()).isEqualTo(256);
    }
  }

  @Test
  void predictionsGetTheItemsOfTheImport() throws IOException {
    List<String> parts =
        List.of(
            " and", " it", ", then", " \"so\"", "\nnext", "; é", " 中文", " 😀", "\0", " the end.");
    Random random = new Random(3);
    for (int round = 0; round < 20; round++) {
      IntFunction<String> text =
          row ->
              sentence(row)
                  + random
                      .ints(random.nextInt(row == 5 ? 2000 : 9), 0, parts.size() - 2)
                      .mapToObj(parts::get)
                      .collect(Collectors.joining())
                  + parts.get(row == 7 ? 8 : 9);
      String table =
          lines(
              "a,size,b,label\n",
              20,
              i -> Csv.line(List.of(text.apply(i), i % 7 + ".5", text.apply(i), label(i))).strip());

      try (ParsedDataset read = tables.read(table)) {
        assertThat(preparation(read).texts()).hasSize(2);
        assertThat(predicted(table, preparation(read)))
            .hasSize(20)
            .usingRecursiveComparison()
            .isEqualTo(TableFixture.contents(read.training()));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "review\n", "text\n"})
  void eachLineOfAFileWithOneColumnIsAText(String header) throws IOException {
    List<String> texts =
        List.of("Thanks", "Well, it came too late.", "total", "Note: all was fine.");

    try (ParsedDataset read =
        tables.read(lines("review,label\n", 30, i -> sentence(i) + "," + label(i)))) {
      assertThat(predicted(header + String.join("\n", texts), preparation(read)))
          .extracting(item -> item.texts().get(0))
          .isEqualTo(texts);
    }
  }

  @Test
  void saysWhichNewTextsAreEmptyOrCut() throws IOException {
    try (ParsedDataset read =
        tables.read(lines("review,label\n", 30, i -> sentence(i) + "," + label(i)))) {
      PredictionRowPreparer preparer = new PredictionRowPreparer(preparation(read));

      assertThat(preparer.encode(Map.of("Review", " ")).texts()).containsExactly("");
      assertThat(preparer.encode(Map.of("review", "中".repeat(99))).texts())
          .containsExactly("中".repeat(85));
      assertThat(preparer.notes())
          .containsExactly(
              "Column review has no text.",
              "Of a long text in column review, only the first 256 bytes are read.");
    }
  }

  private List<ItemContent> predicted(String table, TablePreparation model) throws IOException {
    List<ItemContent> items = new ArrayList<>();
    try (TableRows rows = TableRows.open(tables.file("new.csv", table), tables.folder(), model)) {
      PredictionRowPreparer preparer = rows.preparer(model, DateOrder.AS_TRAINED);
      for (var row = rows.next(); row.isPresent(); row = rows.next()) {
        items.add(preparer.encode(row.get()));
      }
    }
    return items;
  }
}
