package io.trainyard.cli.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.cli.CommandTestCluster;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.VersionAnswer;
import io.trainyard.contract.error.ErrorCode;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Previews, faults and names of an upload. */
class DatasetAddCommandTest extends DatasetAddFixture {
  @Test
  void wrapsLongLinesInATerminal() throws IOException {
    answers(good());

    assertThat(cluster.runInTerminal(80, "dataset", "add", "" + table)).as(cluster.err()).isZero();

    assertThat(cluster.out().replace("\u001b[K", "").lines())
        .allMatch(line -> line.length() <= 80)
        .endsWith("  upload; time: 0.3 s.", "Train on it with `trainyard train --dataset iris`.");
  }

  @Test
  void publishesADatasetWithoutFaultsAtOnce() throws IOException {
    answers(good());

    int exit =
        cluster.run(
            "dataset", "add", "" + table, "--label", "2", "--test-share", "0.25", "--no-header");

    assertThat(exit).as(cluster.err()).isZero();
    assertThat(cluster.lines())
        .containsExactly(
            "Starting the default local cluster ...",
            "items    149, each with 2 columns to learn from",
            "test     one item in six, which no run learns",
            "classes  3 in species: setosa 50, versicolor 50, virginica 49",
            "iris is stored with the id d1.",
            "149 items in 3 chunks, 1.5 kB uncompressed, 1.4 kB stored, one copy; source: upload;"
                + " time: 0.3 s.",
            "Train on it with `trainyard train --dataset iris`.");
    assertThat(bodies.get(0))
        .contains("name=\"name\"\r\n\r\niris\r\n")
        .contains("name=\"label\"\r\n\r\n2\r\n")
        .contains("name=\"header\"\r\n\r\nfalse\r\n")
        .contains("name=\"testShare\"\r\n\r\n0.25\r\n")
        .contains("name=\"table\"; filename=\"iris.csv\"");
  }

  @Test
  void showsFaultsAndDoesNotPublishTheDataset() throws IOException {
    answers(faulty());

    assertThat(cluster.run("dataset", "add", "" + table)).isEqualTo(1);

    assertThat(bodies).hasSize(1);
    assertThat(cluster.lines())
        .contains(
            "upload   5d0c7a91e2b64f38, \"iris\"",
            "classes  3 in species: setosa 50, versicolor 50, virginica 49",
            "faults   1:",
            "         iris.csv line 102 has 3 cells instead of 4")
        .last()
        .asString()
        .startsWith("Publish the upload without its faulty items before ")
        .contains("dataset publish 5d0c7a91e2b64f38 --yes`")
        .contains("dataset discard 5d0c7a91e2b64f38`");
  }

  @Test
  void yesOmitsFaultyItemsAndPreviewPublishesNothing() throws IOException {
    answers(faulty());
    assertThat(cluster.run("dataset", "add", "" + table, "--yes")).isZero();
    assertThat(bodies.get(1)).isEqualTo("{\"leaveOutFaults\":true}");
    assertThat(cluster.lines())
        .containsSequence("left out 1:", "         iris.csv line 102 has 3 cells instead of 4");

    bodies.clear();
    assertThat(cluster.run("dataset", "add", "" + table, "--preview", "--yes")).isZero();
    assertThat(bodies).hasSize(1);
  }

  @Test
  void listsAllColumnsInAPreviewOf80Columns() throws IOException {
    List<ColumnPreview> columns =
        List.of(
            column("Sex", ColumnUse.CATEGORY, null, 0, 2, List.of("female", "male"), "male"),
            column("Age", ColumnUse.NUMBER, null, 177, 88, List.of(), "22"),
            column("Alone", ColumnUse.YES_NO, null, 0, 2, List.of("no", "yes"), "no"),
            column(
                "Name",
                ColumnUse.LEFT_OUT,
                "Nearly every row has another text.",
                1,
                891,
                List.of("Abbing, Mr. Anthony", "Abbott, Mr. Rossmore Edward", "Abelson, Mr."),
                "Cumings, Mrs. John Bradley (Florence Briggs Thayer)"));
    answers(with(columns));

    assertThat(cluster.run("dataset", "add", "" + table, "--preview")).isZero();

    assertThat(cluster.lines())
        .contains(
            "words    Sex (female, male)",
            "yes/no   Alone",
            "gaps     Age (177 empty cells)",
            "Age     number    0.42 to 80                    177  22");
    assertThat(cluster.lines())
        .filteredOn(line -> line.startsWith("COLUMN") || line.startsWith("Name "))
        .hasSize(2)
        .allMatch(line -> line.length() <= 80);
  }

  private static ColumnPreview column(
      String name,
      ColumnUse use,
      @Nullable String reason,
      long gaps,
      int distinct,
      List<String> values,
      String example) {
    boolean number = use == ColumnUse.NUMBER;
    return new ColumnPreview(
        name,
        use,
        reason,
        gaps,
        distinct,
        values,
        number ? "0.42" : null,
        number ? "80" : null,
        example,
        null);
  }

  @Test
  void saysThatTheSameDataHasAnotherName() {
    StoreAnswer stored =
        new StoreAnswer(
            "present", "d1", "iris", "upload", false, 149, 3, 1490, 1402, 1, 0.3, "flowers", null);

    assertThat(DatasetText.stored(stored))
        .first()
        .isEqualTo("iris is there already with the id d1. Its other name flowers works, too.");
  }

  @Test
  void removesOnlyTheGivenNameIfThereAreSeveral() throws IOException {
    DatasetView one = Json.read(Golden.answer(Route.DATASET).orElseThrow(), DatasetView.class);
    cluster.on(
        "/api/v1/datasets/",
        exchange -> {
          if (exchange.getRequestMethod().equals("DELETE")) {
            bodies.add(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(204, -1);
          } else {
            CommandTestCluster.json(exchange, 200, one.withName("digits"));
          }
        });

    assertThat(cluster.run("dataset", "rm", "mnist")).isZero();
    assertThat(cluster.run("dataset", "rm", one.id())).isZero();

    assertThat(bodies).containsExactly("/api/v1/datasets/mnist", "/api/v1/datasets/" + one.id());
    assertThat(cluster.lines())
        .containsExactly(
            "The name mnist was removed. The dataset stays as digits.",
            "Dataset mnist, digits was removed.");
  }

  @Test
  void removesAllVersionsByTheirNameAndOneByItsNumber() throws IOException {
    DatasetView second =
        Json.read(Golden.answer(Route.DATASET_VERSION_ADD).orElseThrow(), VersionAnswer.class)
            .dataset();
    cluster.on(
        "/api/v1/datasets/",
        exchange -> {
          if (exchange.getRequestMethod().equals("DELETE")) {
            bodies.add(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(204, -1);
          } else {
            CommandTestCluster.json(exchange, 200, second);
          }
        });

    assertThat(cluster.run("dataset", "rm", "digits")).isZero();
    assertThat(cluster.run("dataset", "rm", "digits@2")).isZero();

    assertThat(bodies)
        .containsExactly("/api/v1/datasets/digits", "/api/v1/datasets/" + second.id());
    assertThat(cluster.lines())
        .containsExactly(
            "Dataset digits with all its versions was removed.", "Dataset digits@2 was removed.");
  }

  @Test
  void printsWhyTheMasterRejectsTheUpload() {
    cluster.refusing("/api/v1/uploads", ErrorCode.INVALID_DATASET, "words.csv holds no line.");

    assertThat(cluster.run("dataset", "add", "" + table)).isEqualTo(1);
    assertThat(cluster.err()).contains("words.csv holds no line.");
  }

  @Test
  void discardsAnUpload() {
    cluster.on("/api/v1/uploads/5d0c", exchange -> exchange.sendResponseHeaders(204, -1));

    assertThat(cluster.run("dataset", "discard", "5d0c")).isZero();
    assertThat(cluster.lines()).containsExactly("Upload 5d0c was discarded.");
  }

  @Test
  void countsColumnsAndTellsNotesFromWarningsAndSaysThatFoldsTestAll() throws IOException {
    String list = ImportNote.READ_AS_LISTS.sentence("extras", "wifi");
    String loss = ImportNote.ROW_WITHOUT_CLASS.sentence();
    ObjectNode upload = (ObjectNode) Json.tree(Json.bytes(good()));
    ObjectNode preview = upload.withObjectProperty("preview").put("foldsLearnAll", true);
    preview.putArray("itemShape").add(301);
    preview.putArray("warnings").add(list).add(loss);
    answers(Json.read(Json.bytes(upload), StagedUpload.class));

    assertThat(cluster.run("dataset", "add", "" + table)).as(cluster.err()).isZero();

    assertThat(cluster.lines())
        .contains(
            "items    149, each with 2 columns to learn from",
            "test     a run with folds learns and tests all items in turn; other runs test on one in six",
            "note     " + list,
            "warning  " + loss);
  }

  @Test
  void tagsAreNotCalledClasses() throws IOException {
    ObjectNode upload = (ObjectNode) Json.tree(Json.bytes(good()));
    ObjectNode preview = upload.withObjectProperty("preview");
    preview.putObject("tagLabel").put("column", "species").put("separator", "|");
    answers(Json.read(Json.bytes(upload), StagedUpload.class));
    ObjectNode view = (ObjectNode) Json.tree(Golden.answer(Route.DATASET).orElseThrow());
    view.putObject("tagLabel").put("column", "species").put("separator", "|");
    cluster.on("/api/v1/datasets/tagged", Json.read(Json.bytes(view), DatasetView.class));

    assertThat(cluster.run("dataset", "add", "" + table)).as(cluster.err()).isZero();
    assertThat(cluster.run("dataset", "show", "tagged")).as(cluster.err()).isZero();

    assertThat(cluster.lines())
        .contains("tags     3 in species: setosa 50, versicolor 50, virginica 49")
        .anyMatch(line -> line.startsWith("items ") && line.endsWith("; 10 tags"));
  }
}
