package io.trainyard.data.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TaggedTablesTest {
  private static final String TAGS = "predict=tags";
  private static final List<String> CELLS = List.of("red", "red|big", "", "big");

  private final TableFixture tables;

  TaggedTablesTest(@TempDir Path folder) {
    tables = new TableFixture(folder);
  }

  private static String rows(int count, IntFunction<String> row) {
    return IntStream.range(0, count).mapToObj(row).collect(Collectors.joining("\n", "", "\n"));
  }

  private static String table(int count, IntFunction<String> cell) {
    return "x,z,kinds\n"
        + rows(
            count, i -> (i * 37 % 101) + ".5," + (i * 53 % 89) + ".25,\"" + cell.apply(i) + "\"");
  }

  private static List<String> labels(ParsedDataset dataset, IndexedItems items) throws IOException {
    List<String> labels = new ArrayList<>();
    for (int i = 0; i < items.items(); i++) {
      labels.add(TagLabel.textOf(dataset.balance().names(), items.labelValues(i)));
    }
    return labels;
  }

  @ParameterizedTest
  @ValueSource(strings = {"|", " ; ", ", "})
  void eachRowHasItsTagsOrNone(String mark) throws IOException {
    try (ParsedDataset dataset =
        tables.read(table(200, i -> CELLS.get(i % 4).replace("|", mark)), TAGS)) {
      assertThat(labels(dataset, dataset.training()))
          .hasSize(200)
          .startsWith("red", "big|red", "", "big");
      assertThat(dataset.balance().counts())
          .containsExactly(new ClassCount("big", 100, 0), new ClassCount("red", 100, 0));
      assertThat(dataset.rows()).extracting(ItemSample::label).startsWith("red", "red|big", "");
      assertThat(dataset.warnings()).isEmpty();
      assertThat(
              TagLabel.of(
                  InventedExamples.of(
                      (TablePreparation) Objects.requireNonNull(dataset.preparation()))))
          .isEqualTo(new TagLabel("kinds", mark.strip()));
    }
  }

  @Test
  void testItemsAreCountedOnce() throws IOException {
    DatasetFile test = tables.file("test.csv", table(3, i -> "red|big|new"));
    DatasetFile training = tables.file("train.csv", table(40, i -> CELLS.get(i % 4)));
    try (ParsedDataset dataset = tables.read(training, Optional.of(test), TAGS, "split=time")) {
      assertThat(dataset.testItems()).isEqualTo(3);
      assertThat(labels(dataset, dataset.test().orElseThrow())).containsOnly("big|new|red");
      assertThat(dataset.warnings()).contains(ImportNote.RARE_TAGS.sentence(5, "new"));
    }
  }

  @Test
  void aLastTextWithoutTagsIsNoFootnote() throws IOException {
    String text =
        "text,tags\n"
            + rows(39, i -> "This is the text with number " + i + ".," + CELLS.get(i % 4));
    try (ParsedDataset dataset = tables.read(text, TAGS)) {
      assertThat(dataset.items()).isEqualTo(39);
    }
  }

  @Test
  void jsonLinesHaveLists() throws IOException {
    String lines =
        rows(
            20,
            i ->
                "{\"x\":"
                    + i * 7 % 11
                    + ",\"labels\":"
                    + List.of("[]", "[2,10]", "[10]").get(i % 3)
                    + "}");
    try (ParsedDataset dataset =
        tables.read(tables.file("a.jsonl", lines), Optional.empty(), TAGS)) {
      assertThat(labels(dataset, dataset.training())).hasSize(20).startsWith("", "2|10", "10");
    }
  }

  /** PyArrow wrote the files, with both versions of pages and two row groups. */
  @ParameterizedTest
  @ValueSource(strings = {"lists-v1.parquet", "lists-v2.parquet"})
  void parquetHasLists(String name) throws IOException {
    UploadOptions options = UploadOptions.of(Map.of("predict", "tags", "label", "kinds"));
    try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream(name));
        ParsedDataset dataset =
            DataKinds.read(
                new Upload(
                    Upload.SentAs.TABLE,
                    tables.file(name, in.readAllBytes()),
                    Optional.empty(),
                    options,
                    tables.folder(),
                    TableFixture.limits()))) {
      String[] half = {"big, old|red", "", "", "red", "big, old|red", "big, old"};
      assertThat(labels(dataset, dataset.training())).hasSize(12).startsWith(half).endsWith(half);
      assertThat(dataset.warnings()).contains(ImportNote.COLUMNS_UNREAD.sentence("vector"));
    }
  }

  @Test
  void withoutTheOptionTagsAreOffered() throws IOException {
    try (ParsedDataset dataset = tables.read(table(40, i -> CELLS.get(i % 4)))) {
      assertThat(dataset.balance().names()).hasSize(3);
      assertThat(dataset.warnings())
          .contains(ImportNote.LOOKS_LIKE_TAGS.sentence("kinds", "red|big"));
    }
    String varied = table(100, i -> "t" + i % 11 + "|t" + i % 13);
    assertThatThrownBy(() -> tables.read(varied)).hasMessageContaining("--predict tags");
    assertThatThrownBy(() -> tables.read(varied, "label=kinds"))
        .hasMessageContaining("--predict tags");
  }

  @Test
  void tooManyOrTooFewTagsAreRefused() {
    assertThatThrownBy(() -> tables.read(table(1001, i -> "t" + i), TAGS, "label=kinds"))
        .hasMessageContaining("more than 1000 different tags");
    assertThatThrownBy(() -> tables.read(table(20, i -> i < 9 ? "a" : ""), TAGS, "label=kinds"))
        .hasMessageContaining("fewer than two");
    assertThatThrownBy(() -> tables.read(table(20, i -> "t" + i % 2), TAGS))
        .hasMessageContaining("Which column has the tags?");
  }

  @Test
  void spellingsAreOneTagOnlyOnRequest() throws IOException {
    String text = table(60, i -> List.of("red", "Red", "big|red|Red").get(i % 3));
    try (ParsedDataset apart = tables.read(text, TAGS, "label=kinds");
        ParsedDataset merged = tables.read(text, TAGS, "label=kinds", "mergeClasses=true")) {
      assertThat(apart.warnings())
          .containsExactly(ImportNote.SIMILAR_CLASSES.sentence("Red / red"));
      assertThat(merged.balance().counts())
          .containsExactly(new ClassCount("big", 20, 0), new ClassCount("red", 60, 0));
    }
  }
}
