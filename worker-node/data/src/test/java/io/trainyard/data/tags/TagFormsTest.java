package io.trainyard.data.tags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The same tags in the forms of different tools. */
class TagFormsTest {
  private static final List<String> TAGS = List.of("broken", "late", "rude");
  private static final int ITEMS = 160;

  @TempDir Path folder;

  private static List<String> tagsOf(int item) {
    return IntStream.range(0, 3).filter(tag -> (item >> tag & 1) == 1).mapToObj(TAGS::get).toList();
  }

  private static String flags(int item, String set, String unset) {
    return TAGS.stream()
        .map(tag -> tagsOf(item).contains(tag) ? set : unset)
        .collect(Collectors.joining(","));
  }

  private static String quoted(String cell) {
    return '"' + cell.replace("\"", "\"\"") + '"';
  }

  /** The column size says nothing about the tags. */
  private DatasetFile table(String columns, IntFunction<Stream<String>> cells) throws IOException {
    String rows =
        IntStream.range(0, ITEMS)
            .boxed()
            .flatMap(i ->
                cells
                    .apply(i)
                    .map(
                        own -> (new Random(i * 7919L).nextInt(1_000_000) + 0.5) + "," + own + "\n"))
            .collect(Collectors.joining());
    return DatasetFile.of(
        Files.writeString(Files.createTempFile(folder, "in", ""), "size," + columns + "\n" + rows),
        "a.csv");
  }

  private ParsedDataset read(DatasetFile table, Optional<DatasetFile> test, String... options)
      throws IOException {
    Map<String, String> fields = new HashMap<>(Map.of("predict", "tags"));
    Stream.of(options)
        .map(option -> option.split("=", 2))
        .forEach(pair -> fields.put(pair[0], pair[1]));
    return DataKinds.read(
        new Upload(
            Upload.SentAs.TABLE,
            table,
            test,
            UploadOptions.of(fields),
            folder,
            new StagingLimits(1 << 28, () -> {})));
  }

  private ParsedDataset read(String columns, IntFunction<String> cells, String... options)
      throws IOException {
    return read(table(columns, i -> Stream.of(cells.apply(i))), Optional.empty(), options);
  }

  private static void assertHasTheTags(ParsedDataset dataset) throws IOException {
    assertThat(dataset.balance().names()).hasSize(3);
    assertThat(dataset.training().items()).isEqualTo(ITEMS);
    for (int item = 0; item < ITEMS; item++) {
      assertThat(TagLabel.textOf(TAGS, dataset.training().labelValues(item)))
          .isEqualTo(String.join("|", tagsOf(item)));
    }
    assertThat(dataset.columns()).containsExactly("size");
  }

  private static List<String> codes(ParsedDataset dataset) {
    return dataset.arrangement().warnings().stream().map(DataWarning::code).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '~',
      value = {
        "~~#~ ~#~~",
        "<#><#>",
        "c(\"#\", \"#\")",
        "{\"choices\": [\"#\", \"#\"]}",
        "[{\"taxonomy\": [[\"#\"], [\"#\"]]}]",
        "[{'id': 1, 'name': '#'}, {'id': 2, 'name': '#'}]",
        "{'none': False, '#': True, '#': 1.0}"
      })
  void inOneCell(String before, String between, String after) throws IOException {
    ParsedDataset dataset =
        read(
            "topic",
            i -> i % 8 == 0 ? "" : quoted(before + String.join(between, tagsOf(i)) + after));

    assertHasTheTags(dataset);
    assertThat(dataset.balance().names()).isEqualTo(TAGS);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 0",
    "1.0, 0.0",
    "1E+00, 0E+00",
    "x, ''",
    "True, False",
    "WAHR, FALSCH",
    "yes, no"
  })
  void inAColumnForEach(String set, String unset) throws IOException {
    assertHasTheTags(read(String.join(",", TAGS), i -> flags(i, set, unset)));
  }

  @Test
  void theUserCanNameTheColumnsAndATestTableHasThemToo() throws IOException {
    DatasetFile table =
        table(
            "smoker," + String.join(",", TAGS),
            i -> Stream.of(i % 3 % 2 + "," + flags(i, "1", "0")));

    assertThat(read(table, Optional.empty()).balance().names()).contains("smoker");
    ParsedDataset dataset = read(table, Optional.of(table), "label=broken, late,rude");

    assertThat(dataset.balance().names()).isEqualTo(TAGS);
    assertThat(dataset.columns()).containsExactly("size", "smoker");
    assertThat(dataset.test().orElseThrow().labelValues(5)).containsExactly(1, 0, 1);
  }

  @ParameterizedTest
  @CsvSource({"1, 0, ', '", "1., 0., ' '"})
  void asAVector(String set, String unset, String between) throws IOException {
    ParsedDataset dataset =
        read("labels", i -> quoted("[" + flags(i, set, unset).replace(",", between) + "]"));

    assertHasTheTags(dataset);
    assertThat(dataset.balance().names()).containsExactly("0", "1", "2");
  }

  @Test
  void listsOfTheNumbers0And1AreNoVectors() throws IOException {
    ParsedDataset dataset = read("labels", i -> List.of("[0]", "[1]", "\"[0, 1]\"").get(i % 3));

    assertThat(dataset.training().labelValues(2)).containsExactly(1, 1);
  }

  @Test
  void inARowForEachUnlessTheUserNamesASeparator() throws IOException {
    DatasetFile table =
        table(
            "tag_id,tag",
            i ->
                i % 8 == 0
                    ? Stream.of(",")
                    : tagsOf(i).stream().map(tag -> TAGS.indexOf(tag) + "," + tag));

    ParsedDataset dataset = read(table, Optional.empty());

    assertHasTheTags(dataset);
    assertThat(codes(dataset)).contains("TAGS_IN_ROWS");
    assertThat(read(table, Optional.empty(), "tagSeparator=|").items()).isEqualTo(260);
  }

  @Test
  void anotherMarkIsProposedAndCanBeNamed() throws IOException {
    ParsedDataset unsplit = read("tags", i -> String.join("/", tagsOf(i)));

    assertThat(unsplit.arrangement().warnings())
        .extracting(DataWarning::options)
        .contains(Map.of("tagSeparator", "/"));
    assertHasTheTags(read("tags", i -> String.join("/", tagsOf(i)), "tagSeparator=/"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "very good/good/very bad/bad",
        "Low/Medium Low/Medium/Medium High/High",
        "Science Fiction/Science/Fiction/Crime/Crime Fiction",
        "red apple/green apple/red pear/green pear",
        "science fiction/drama/science fiction, drama"
      })
  void blanksWithinTagsStay(String cells) {
    assertThat(new TagSurvey("tags", List.of(cells.split("/", -1)), null).label().separator())
        .isNotEqualTo(" ");
  }

  @Test
  void aColumnThatGivesOneTagAwayIsWarnedOf() throws IOException {
    ParsedDataset leaking =
        read(
            "refund,tags",
            i -> (tagsOf(i).contains("late") ? "paid," : "none,") + String.join("|", tagsOf(i)));
    ParsedDataset honest =
        read("refund,tags", i -> (i % 3 == 0 ? "paid," : "none,") + String.join("|", tagsOf(i)));

    assertThat(leaking.warnings())
        .anyMatch(warning ->
            warning.contains(
                "refund alone gives the label away: for example, paid goes with late"));
    assertThat(codes(honest)).doesNotContain("LABEL_GIVEN_AWAY");
  }

  @Test
  void rowsOfOnePatientStayTogether() throws IOException {
    ParsedDataset dataset =
        read("patient_id,tags", i -> "P" + i / 4 + "," + String.join("|", tagsOf(i)));

    SplitAssignment splits = dataset.arrangement().splits();
    assertThat(IntStream.range(0, ITEMS))
        .allMatch(i -> splits.splitOf(i) == splits.splitOf(i - i % 4));
  }

  @Test
  void anyCellGivesCleanTags() {
    Random random = new Random(1);
    List<String> parts =
        List.of(
            "{", "}", "[", "]", "\"a\":", "'", "\"", ",", " ", "<", ">", "c(", ")", "0", "1",
            "name");
    for (int i = 0; i < 5000; i++) {
      String cell =
          random
              .ints(random.nextInt(9), 0, parts.size())
              .mapToObj(parts::get)
              .collect(Collectors.joining());
      assertThat(TagCells.parse(cell, List.of("", " ", ",").get(i % 3)))
          .doesNotHaveDuplicates()
          .allMatch(tag -> !tag.isBlank() && tag.equals(tag.strip()));
    }
  }

  @Test
  void rowsWithIdsOfTheirOwnAreJoinedOnlyIfAnotherIdDecidesTheirCells() throws IOException {
    int[] id = {0};
    Function<Integer, IntFunction<Stream<String>>> rows =
        posts -> i -> tagsOf(i).stream().map(tag -> id[0]++ + "," + i % posts + "," + tag);

    assertThat(read(table("id,post_id,tag", rows.apply(ITEMS)), Optional.empty()).items())
        .isEqualTo(140);
    assertThat(read(table("id,shop_id,tag", rows.apply(7)), Optional.empty()).items())
        .isEqualTo(240);
  }

  @Test
  void aNamedColumnWithAnotherCellThanAFlagIsRefusedWithIt() {
    assertThatThrownBy(() ->
            read(
                "late,rude",
                i -> i % 2 + (i == 5 ? ",about 0" : "," + i / 2 % 2),
                "label=late,rude"))
        .hasMessageEndingWith("but rude has \"about 0\".");
  }

  @Test
  void aColumnThatIsLeftOutKeepsNoRowsApart() throws IOException {
    DatasetFile table =
        table(
            "time,tag",
            i -> tagsOf(i).stream().map(tag -> tag.length() + tag.charAt(0) + "," + tag));

    assertThat(read(table, Optional.empty(), "columnUses={\"time\":\"LEFT_OUT\"}").items())
        .isEqualTo(140);
  }
}
