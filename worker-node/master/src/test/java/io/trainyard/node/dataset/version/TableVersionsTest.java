package io.trainyard.node.dataset.version;

import static io.trainyard.contract.error.ErrorCode.INVALID_DATASET;
import static io.trainyard.contract.error.ErrorCode.INVALID_REQUEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.Addition;
import io.trainyard.contract.dataset.Correction;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.VersionChanges;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.node.dataset.VersionsFixture;
import io.trainyard.node.dataset.stored.StoredItems;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TableVersionsTest extends VersionsFixture {
  @Test
  void convertsOrRefusesTheUnitsOfNewLabels() throws IOException {
    store(text("n.csv", table(90, row -> row * 7 % 90 + ".25 kg")), Map.of("predict", "number"));

    StoredItems second =
        change(correct(line(2, "label", "3500 g")), text("m.csv", "x,y,label\n1,2,0.04 t\n"));

    assertThat(labels(second)).containsEntry("2", "3.5").containsEntry("m.csv2", "40.0");
    assertRefused(
        INVALID_REQUEST,
        "cannot be converted to kg",
        () -> change(add(), text("l.csv", "x,y,label\n3,2,9 l\n")));
  }

  @Test
  void correctsConfirmsAndLeavesOutRowsByTheirLine() throws IOException {
    Map<String, String> expected = labels(storeAnimals());
    expected.put("2", "cat");
    expected.remove("4");

    StoredItems second =
        change(
            correct(line(2, "label", " Cat"), line(3, "confirm", null), line(4, "leaveOut", null)));

    assertThat(labels(second)).isEqualTo(expected);
    assertThat(changes()).isEqualTo(new VersionChanges(1, 1, 1, 0, 0, Map.of(), null));
    second.forEachOrigin((at, origin) -> {
      assertThat(second.history().confirmedAt(at)).isEqualTo(origin.line() <= 3);
      assertThat(origin.cells()).endsWith(second.label(at));
    });
  }

  @Test
  void renamesAndMergesClasses() throws IOException {
    storeAnimals();

    StoredItems second = change(rename(Map.of("ant", "zebra", "cat", "bee")));

    assertThat(second.manifest().labels()).containsExactly("zebra", "bee");
    assertThat(Objects.requireNonNull(second.manifest().version()).classMap())
        .containsExactly(0, 1, 1);
    assertThat(labels(second)).containsEntry("2", "zebra").containsEntry("4", "bee");
  }

  @Test
  void addsOnlyTheNewRowsOfATableThatHasGrown() throws IOException {
    storeAnimals();
    change(correct(line(2, "label", "cat")));
    String grown =
        table(
            95,
            row ->
                row == 94
                    ? "NA"
                    : row == 93
                        ? ""
                        : row > 90 ? "dog" : List.of("ant", "bee", "cat").get(row % 3));

    StoredItems third = change(add(), text("more.csv", grown));

    assertThat(changes()).isEqualTo(new VersionChanges(0, 0, 0, 3, 90, Map.of(), null));
    assertThat(labels(third))
        .containsEntry("2", "cat")
        .containsEntry("more.csv92", "ant")
        .containsEntry("more.csv94", "dog");
    assertThat(notes)
        .containsExactly(
            ImportNote.ADDED_WITHOUT_LABEL.sentence(2),
            "New classes: dog.",
            ImportNote.ADDED_COPIES_DIFFER.sentence(1));
    assertRefused(
        INVALID_REQUEST, "no item from line 92", () -> change(correct(line(92, "confirm", null))));
  }

  @Test
  void addsChosenRowsAndCells() throws IOException {
    StoredItems first = storeAnimals();

    StoredItems second =
        change(
            add(
                part(0, "2", "bee"),
                new Addition(null, null, Map.of("x", "5", "y", "6", "label", "cat"), null, null)),
            text("new.csv", "y,x\n1,2\n3,4\n"));

    assertThat(labels(second))
        .hasSize(92)
        .containsEntry("new.csv3", "bee")
        .containsEntry("", "cat");
    assertThat(second.manifest().test()).isEqualTo(first.manifest().test());
  }

  @Test
  void changesNumbers() throws IOException {
    store(text("n.csv", table(90, row -> row * 7 % 90 + ".25")), Map.of("predict", "number"));

    StoredItems second =
        change(
            new VersionRequest(List.of(line(2, "label", "3,5")), null, null, null, null),
            text("m.csv", "x,y,label\n1,2,1e4\n"));

    assertThat(labels(second))
        .containsEntry("2", "3.5")
        .containsEntry("3", "7.25")
        .containsEntry("m.csv2", "10000.0");
    assertThat(notes).singleElement().asString().startsWith("Column label has 10000, far outside");
    assertRefused(
        INVALID_REQUEST, "must be a number", () -> change(correct(line(2, "label", "many"))));
    assertRefused(
        INVALID_REQUEST, "has no classes", () -> change(rename(Map.of("label", "price"))));
  }

  @Test
  void learnsTheRangeOfAddedLabels() throws IOException {
    StoredItems first = store(text("n.csv", table(90, row -> row + ".5")), Map.of());

    StoredItems second = change(add(), text("m.csv", table(30, row -> 1000 + row + ".5")));

    NumberLabel.Targets scale = targets(second);
    assertThat(scale.valueOf(scale.targetOf(1029.5))).isCloseTo(1029.5, Offset.offset(1e-6));
    assertThat(targets(first).highest()).isLessThan(90);
    assertThat(targets(change(correct(line(2, "label", "50"))))).isEqualTo(scale);
  }

  private static NumberLabel.Targets targets(StoredItems items) {
    return Objects.requireNonNull(NumberLabel.of(items.manifest().preparation())).targets();
  }

  @Test
  void anAddedRowWithAGapGetsNoNoteAboutARange() throws IOException {
    store(text("n.csv", table(90, row -> row * 7 % 90 + ".25")), Map.of("predict", "number"));

    change(correct(line(2, "label", "3.5")), text("m.csv", "x,y,label\n,2,40\n"));

    assertThat(notes).singleElement().asString().startsWith("Column x has no value");
  }

  @Test
  void changesTagsAlsoWhenTheyNeedAnotherByte() throws IOException {
    store(
        text("t.csv", table(96, row -> "t" + row % 8 + "|t" + (row + 1) % 8)),
        Map.of("predict", "tags"));

    StoredItems second = change(correct(line(2, "label", "new|t3"), line(3, "label", "")));
    StoredItems third = change(rename(Map.of("t3", "t2")));

    assertThat(labels(second))
        .containsEntry("2", "new|t3")
        .containsEntry("3", "")
        .containsEntry("4", "t2|t3");
    assertThat(labels(third)).containsEntry("2", "new|t2").containsEntry("4", "t2");
  }

  @Test
  void refusesWithTheReason() throws IOException {
    StoredItems first = storeAnimals();
    Correction[] allTests =
        LongStream.range(0, first.manifest().test().items())
            .mapToObj(index -> new Correction("test", index, null, null, "leaveOut", null))
            .toArray(Correction[]::new);

    assertRefused(
        INVALID_DATASET, "Nothing would change", () -> change(rename(Map.of("ant", "ant"))));
    assertRefused(INVALID_DATASET, "no test items", () -> change(correct(allTests)));
    assertRefused(
        INVALID_DATASET,
        "too few classes",
        () -> change(rename(Map.of("ant", "cat", "bee", "cat"))));
    assertRefused(
        INVALID_DATASET, "no column y", () -> change(add(), text("m.csv", "x,label\n1,ant\n")));
    assertRefused(
        INVALID_REQUEST,
        "No item of m.csv has a label",
        () -> change(add(), text("m.csv", "x,y\n1,2\n")));
    assertRefused(
        INVALID_REQUEST,
        "no item \"7\"",
        () -> change(add(part(0, "7", "ant")), text("m.csv", "x,y\n1,2\n")));
    assertRefused(INVALID_REQUEST, "no part 0", () -> change(add(part(0, null, "ant"))));
    assertRefused(INVALID_REQUEST, "no class \"cow\"", () -> change(rename(Map.of("cow", "ox"))));
    assertRefused(
        INVALID_REQUEST,
        "different corrections",
        () -> change(correct(line(2, "label", "bee"), line(2, "leaveOut", null))));
    assertRefused(INVALID_REQUEST, "not \"drop\"", () -> change(correct(line(2, "drop", null))));
    assertRefused(
        INVALID_REQUEST,
        "no item 900",
        () -> change(correct(new Correction("test", 900L, null, null, "confirm", null))));
  }

  @Test
  void addsNothingToASplitByTime() throws IOException {
    store(text("a.csv", table(90, row -> row % 2 == 0 ? "ant" : "bee")), Map.of("split", "time"));

    assertThat(change(correct(line(2, "leaveOut", null))).groups().byTime()).isTrue();
    assertRefused(
        INVALID_DATASET,
        "latest items",
        () -> change(add(), text("m.csv", "x,y,label\n1,2,ant\n")));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void itemsKeepTheirIdContentSplitAndSlotThroughRandomChanges(int seed) throws IOException {
    Random random = new Random(seed);
    StoredItems before = storeAnimals();
    List<String> names = before.manifest().labels();
    int[] strata =
        IntStream.range(0, 90).mapToObj(before::label).mapToInt(names::indexOf).toArray();
    for (int round = 0; round < 5; round++) {
      Map<Long, Correction> corrections = new HashMap<>();
      random
          .longs(8, 0, before.manifest().training().items())
          .forEach(index ->
              corrections.put(
                  index,
                  new Correction(
                      "training",
                      index,
                      null,
                      null,
                      random.nextBoolean() ? "leaveOut" : "label",
                      "c" + random.nextInt(4))));
      List<Addition> rows =
          random
              .ints(6)
              .mapToObj(x ->
                  new Addition(
                      null,
                      null,
                      Map.of("x", String.valueOf(x % 9000 / 101.0), "y", "1"),
                      null,
                      "bee"))
              .toList();
      VersionRequest request =
          new VersionRequest(List.copyOf(corrections.values()), null, rows, null, null);
      DatasetManifest once = make(versions.size(), request).orElseThrow().packed().manifest();

      StoredItems after = change(request);

      assertThat(after.manifest()).isEqualTo(once);
      assertThat(after.history().basisStrata()).isEqualTo(strata);
      assertThat(after.history().nextId()).isEqualTo(before.history().nextId() + 6);
      for (int at = 0; at < before.count(); at++) {
        Correction own = corrections.get((long) at);
        int now = after.history().positionOf(before.history().idAt(at));
        assertThat(now < 0).isEqualTo(own != null && own.action().equals("leaveOut"));
        if (now >= 0) {
          assertThat(after.label(now)).isEqualTo(own == null ? before.label(at) : own.label());
          assertThat(after.content(now)).isEqualTo(before.content(at));
          assertThat(after.place(now)).startsWith(before.place(at).substring(0, 4));
          assertThat(after.history().slotAt(now)).isEqualTo(before.history().slotAt(at));
        }
      }
      before = after;
    }
  }
}
