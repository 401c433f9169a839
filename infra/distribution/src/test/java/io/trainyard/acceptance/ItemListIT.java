package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.dataset.ItemFilter;
import io.trainyard.contract.dataset.ItemList;
import io.trainyard.contract.score.Assessment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pages through a table whose label follows from its size, except in the rows 50, 150 and 250. */
class ItemListIT {
  private static final TestCluster CLUSTER = TestCluster.shared();
  private static final TrainyardClient CLIENT =
      new TrainyardClient(
          ClientConfig.of(List.of(CLUSTER.master()), CLUSTER.succeed("token").out().strip()));
  private static final String DATASET = "listed-parcels";
  private static final String MODEL = "listed-parcels-model";
  private static final int ROWS = 300;

  @BeforeAll
  static void train(@TempDir Path folder) throws IOException {
    String rows =
        IntStream.range(0, ROWS)
            .mapToObj(i ->
                "Ü-%d,%d.5,%s\n"
                    .formatted(i, i % 2 * 1000 + i, i % 2 == 0 && i % 100 != 50 ? "small" : "big"))
            .collect(Collectors.joining("", "name,size,kind\n", ""));
    Path table = Files.writeString(folder.resolve(DATASET + ".csv"), rows);
    ShellCommand.Result trained =
        CLUSTER.trainyard("train", table.toString(), "--label", "kind", "--name", MODEL, "--yes");
    assertThat(trained.exitCode()).as(trained.err()).isZero();
  }

  private static ItemList list(ItemFilter filter, int offset) {
    return CLIENT.datasets().listItems(DATASET, filter, offset, ItemList.MAX_ITEMS);
  }

  private static List<Long> lines(ItemList page) {
    return page.items().stream().map(item -> Objects.requireNonNull(item.item().line())).toList();
  }

  @Test
  void thePagesHaveEachItemOnce() {
    List<Long> all =
        IntStream.of(0, 100, 200, 300)
            .boxed()
            .flatMap(offset -> lines(list(ItemFilter.ALL, offset)).stream())
            .toList();

    assertThat(all).hasSize(ROWS).doesNotHaveDuplicates();
  }

  @Test
  void filtersByLabelAndText() {
    assertThat(list(new ItemFilter("big", null, null, null, null), 0).total()).isEqualTo(153);
    assertThat(lines(list(new ItemFilter("small", "ü-29", null, null, null), 0)))
        .containsExactlyInAnyOrder(292L, 294L, 296L, 298L, 300L);
    assertThat(list(new ItemFilter(null, ".*", null, null, null), 0).total()).isZero();
  }

  @Test
  void theMistakesBeginWithTheWrongLabels() {
    ItemList mistakes = list(new ItemFilter(null, null, MODEL, null, ItemFilter.Only.MISTAKES), 0);

    assertThat(lines(mistakes).subList(0, 3)).containsExactlyInAnyOrder(52L, 152L, 252L);
    assertThat(mistakes.items().get(0).doubtful()).isTrue();
  }

  @Test
  void aCellOfTheConfusionMatrixHasAllOfItsItems() {
    Assessment assessment = CLIENT.models().assessment(MODEL, 0, 0);

    assertThat(assessment.confusion())
        .anyMatch(cell -> cell.count() > 100)
        .allSatisfy(cell -> {
          ItemFilter filter =
              new ItemFilter(
                  assessment.classes().get(cell.actual()).name(),
                  null,
                  MODEL,
                  assessment.classes().get(cell.predicted()).name(),
                  null);
          assertThat(CLIENT.datasets().listLabels(DATASET, filter, 0, ROWS).items())
              .hasSize(cell.count())
              .allMatch(item -> item.item().label().equals(filter.label()));
        });
  }

  @Test
  void refusesWhatCannotMatch() {
    assertThatThrownBy(() -> list(new ItemFilter("huge", null, null, null, null), 0))
        .hasMessageContaining("no class \"huge\"");
    assertThatThrownBy(() -> list(new ItemFilter(null, null, null, "big", null), 0))
        .hasMessageContaining("need a model");
  }

  @Test
  void predictedNumbersAreRounded(@TempDir Path folder) throws IOException {
    Random random = new Random(1);
    String rows =
        IntStream.range(0, 100)
            .mapToObj(i ->
                "%d.5,%d\n".formatted(i * 37 % 100, 1000 * (i * 37 % 100) + random.nextInt(9000)))
            .collect(Collectors.joining("", "size,price\n", ""));
    Path table = Files.writeString(folder.resolve("listed-prices.csv"), rows);
    CLUSTER.succeed(
        "train",
        table.toString(),
        "--label",
        "price",
        "--name",
        "priced",
        "--epochs",
        "3",
        "--yes");

    ItemList page =
        CLIENT
            .datasets()
            .listItems("listed-prices", new ItemFilter(null, null, "priced", null, null), 0, 100);

    assertThat(page.items())
        .extracting(ItemList.Item::answer)
        .allMatch(text -> text != null && text.length() < 12);
  }
}
