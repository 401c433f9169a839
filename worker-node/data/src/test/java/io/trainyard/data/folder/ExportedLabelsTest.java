package io.trainyard.data.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Labels as Kaggle, Label Studio, Roboflow and Edge Impulse export them, for each kind of file. */
class ExportedLabelsTest extends ExportFixture {
  private static String oneHot(int i) {
    return List.of("1,0,0", "0,1,0", "0,0,1").get(i % 3);
  }

  private void competition(String ending) throws IOException {
    add(12, i -> "images/Train_" + i + ending);
    add(4, i -> "images/Test_" + i + ending);
    table("sample_submission.csv", "id,healthy,rust,scab", 4, i -> "Test_" + i + ",1,0,0");
    table("test.csv", "id", 4, i -> "Test_" + i);
    table("train.csv", "id,healthy,rust,scab", 12, i -> "Train_" + i + "," + oneHot(i));
  }

  @ParameterizedTest
  @ValueSource(strings = {".png", ".wav", ".txt"})
  void aColumnForEachClassGivesTheClassesOfTheTrainingTable(String ending) throws IOException {
    competition(ending);

    ParsedDataset dataset = read();

    assertThat(dataset.balance().names()).isEqualTo(CLASSES);
    assertThat(dataset.items()).isEqualTo(12);
    assertThat(TagLabel.of(dataset.preparation())).isNull();
  }

  @Test
  void theUserCanNameOneOrSomeOfTheColumns() throws IOException {
    competition(".png");

    assertThat(read("label=rust").balance().names()).containsExactly("0", "1");
    assertThat(read("label=rust,scab").balance().names()).containsExactly("rust", "scab");
    assertThatThrownBy(() -> read("label=mould")).hasMessageEndingWith("but healthy, rust, scab.");
  }

  @ParameterizedTest
  @ValueSource(strings = {".png", ".wav", ".txt"})
  void columnsOfWhichAFileHasSeveralAreTags(String ending) throws IOException {
    add(12, i -> "files/" + i + ending);
    table("labels.csv", "file,red,big", 12, i -> i + ending + "," + i % 2 + "," + i / 2 % 2);

    ParsedDataset dataset = read();

    assertThat(dataset.balance().names()).containsExactly("big", "red");
    assertThat(dataset.training().labelValues(3)).containsExactly(1, 1);
  }

  @Test
  void eachSplitCanHaveATableWithTheSameNames() throws IOException {
    add(9, i -> "train/" + i + ".png");
    add(3, i -> "test/" + i + ".png");
    table("test/_classes.csv", "filename, healthy, rust, scab", 3, i -> i + ".png," + oneHot(1));
    table("train/_classes.csv", "filename, healthy, rust, scab", 9, i -> i + ".png," + oneHot(i));

    assertThat(read().balance().counts()).extracting(ClassCount::test).containsExactly(0L, 3L, 0L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"train.csv", "trainLabels.csv", "labels.csv"})
  void aNamesakeAmongTheTestFilesGetsNoLabelOfTheTrainingTable(String name) throws IOException {
    add(9, i -> "train/" + i + ".png");
    add(3, i -> "test/" + i + ".png");
    table(name, "id,label", 9, i -> i + "," + CLASSES.get(i % 3));

    assertThat(read().items()).isEqualTo(9);
  }

  @Test
  void aTestTableWithLabelsGivesTheTestSet() throws IOException {
    add(12, i -> "images/" + i + ".png");
    table("test.csv", "id,label", 3, i -> (9 + i) + "," + CLASSES.get(i));
    table("train.csv", "id,label", 9, i -> i + "," + CLASSES.get(i % 3));

    assertThat(read().testItems()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/data/upload/1/6dc897af-leaf_%d.png",
        "/data/local-files/?d=photos/leaf%%20(%d).png",
        "https://example.org/a/leaf%%20(%d).png?signature=a/b",
        "C:\\Users\\me\\leaf (%d).png"
      })
  void pathsOfAnotherComputerFindTheirFiles(String path) throws IOException {
    add(9, i -> "images/leaf (" + i + ").png");
    table(
        "project-1.csv",
        "annotation_id,annotator,choice,id,image",
        9,
        i -> i + ",1," + CLASSES.get(i % 3) + "," + i + "," + path.formatted(i));

    assertThat(read().balance().names()).isEqualTo(CLASSES);
  }

  @Test
  void theNumberOfATaskIsNotTakenForTheNameOfItsFile() throws IOException {
    add(9, i -> "images/" + i + ".png");
    table(
        "project-1.csv",
        "id,image,choice",
        9,
        i -> i + ",/data/upload/1/6dc897af-" + (i + 1) % 9 + ".png," + CLASSES.get((i + 1) % 3));

    assertThat(read().training().label(0)).isZero();
  }

  @Test
  void aFileThatTheTableLacksDoesNotGetTheLabelOfANamesake() throws IOException {
    add(9, i -> "images/a/" + i + ".png");
    table(
        "labels.csv",
        "file,label",
        9,
        i -> (i == 0 ? "b/" : "a/") + i + ".png," + CLASSES.get(i % 3));

    assertThat(read().items()).isEqualTo(8);
  }

  @Test
  void namesThatMatchNoFileAreShownBesideOne() throws IOException {
    add(9, i -> "images/leaf" + i + ".png");
    table("labels.csv", "label,file", 9, i -> CLASSES.get(i % 3) + ",other" + i + ".png");

    assertThatThrownBy(this::read).hasMessageContainingAll("other0.png", "images/leaf0.png");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%s.%d.png",
        "%s.1a2b%dc.ingestion-7f6f-x.s1.wav",
        "%s_2026-03-01_12-00-%02d.wav",
        "%s-a%df9c.txt"
      })
  void namesCanBeginWithTheirClass(String name) throws IOException {
    add(12, i -> "all/" + name.formatted(CLASSES.get(i % 3), i));

    assertThat(read().balance().names()).isEqualTo(CLASSES);
  }

  @ParameterizedTest
  @CsvSource({
    "Train_%d.png, Test_%d.png",
    "IMG_2026_%d_a.png, PXL_2026_%d_a.png",
    "a1_jpg.rf.%dx.png, a2_jpg.rf.%dx.png"
  })
  void splitsCamerasAndCopiesAreNoClasses(String one, String other) throws IOException {
    add(12, i -> "all/" + (i % 2 == 0 ? one : other).formatted(i));

    assertThatThrownBy(this::read).hasMessageContaining("No classes were found");
  }

  @Test
  void transcriptsThatATableCouldLabelDoNotHideTheirClips() throws IOException {
    add(9, i -> "all/" + i + ".wav");
    add(9, i -> "all/" + i + ".txt");
    table("labels.csv", "id,label", 9, i -> i + "," + CLASSES.get(i % 3));

    assertThat(read().preparation()).isInstanceOf(SoundPreparation.class);
  }

  @Test
  void anyCellNamesAFileOrNone() {
    Random random = new Random(1);
    for (int i = 0; i < 2000; i++) {
      String cell =
          random
              .ints(random.nextInt(12), 0, 12)
              .mapToObj(at -> "/\\?d=%2f+.-ü".substring(at, at + 1))
              .collect(Collectors.joining());
      assertThat(NameForm.values())
          .allSatisfy(
              form -> assertThat(form.ofCell(cell, FileKind.PICTURES)).doesNotContain("\\"));
    }
  }

  @ParameterizedTest
  @CsvSource({"test.csv, ',,'", "test.csv, '0,0,0'", "sample_solution.csv, '1,0,0'"})
  void placeholdersInAFurtherTableAreNoLabels(String name, String cells) throws IOException {
    add(24, i -> "images/" + i + ".png");
    table("train.csv", "id,healthy,rust,scab", 12, i -> i + "," + oneHot(i));
    table(name, "id,healthy,rust,scab", 12, i -> (12 + i) + "," + cells);

    ParsedDataset dataset = read();

    assertThat(dataset.items()).isEqualTo(12);
    assertThat(dataset.balance().names()).isEqualTo(CLASSES);
    assertThat(TagLabel.of(dataset.preparation())).isNull();
  }

  @Test
  void aPathNamesItsSplitWhateverTheTableIsCalled() throws IOException {
    add(12, i -> (i < 9 ? "train/" : "test/") + i % 9 + ".png");
    table(
        "train_test_labels.csv",
        "file,label",
        12,
        i -> (i < 9 ? "train/" : "test/") + i % 9 + ".png," + CLASSES.get(i % 3));

    assertThat(read().testItems()).isEqualTo(3);
  }
}
