package io.trainyard.data.picture.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.kind.Item;
import io.trainyard.data.kind.ItemPreparer;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PixelTableTest extends PictureRowsFixture {
  private static final List<String> USAGE = List.of("Training", "PublicTest", "PrivateTest");

  static Stream<String> layouts() {
    return Stream.of(
        kaggle(),
        "label," + names(at -> "pixel" + (at + 1)) + "\n" + labelFirst(),
        "label," + names(at -> (at / SIDE + 1) + "x" + (at % SIDE + 1)) + "\n" + labelFirst(),
        "digit," + names(Integer::toString) + "\n" + labelFirst(),
        labelFirst(),
        lines(row -> joined(spot(row), ",") + "," + row % 3),
        "id,"
            + names(at -> "pixel" + at)
            + ",class\n"
            + lines(row -> row + "," + joined(spot(row), ".0,") + ".0," + row % 3),
        "label,"
            + names(at -> "pixel" + (PIXELS - 1 - at))
            + "\n"
            + lines(row -> row % 3 + "," + joined(reversed(spot(row)), ",")),
        "emotion,pixels\n" + lines(row -> row % 3 + "," + joined(spot(row), " ")));
  }

  private static int[] reversed(int[] values) {
    return IntStream.range(0, values.length).map(at -> values[values.length - 1 - at]).toArray();
  }

  @ParameterizedTest(name = "layout {index}")
  @MethodSource("layouts")
  void eachLayoutGivesTheSamePicturesForTrainingAndForAnswers(String table) throws IOException {
    try (ParsedDataset dataset = read(table)) {
      assertThat(dataset.training().itemShape().dimensions()).containsExactly(SIDE, SIDE);
      assertThat(dataset.balance().names()).containsExactly("0", "1", "2");
      assertThat(dataset.items()).isEqualTo(ROWS);
      assertThat(item(dataset.training(), 7)).isEqualTo(spot(7));
      assertThat(dataset.arrangement().warnings().get(0).options())
          .isEqualTo(Map.of("as", "table"));
      Answers answers = answer(preparerOf(dataset), file(table));
      assertThat(answers.items.get(7)).isEqualTo(spot(7));
      assertThat(answers.labels).hasSize(ROWS).startsWith("0", "1", "2", "0");
    }
    assertThat(answer(plainPreparer(), file(table)).items.get(7)).isEqualTo(spot(7));
  }

  @Test
  void theUsageColumnGivesTheSplitsUnlessTheyAreToBeDrawn() throws IOException {
    String table =
        "emotion,pixels,Usage\n"
            + lines(row ->
                row % 3
                    + ","
                    + joined(spot(row), " ")
                    + ","
                    + USAGE.get(row < 28 ? 0 : row < 33 ? 1 : 2));
    try (ParsedDataset given = read(table);
        ParsedDataset drawn = read(table, "split", "random")) {
      assertThat(given.training().items()).isEqualTo(28);
      assertThat(given.validation().orElseThrow().items()).isEqualTo(5);
      assertThat(item(given.test().orElseThrow(), 0)).isEqualTo(spot(33));
      assertThat(codes(given)).contains("SPLITS_FROM_COLUMN");
      assertThat(drawn.training().items()).isEqualTo(ROWS);
    }
  }

  @Test
  void aTestTableAndANumberAsTheLabelWorkAsForOtherTables() throws IOException {
    String table = "age,pixels\n" + lines(row -> (20.5 + row) + "," + joined(spot(row), " "));
    try (ParsedDataset dataset =
        read(file(table), Optional.of(file("pixels,age\n" + joined(spot(99), " ") + ",31\n")))) {
      assertThat(LabelKind.of(dataset.preparation())).isEqualTo(LabelKind.NUMBER);
      assertThat(item(dataset.test().orElseThrow(), 0)).isEqualTo(spot(99));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"counts", "noise", "walk", "wave", "dim"})
  void otherNumbersThatFillASquareStayATableWithoutANote(String kind) throws IOException {
    Random random = new Random(1);
    String rows = lines(row -> row % 3 + "," + joined(other(kind, row, random), ","));
    for (String table : List.of(rows, "label," + names(at -> "s" + at) + "\n" + rows)) {
      try (ParsedDataset dataset = read(table, "label", "1")) {
        assertThat(dataset.kind()).isNotEqualTo(DatasetManifest.IMAGE_CLASSIFICATION);
        assertThat(codes(dataset)).noneMatch(code -> code.endsWith("PICTURES"));
      }
    }
  }

  private static int[] other(String kind, int row, Random random) {
    double[] level = {60 + random.nextInt(130)};
    double phase = 7 * random.nextDouble();
    int[] spot = spot(row);
    return IntStream.range(0, PIXELS)
        .mapToDouble(at ->
            switch (kind) {
              case "counts" -> -Math.log(1 - random.nextDouble()) * 200 / (1 + at);
              case "noise" -> random.nextInt(256);
              case "walk" -> level[0] += 4 * random.nextGaussian();
              case "wave" ->
                  128 + 90 * Math.sin(phase + 2 * Math.PI * at / SIDE) + 5 * random.nextGaussian();
              default -> spot[at] / 16.0;
            })
        .mapToInt(value -> (int) Math.max(0, Math.min(255, value)))
        .toArray();
  }

  static Stream<String> doubtful() {
    return Stream.of(
        "label," + names(at -> "sensor" + at) + "\n" + labelFirst(),
        "label,weight,"
            + names(at -> "pixel" + at)
            + "\n"
            + lines(row -> row % 3 + "," + (row * row % 17 + 0.5) + "," + joined(spot(row), ",")),
        kaggle() + "1,300" + ",0".repeat(PIXELS - 1) + "\n");
  }

  @ParameterizedTest(name = "table {index}")
  @MethodSource("doubtful")
  void aTableThatWouldLoseSomethingStaysOneAndOffersPictures(String table) throws IOException {
    try (ParsedDataset guessed = read(table);
        ParsedDataset asked = read(table, "as", "pictures")) {
      assertThat(guessed.kind()).isEqualTo(DatasetManifest.TABULAR_CLASSIFICATION);
      assertThat(guessed.arrangement().warnings().get(0).options())
          .isEqualTo(Map.of("as", "pictures"));
      assertThat(asked.items()).isEqualTo(ROWS);
      assertThat(item(asked.training(), 7)).isEqualTo(spot(7));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"as|table", "columnUses|{\"pixel100\":\"LEFT_OUT\"}", "label|pixel3"})
  void optionsOfTablesKeepTheTable(String option, String value) throws IOException {
    String table =
        "label,"
            + names(at -> "pixel" + at)
            + "\n"
            + lines(row ->
                row % 3
                    + ",0,0,0,"
                    + row % 2
                    + ","
                    + joined(Arrays.copyOfRange(spot(row), 4, PIXELS), ","));
    try (ParsedDataset dataset = read(table, option, value)) {
      assertThat(dataset.kind()).isEqualTo(DatasetManifest.TABULAR_CLASSIFICATION);
    }
  }

  @Test
  void refusalsSayWhatIsMissing() {
    String unlabelled = names(at -> "pixel" + at) + "\n" + lines(row -> joined(spot(row), ","));
    assertThatThrownBy(() -> read(unlabelled)).hasMessageContaining("no column has their labels");
    assertThatThrownBy(() -> read("a,label\n1,x\n2,y\n", "as", "pictures"))
        .hasMessageContaining("No pictures were found");
    assertThatThrownBy(() -> read(kaggle(), "as", "pictures", "group", "label"))
        .hasMessageContaining("take no option group");
    assertThatThrownBy(() -> answer(plainPreparer(), file("a,b\n1,2\n")))
        .hasMessageContaining("trained on pictures");
  }

  @Test
  void aModelTakesTheRowsThatAModelOfTheTableTook() throws IOException {
    int[] spot = spot(3);
    try (ParsedDataset pictures = read(kaggle());
        ParsedDataset table = read(kaggle(), "as", "table")) {
      Map<String, @Nullable Object> row = new LinkedHashMap<>();
      for (String name :
          ((TablePreparation) Objects.requireNonNull(table.preparation())).learnedColumns()) {
        row.put(name, (double) spot[Integer.parseInt(name.substring("pixel".length()))]);
      }
      ItemPreparer preparer = preparerOf(pictures);
      assertThat(row.size()).isLessThan(PIXELS);
      assertThat(pixels(preparer.prepare(new Item.Row(row)).strictly())).isEqualTo(spot);
      assertThat(pixels(preparer.prepare(new Item.Values(new ArrayList<>(row.values()), 0))))
          .isEqualTo(spot);
      row.put("pixel120", null);
      assertThat(preparer.prepare(new Item.Row(row)).notes())
          .containsExactly("Missing pixels were filled with black: 1.");
    }
  }

  @Test
  void anyCellIsItsPixelOrAFault() throws IOException {
    Random random = new Random(5);
    List<String> forms = List.of("%d", "%d.0", "%d.5", "-%d1", "%d000", "x%d", "%d.00e+00");
    for (int round = 0; round < 20; round++) {
      int[] pixels = spot(round);
      int at = random.nextInt(PIXELS);
      pixels[at] = 1 + random.nextInt(255);
      String form = forms.get(round % forms.size());
      List<String> cells = new ArrayList<>(List.of(joined(pixels, ",").split(",", -1)));
      cells.set(at, form.formatted(pixels[at]));
      try (ParsedDataset dataset =
          read(kaggle() + "1," + String.join(",", cells) + "\n", "as", "pictures")) {
        if (form.matches("%d(\\.0.*)?")) {
          assertThat(item(dataset.training(), ROWS)).isEqualTo(pixels);
        } else {
          assertThat(dataset.firstFaults())
              .singleElement()
              .asString()
              .contains("line=" + (ROWS + 2), cells.get(at));
        }
      }
    }
  }
}
