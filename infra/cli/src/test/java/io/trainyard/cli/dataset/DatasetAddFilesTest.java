package io.trainyard.cli.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The files and options that {@code dataset add} sends. */
class DatasetAddFilesTest extends DatasetAddFixture {
  @Test
  void sendsHowTheRowsAreSplit() throws IOException {
    answers(good());

    assertThat(cluster.run("dataset", "add", "" + table, "--group", "shop", "--split", "time"))
        .isZero();

    assertThat(bodies.get(0))
        .contains("name=\"group\"\r\n\r\nshop\r\n", "name=\"split\"\r\n\r\ntime\r\n");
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
  void sendsTheNamedEncoding() throws IOException {
    Path table = Files.writeString(folder.resolve("people.csv"), "a,b");
    answers(good());

    assertThat(cluster.run("dataset", "add", "" + table, "--encoding", "windows-1250")).isZero();

    assertThat(bodies.get(0)).contains("name=\"encoding\"\r\n\r\nwindows-1250\r\n");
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
      {"dataset", "add", "" + table, "--tag-separator", ""},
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
        .contains("--tag-separator must be at least one character")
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
}
