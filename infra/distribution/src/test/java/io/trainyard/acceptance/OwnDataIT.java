package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.acceptance.ShellCommand.Result;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Trains on a user's own files: a table and a folder of pictures. */
@Tag("long")
class OwnDataIT {
  private final TestCluster cluster = TestCluster.shared();

  @TempDir Path folder;

  @Test
  void aTableIsPreviewedPublishedAndUsedForTraining() throws IOException {
    Path table = Files.write(folder.resolve("flowers.csv"), flowers(150));
    Files.write(
        folder.resolve("flowers.csv"),
        List.of("5.1,3.5,1.4,0.2,0.1,setosa", "5.1,3.5,1.4,0.2,0.1,setosa"),
        java.nio.file.StandardOpenOption.APPEND);

    Result added = cluster.trainyard("dataset", "add", table.toString(), "--json");
    JsonNode staged = added.json();
    assertThat(added.exitCode()).as("faulty items need a confirmation").isEqualTo(1);
    assertThat(staged.at("/preview/items").asInt()).isEqualTo(150);
    assertThat(staged.at("/preview/faults").asInt()).isEqualTo(2);
    assertThat(staged.at("/preview/firstFaults/0/line").asInt()).isEqualTo(152);
    assertThat(staged.at("/preview/firstFaults/0/why").asText()).contains("6 cells instead of 5");
    assertThat(staged.at("/preview/balance/2/name").asText()).isEqualTo("virginica");

    String id = staged.path("id").asText();
    Result unconfirmed = cluster.trainyard("dataset", "publish", id);
    assertThat(unconfirmed.exitCode()).isEqualTo(1);
    assertThat(unconfirmed.err()).contains("flowers.csv line 152 has 6 cells instead of 5");
    JsonNode stored = cluster.trainyard("dataset", "publish", id, "--yes", "--json").json();
    assertThat(stored.path("status").asText()).isEqualTo("stored");
    assertThat(stored.path("items").asInt()).isEqualTo(150);
    JsonNode repeated = cluster.trainyard("dataset", "publish", id, "--yes", "--json").json();
    assertThat(repeated.path("status").asText()).isEqualTo("present");
    assertThat(repeated.path("id")).isEqualTo(stored.path("id"));

    JsonNode run = train("mlp", "flowers", "--epochs", "40", "--batch-size", "16");
    assertThat(run.path("testAccuracy").asDouble()).isGreaterThan(0.85);
    for (String model : List.of("cnn", "lstm")) {
      Result rejected = cluster.trainyard("train", model, "--dataset", "flowers");
      assertThat(rejected.exitCode()).isEqualTo(1);
      assertThat(rejected.err())
          .contains("cannot take items of 4")
          .contains("needs")
          .doesNotContain("Exception");
    }
  }

  /**
   * A table with four numbers and one of three classes in each row. The classes overlap a little.
   */
  private static byte[] flowers(int count) {
    Random random = new Random(5);
    StringBuilder text =
        new StringBuilder("sepal_length,sepal_width,petal_length,petal_width,species\n");
    for (int i = 0; i < count; i++) {
      int species = i % 3;
      for (double mean :
          new double[] {5 + species * 0.8, 3.4 - species * 0.3, 1.5 + species * 2, species}) {
        text.append(Math.round((mean + random.nextGaussian() * 0.3) * 10) / 10.0).append(',');
      }
      text.append(List.of("setosa", "versicolor", "virginica").get(species)).append('\n');
    }
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void aTableWithWordsAndGapsNeedsNoOptionsToBeLearned() throws IOException {
    Path table = Files.write(folder.resolve("passengers.csv"), passengers(600));

    Result added = cluster.trainyard("dataset", "add", table.toString(), "--label", "survived");
    Result trained = cluster.trainyard("train", "mlp", "--dataset", "passengers");
    Result shown = cluster.trainyard("show", "last");

    assertThat(added.exitCode()).as(added.err()).isZero();
    assertThat(added.out())
        .contains("classes  2 in survived: no ")
        .contains("words    sex (male, female)")
        .contains("a run with folds learns and tests all items in turn")
        .contains("Columns left out: id (it counts the rows), name (")
        .contains("passengers is stored with the id ")
        .contains("`trainyard train --dataset passengers`");
    assertThat(cluster.trainyard("dataset", "show", "passengers").out())
        .contains(" columns to learn from", "learns and tests all in turn");
    assertThat(trained.exitCode()).as(trained.err()).isZero();
    assertThat(trained.out())
        .contains("MLP on passengers, ")
        .contains("Expect about ", "PRECISION", "Columns that matter most: sex")
        .doesNotContain("not clearly better", "never predicts");
    assertThat(shown.out()).startsWith("Expect about ").contains("0 no ");
    Path report = folder.resolve("passengers.html");
    Result threshold = cluster.trainyard("model", "threshold", "last", "0.3");
    Result reported = cluster.trainyard("report", "last", "-o", report.toString());
    assertThat(threshold.out()).as(threshold.err()).contains("from a probability of 0.3 on");
    assertThat(reported.exitCode()).as(reported.err()).isZero();
    assertThat(report)
        .content(StandardCharsets.UTF_8)
        .contains("stored threshold 0.3", "<dt>fare</dt>");
    JsonNode defaults = cluster.getJson("/api/v1/datasets/passengers/defaults");
    assertThat(defaults.at("/models/0/model").asText()).isEqualTo("MLP");
    assertThat(defaults.at("/models/1/reason").asText()).contains("needs");
  }

  /** Women and children survive more often. Every fifth age is missing. */
  private static byte[] passengers(int count) {
    Random random = new Random(7);
    StringBuilder text = new StringBuilder("id,name,sex,age,fare,survived\n");
    for (int i = 1; i <= count; i++) {
      boolean woman = random.nextInt(100) < 40;
      int age = 1 + random.nextInt(70);
      boolean survives = random.nextInt(100) < (woman || age < 12 ? 90 : 12);
      text.append(
          "%d,\"Doe, P. %s\",%s,%s,%d.%02d,%s%n"
              .formatted(
                  i,
                  Integer.toString(random.nextInt(1 << 30), 36),
                  woman ? "female" : "male",
                  i % 5 == 0 ? "" : age,
                  5 + random.nextInt(80),
                  random.nextInt(100),
                  survives ? "yes" : "no"));
    }
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void theSameDataCanHaveTwoNamesAndAnUploadCanBeChanged() throws IOException {
    Path table = Files.write(folder.resolve("blossoms.csv"), flowers(90));
    Path copy = Files.copy(table, folder.resolve("petals2.csv"));

    String upload =
        cluster
            .trainyard("dataset", "add", table.toString(), "--preview", "--json")
            .json()
            .path("id")
            .asText();
    JsonNode changed =
        TestCluster.json(
            cluster.send(
                cluster
                    .request("/api/v1/uploads/" + upload)
                    .header("Content-Type", "application/json")
                    .method(
                        "PATCH",
                        HttpRequest.BodyPublishers.ofString(
                            "{\"name\":\"third\",\"options\":{\"testShare\":\"0.3\"}}"))));
    assertThat(changed.path("id").asText()).isEqualTo(upload);
    assertThat(changed.path("name").asText()).isEqualTo("third");
    assertThat(changed.at("/preview/testItems").asInt()).isPositive();
    assertThat(cluster.trainyard("dataset", "discard", upload).exitCode()).isZero();

    assertThat(cluster.trainyard("dataset", "add", table.toString()).exitCode()).isZero();
    Result again = cluster.trainyard("dataset", "add", copy.toString());
    assertThat(again.out()).contains("Its other name petals2 works, too.");
    assertThat(cluster.trainyard("dataset", "list").out()).contains("blossoms, petals2");
    assertThat(cluster.trainyard("dataset", "rm", "blossoms").out())
        .contains("The dataset stays as petals2.");
    assertThat(cluster.trainyard("dataset", "show", "petals2", "--json").json().path("name"))
        .hasToString("\"petals2\"");
    assertThat(cluster.trainyard("dataset", "rm", "petals2").out()).contains("was removed");
    assertThat(cluster.trainyard("dataset", "show", "petals2").exitCode()).isEqualTo(1);
  }

  private JsonNode train(String model, String dataset, String... options) {
    List<String> arguments = new ArrayList<>(List.of("train", model, "--dataset", dataset));
    arguments.addAll(List.of(options));
    arguments.add("--json");
    Result result = cluster.trainyard(arguments.toArray(String[]::new));
    assertThat(result.exitCode()).as(result.err()).isZero();
    return result.lastJson();
  }

  @Test
  void aFolderOfPicturesIsUsedForTraining() throws IOException {
    Path pictures = drawShapes(60);

    Result added =
        cluster.trainyard(
            "dataset", "add", pictures.toString(), "--name", "shapes", "--test-share", "0.2");
    Result repeated =
        cluster.trainyard(
            "dataset", "add", pictures.toString(), "--name", "shapes", "--test-share", "0.2");

    assertThat(added.exitCode()).as(added.err()).isZero();
    assertThat(added.out()).contains("shapes is stored").contains("180 items");
    assertThat(repeated.out()).contains("is there already");
    JsonNode view = cluster.trainyard("dataset", "show", "shapes", "--json").json();
    assertThat(view.path("itemShape").toString()).isEqualTo("[32,32,3]");
    assertThat(view.path("labels").toString()).isEqualTo("[\"bar\",\"disc\",\"square\"]");
    assertThat(view.path("classItems").toString()).isEqualTo("[60,60,60]");
    String id = view.path("id").asText();
    assertThat(cluster.get("/api/v1/datasets/" + id + "/chunks").body())
        .contains("\"part\":\"TEST\"")
        .contains("\"copies\":1");
    assertThat(cluster.get("/api/v1/datasets/" + id + "/samples").body())
        .contains("\"png\":\"iVBOR");

    JsonNode run = train("cnn", "shapes", "--epochs", "8", "--batch-size", "16");
    assertThat(run.path("testAccuracy").asDouble()).isGreaterThan(0.8);
  }

  /** Draws shapes at random places in random colours, with one folder for each shape. */
  private Path drawShapes(int each) throws IOException {
    Path root = folder.resolve("shapes");
    Random random = new Random(11);
    for (String shape : List.of("disc", "square", "bar")) {
      Path pictures = Files.createDirectories(root.resolve(shape));
      for (int i = 0; i < each; i++) {
        ImageIO.write(picture(shape, random), "png", pictures.resolve(i + ".png").toFile());
      }
    }
    return root;
  }

  private static BufferedImage picture(String shape, Random random) {
    BufferedImage image = new BufferedImage(32, 32, BufferedImage.TYPE_INT_RGB);
    Graphics2D pen = image.createGraphics();
    pen.setColor(Color.getHSBColor(random.nextFloat(), 0.7f, 0.9f));
    int x = 2 + random.nextInt(8);
    int y = 2 + random.nextInt(8);
    switch (shape) {
      case "disc" -> pen.fillOval(x, y, 18, 18);
      case "square" -> pen.fillRect(x, y, 18, 18);
      default -> pen.fillRect(x, 2, 5, 28);
    }
    pen.dispose();
    return image;
  }

  @Test
  void invalidAndInterruptedUploadsLeaveNoData() throws IOException {
    Path zip = Files.write(folder.resolve("cut.zip"), new byte[1000]);
    Path table = Files.writeString(folder.resolve("words.csv"), "a,b\nx,y\nz,w\n");

    Result broken = cluster.trainyard("dataset", "add", zip.toString());
    Result text = cluster.trainyard("dataset", "add", table.toString());
    interruptUpload();

    assertThat(broken.exitCode()).isEqualTo(1);
    assertThat(broken.err()).contains("cut.zip is not a complete zip archive");
    assertThat(text.exitCode()).isEqualTo(1);
    assertThat(text.err()).contains("The table has only 2 rows").contains("--label");
    assertThat(cluster.get("/api/v1/uploads").body()).doesNotContain("cut").doesNotContain("words");
    assertThat(cluster.get("/api/v1/datasets").body())
        .doesNotContain("words")
        .doesNotContain("half");
  }

  private void interruptUpload() throws IOException {
    try (Socket socket = new Socket(cluster.master().getHost(), cluster.master().getPort())) {
      OutputStream out = socket.getOutputStream();
      String head =
          "POST /api/v1/uploads HTTP/1.1\r\nHost: localhost:%d\r\n%s\r\n"
              .formatted(
                  cluster.master().getPort(),
                  Files.readString(cluster.home().resolve("auth-header")).strip());
      String form =
          "Content-Type: multipart/form-data; boundary=limit\r\nContent-Length: 5000\r\n\r\n"
              + "--limit\r\nContent-Disposition: form-data; name=\"table\"; filename=\"half.csv\""
              + "\r\n\r\n1,2,a\n3,4";
      out.write((head + form).getBytes(StandardCharsets.UTF_8));
      out.flush();
    }
  }
}
