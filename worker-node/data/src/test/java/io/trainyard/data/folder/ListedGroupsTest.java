package io.trainyard.data.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListedGroupsTest extends ExportFixture {
  private static final int SLICES = 4;
  private static final int FILES = 12 * SLICES;

  private void slices(String ending, String column, IntFunction<Object> cell) throws IOException {
    add(FILES, i -> "all/" + i + ending);
    table(
        "metadata.csv",
        "file,class," + column,
        FILES,
        i -> i + ending + "," + CLASSES.get(i / SLICES % 3) + "," + cell.apply(i));
  }

  private static boolean staysTogether(ParsedDataset dataset) {
    SplitAssignment splits = dataset.arrangement().splits();
    return IntStream.range(0, FILES)
        .allMatch(i -> splits.splitOf(i) == splits.splitOf(i - i % SLICES));
  }

  @ParameterizedTest
  @CsvSource({".wav, fsID", ".png, patient_id", ".txt, src_file"})
  void filesOfOneIdStayInOneSplit(String ending, String column) throws IOException {
    slices(ending, column, i -> 1000 + i / SLICES);

    ParsedDataset dataset = read();

    assertThat(staysTogether(dataset)).isTrue();
    assertThat(codes(dataset)).contains("IDS_GROUPED");
    assertThat(staysTogether(read("group=none"))).isFalse();
  }

  @Test
  void aSizeIsNoIdUnlessTheUserSaysSo() throws IOException {
    slices(".png", "width", i -> 1000 + i / SLICES);

    assertThat(staysTogether(read())).isFalse();
    assertThat(staysTogether(read("group=WIDTH"))).isTrue();
    assertThatThrownBy(() -> read("group=height"))
        .hasMessageContaining("have the column \"height\"");
    assertThatThrownBy(() -> read("group=file", "split=time")).hasMessageContaining("Only a table");
  }

  @Test
  void theIdsOfTheClassesAreNoGroups() throws IOException {
    add(FILES, i -> "all/" + i + ".png");
    table(
        "metadata.csv",
        "file,class,classID",
        FILES,
        i -> i + ".png,c" + i / SLICES + "," + i / SLICES);

    assertThat(codes(read())).isEmpty();
  }

  @Test
  void foldersCanGiveTheClassesAndTheTableTheGroups() throws IOException {
    add(FILES, i -> CLASSES.get(i / SLICES % 3) + "/" + i + ".png");
    table("metadata.csv", "file,lesion_id", FILES, i -> i + ".png,L" + i / SLICES);

    assertThat(staysTogether(read())).isTrue();
  }

  @Test
  void anIdInAGivenTestSetAndInTheTrainingIsWarnedOf() throws IOException {
    add(
        FILES,
        i ->
            (i % SLICES == 0 ? "test/" : "train/")
                + CLASSES.get(i / SLICES % 3)
                + "/"
                + i
                + ".png");
    table("metadata.csv", "file,patient_id", FILES, i -> i + ".png,P" + i / SLICES);

    assertThat(codes(read())).contains("IDS_TESTED");
  }

  @Test
  void theSegmentsOfARecordingStayTogether() throws IOException {
    add(
        FILES,
        i ->
            "all/"
                + CLASSES.get(i / SLICES % 3)
                + ".1a2b"
                + i / SLICES
                + "c.wav."
                + i
                + "f.ingestion-7f-x.s"
                + i % SLICES
                + ".wav");

    ParsedDataset dataset = read();

    assertThat(dataset.balance().names()).isEqualTo(CLASSES);
    assertThat(staysTogether(dataset)).isTrue();
  }

  @Test
  void namesCanGiveTheClassesAndTheTableTheGroups() throws IOException {
    IntFunction<String> name = i -> CLASSES.get(i / SLICES % 3) + "_" + i + ".png";
    add(FILES, name);
    table("recordings.csv", "file,fsID", FILES, i -> name.apply(i) + "," + (1000 + i / SLICES));

    for (ParsedDataset dataset : List.of(read(), read("group=fsID"))) {
      assertThat(dataset.balance().names()).isEqualTo(CLASSES);
      assertThat(staysTogether(dataset)).isTrue();
    }
  }

  @Test
  void theIdsOfTagsAreNoGroups() throws IOException {
    add(FILES, i -> "all/" + i + ".png");
    table(
        "labels.csv",
        "file,labels,label_id",
        FILES,
        i -> "%d.png,a%d|b%d,1%2$d;2%3$d".formatted(i, i % 4, i % 3));

    assertThat(codes(read("predict=tags"))).doesNotContain("IDS_GROUPED", "IDS_APART");
  }
}
