package io.trainyard.cli.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.cli.CommandTestCluster;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.error.ErrorCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatasetAddCommandTest {
  private static final StoreAnswer STORED =
      new StoreAnswer("stored", "d1", "iris", "upload", false, 149, 3, 1490, 1402, 1, 0.3);

  @TempDir Path folder;

  private final CommandTestCluster cluster = new CommandTestCluster();
  private final List<String> bodies = new ArrayList<>();
  private Path table = Path.of("none");

  @BeforeEach
  void write() throws IOException {
    table = Files.writeString(folder.resolve("iris.csv"), "1,a\n2,b\n");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void answers(StagedUpload staged) {
    cluster.on(
        "/api/v1/uploads",
        exchange -> {
          byte[] body = exchange.getRequestBody().readAllBytes();
          bodies.add(new String(body, StandardCharsets.ISO_8859_1));
          CommandTestCluster.json(exchange, 201, staged);
        });
    cluster.on(
        "/api/v1/uploads/" + staged.id() + "/publish",
        exchange -> {
          byte[] body = exchange.getRequestBody().readAllBytes();
          bodies.add(new String(body, StandardCharsets.UTF_8));
          CommandTestCluster.json(exchange, 201, STORED);
        });
  }

  private static StagedUpload faulty() throws IOException {
    return Json.read(Golden.answer(Route.UPLOAD_STAGE).orElseThrow(), StagedUpload.class);
  }

  private static StagedUpload good() throws IOException {
    return with(faulty().preview().tableColumns());
  }

  private static StagedUpload with(List<ColumnPreview> columns) throws IOException {
    StagedUpload staged = faulty();
    UploadPreview p = staged.preview();
    UploadPreview without =
        new UploadPreview(
            p.kind(),
            p.itemShape(),
            p.columns(),
            p.items(),
            p.testItems(),
            p.balance(),
            0,
            List.of(),
            p.warnings(),
            p.samples(),
            columns);
    return new StagedUpload(
        "staged", staged.id(), staged.name(), staged.stagedAt(), staged.expiresAt(), without);
  }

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
            "items    149 of 2 numbers, one in six becomes a test item",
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
  void sendsHowTheRowsAreSplit() throws IOException {
    answers(good());

    assertThat(cluster.run("dataset", "add", "" + table, "--group", "shop", "--split", "time"))
        .isZero();

    assertThat(bodies.get(0))
        .contains("name=\"group\"\r\n\r\nshop\r\n", "name=\"split\"\r\n\r\ntime\r\n");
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
  void sendsWhatBecomesOfSingleColumns() throws IOException {
    answers(good());

    int exit =
        cluster.run(
            "dataset",
            "add",
            "" + table,
            "--column",
            "a=b=left-out",
            "--column",
            "2=class",
            "--column",
            "age=yes-no",
            "--decimal",
            "comma",
            "--dates",
            "month-first");

    assertThat(exit).as(cluster.err()).isZero();
    assertThat(bodies.get(0))
        .contains("name=\"label\"\r\n\r\n2\r\n")
        .contains("name=\"columnUses\"\r\n\r\n{\"a=b\":\"LEFT_OUT\",\"age\":\"YES_NO\"}\r\n")
        .contains("name=\"decimalComma\"\r\n\r\ntrue\r\n")
        .contains("name=\"dayFirst\"\r\n\r\nfalse\r\n");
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
            "filled   Age (177 empty cells)",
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
        example);
  }

  @Test
  void saysThatTheSameDataHasAnotherName() {
    StoreAnswer stored =
        new StoreAnswer(
            "present", "d1", "iris", "upload", false, 149, 3, 1490, 1402, 1, 0.3, "flowers");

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
  void sendsColumnsOfTextInAFieldOfTheirOwn() throws IOException {
    Path table = Files.writeString(folder.resolve("reviews.csv"), "a,b");
    answers(good());

    assertThat(cluster.run("dataset", "add", "" + table, "--column", "a=b=text")).isZero();

    assertThat(bodies.get(0))
        .contains("name=\"textColumns\"\r\n\r\n[\"a=b\"]")
        .doesNotContain("columnUses");
  }

  @Test
  void uploadsAFolderOfPicturesAsAZipFile() throws IOException {
    Path cats = Files.createDirectories(folder.resolve("animals/cat"));
    Files.write(cats.resolve("1.png"), new byte[] {42});
    answers(good());

    assertThat(cluster.run("dataset", "add", folder + "/animals", "--resize", "28x28", "--grey"))
        .isZero();

    assertThat(bodies.get(0))
        .contains("name=\"pictures\"; filename=\"animals\"")
        .contains("name=\"resize\"\r\n\r\n28x28\r\n")
        .contains("cat/1.png");
  }

  @Test
  void findsIdxFilesInAFolderByTheirNames() throws IOException {
    for (String name :
        List.of("train-images.gz", "train-labels.gz", "t10k-images", "t10k-labels")) {
      Files.write(folder.resolve(name), new byte[] {1});
    }
    answers(good());

    assertThat(cluster.run("dataset", "add", "" + folder, "--name", "own")).isZero();

    assertThat(bodies.get(0))
        .contains("name=\"trainImages\"; filename=\"train-images.gz\"")
        .contains("name=\"testLabels\"; filename=\"t10k-labels\"");
  }

  @Test
  void combinesIdxFilesIntoOneDataset() throws IOException {
    Path images = Files.write(folder.resolve("train-images-idx3-ubyte.gz"), new byte[] {1});
    Path labels = Files.write(folder.resolve("train-labels-idx1-ubyte.gz"), new byte[] {1});
    answers(good());

    assertThat(cluster.run("dataset", "add", "--name", "own", "" + labels, "" + images)).isZero();

    assertThat(bodies.get(0))
        .contains("name=\"name\"\r\n\r\nown\r\n")
        .contains("name=\"trainImages\"; filename=\"train-images-idx3-ubyte.gz\"");
  }

  @Test
  void rejectsInvalidOptionsBeforeTheUpload() {
    String[][] wrong = {
      {"dataset", "add", "" + table, "" + table},
      {"dataset", "add", "none-1", "none-2"},
      {"dataset", "add"},
      {"dataset", "add", folder + "/none.csv"},
      {"dataset", "add", "" + table, "--resize", "28"},
      {"dataset", "add", "" + table, "--test-share", "2"},
      {"dataset", "add", "" + table, "--column", "age"},
      {"dataset", "add", "" + table, "--column", "age=prose"},
      {"dataset", "add", "" + table, "--column", "age=class", "--label", "sex"},
      {"dataset", "add", "" + table, "--decimal", "dot"},
      {"dataset", "add", "" + table, "--train-images", "" + table},
      {"dataset", "add", "--name", "own", "--train-images", "" + table},
      {"dataset", "add", "--train-images", "" + table, "--train-labels", "" + table},
    };
    for (String[] words : wrong) {
      assertThat(cluster.run(words)).as(String.join(" ", words)).isEqualTo(2);
    }
    assertThat(cluster.err())
        .contains("/none.csv\"")
        .contains("--resize must be rows x columns, such as 28x28, not \"28\".")
        .contains("--test-share must be above 0")
        .contains("--column must be NAME=USE, not \"age\".")
        .contains(
            "\"prose\" is no use of a column; there are number, yes-no, date, category, class,")
        .contains("--decimal must be comma or point, not \"dot\".")
        .contains("--name is missing.");
  }

  @Test
  void uploadsIdxFilesGivenByOptions() throws IOException {
    answers(good());
    String file = table.toString();
    String[] words = {
      "dataset", "add", "--name", "own", "--train-images", file, "--train-labels", file
    };

    assertThat(cluster.run(words)).isZero();
    String[] half = java.util.Arrays.copyOf(words, words.length + 2);
    half[words.length] = "--test-images";
    half[words.length + 1] = file;
    assertThat(cluster.run(half)).isEqualTo(2);
    assertThat(cluster.err()).contains("Give both --test-images and --test-labels, or neither.");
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
}
